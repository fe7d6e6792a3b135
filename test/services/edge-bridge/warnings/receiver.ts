import { readFileSync } from 'node:fs'
import path from 'node:path'
import { type BridgeStep, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'

/** A clock in a file, which several processes share. Pauses are short, whatever time they are for. */
export const clockIn = (file: string): Clock => ({
  nowMs: () => Number(readFileSync(file, 'utf8')) * 1_000,
  sleep: (ms, signal) => systemClock.sleep(Math.min(ms, 100), signal),
})

export const runReceiver = (folder: string, clockFile: string, onStep: (step: BridgeStep) => void = () => {}) =>
  startBridge(readBridgeConfig(path.join(folder, 'bridge.json')), {
    log: silentLog,
    clock: clockIn(clockFile),
    isPractice: true,
    onStep,
  })

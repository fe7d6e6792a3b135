/** The calendar of the chain and of all machines, and the maker of blocks. */
import { copyFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Network } from '../more/support/installed-network.ts'

export const FINALITY_BLOCKS = 8
export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS
const TICK_MS = 250
const IDLE_TICKS = 16

export function openCalendar({ chain, file, env }: Network, firstDay: string) {
  const state: { offsetMs: number; wrong?: { service: string; byMs: number } | undefined } = {
    offsetMs: Date.parse(firstDay) - Date.now(),
  }
  for (const name of ['clock', 'usage']) mkdirSync(file(`machine/${name}`), { recursive: true })
  function save(): void {
    writeFileSync(file('machine/next.json'), JSON.stringify(state))
    renameSync(file('machine/next.json'), file('machine/clock/calendar.json'))
  }
  save()
  env['MACHINE_FOLDER'] = file('machine')
  copyFileSync(new URL('machine.mjs', import.meta.url), file('machine/machine.mjs'))
  env['NODE_OPTIONS'] = `--import=${file('machine/machine.mjs')}`

  const nowMs = () => Date.now() + state.offsetMs
  /** @param beforeBlock runs when the machines have the new time, and the chain has not */
  async function skipTo(ms: number, beforeBlock?: () => Promise<void>): Promise<void> {
    const chainMs = 1_000 * Number((await chain.client.getBlock()).timestamp)
    const targetMs = Math.max(ms, nowMs(), chainMs + 10_000)
    const moveChain = () => chain.moveTo(Math.floor(targetMs / 1_000))
    if (!beforeBlock) await moveChain()
    state.offsetMs = targetMs - Date.now()
    save()
    await beforeBlock?.().then(moveChain)
  }
  return {
    nowMs,
    today: () => new Date(nowMs()).toISOString().slice(0, 10),
    skipTo,
    skip: (ms: number, beforeBlock?: () => Promise<void>) => skipTo(nowMs() + ms, beforeBlock),
    moveTo: (day: string) => skipTo(Date.parse(day)),
    setWrongClock(wrong: typeof state.wrong): void {
      state.wrong = wrong
      save()
    },
  }
}

/** Transactions become final within a second. An idle chain makes few blocks, because each costs every service work. */
export function startMiner({ chain }: Network) {
  const countPending = async () => Number(((await chain.request('txpool_status')) as { pending: string }).pending)
  const mine = (blocks: number) => chain.request('anvil_mine', blocks, 0)
  let [isRunning, isHeld, busyAtMs, tick] = [true, false, performance.now(), Promise.resolve()]
  let quietTicks = 0
  async function step(): Promise<void> {
    if (isHeld) return
    if ((await countPending()) > 0) [quietTicks, busyAtMs] = [0, performance.now()]
    if (quietTicks < 3) await mine(3)
    else if (quietTicks % IDLE_TICKS === 0) await mine(1)
    quietTicks++
  }
  const running = (async () => {
    await chain.request('evm_setIntervalMining', 0)
    while (isRunning) {
      tick = step()
      await Promise.all([tick, sleep(TICK_MS)])
    }
  })()
  return {
    countPending,
    mine,
    /** Since the last transaction. */
    quietMs: () => performance.now() - busyAtMs,
    async hold(work: () => Promise<unknown>): Promise<void> {
      isHeld = true
      await tick
      await work()
      ;[isHeld, quietTicks] = [false, 0]
    },
    stop(): Promise<void> {
      isRunning = false
      return running
    },
  }
}

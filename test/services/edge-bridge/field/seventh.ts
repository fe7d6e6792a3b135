import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { startBridge } from '@nexus/edge-bridge/bridge'
import { layRelease, skipWithout } from '../../../releases/checkout.ts'

const COMMIT = '9a1426f7'
let loaded: Promise<{ startBridge: typeof startBridge }> | undefined

function load() {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-seventh-'))
  process.once('exit', () => rmSync(root, { recursive: true, force: true }))
  layRelease(COMMIT, path.join(root, 'release'))
  return import(pathToFileURL(path.join(root, 'release/services/edge-bridge/src/bridge.ts')).href)
}

/** Gives a suite the gateway of the seventh release. Its code is laid down once for all suites. */
export function useSeventhRelease(): { startBridge: typeof startBridge } {
  before(function () {
    skipWithout(this, COMMIT)
  })
  return {
    async startBridge(config, deps) {
      loaded ??= load()
      return (await loaded).startBridge(config, deps)
    },
  }
}

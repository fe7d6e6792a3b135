import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { startBridge } from '@nexus/edge-bridge/bridge'
import { commits, layRelease, skipWithout } from '../../../releases/checkout.ts'

let loaded: Promise<{ startBridge: typeof startBridge }> | undefined

function load() {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-seventh-'))
  process.once('exit', () => rmSync(root, { recursive: true, force: true }))
  layRelease(commits.v7, path.join(root, 'release'))
  return import(pathToFileURL(path.join(root, 'release/services/edge-bridge/src/bridge.ts')).href)
}

/** Gives a suite the gateway of the seventh release. Its code is laid down once for all suites. */
export function useSeventhRelease(): { startBridge: typeof startBridge } {
  before(function () {
    skipWithout(this, commits.v7)
  })
  return {
    async startBridge(config, deps) {
      loaded ??= load()
      return (await loaded).startBridge(config, deps)
    },
  }
}

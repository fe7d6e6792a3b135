import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { serveWebApplication, type WebConfig } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import type { Page } from 'playwright-core'
import { writeSummaries } from '../../../dapp/summaries.ts'
import { builtPages, type RecordedRun } from './recorded-run.ts'

export interface Site {
  url: string
  folder: string
  keyFile: string
  stop(): Promise<void>
}

/** The pages as README.md says to publish them, with the summaries of all payouts. */
export async function publishSite(run: RecordedRun, more: Partial<WebConfig> = {}): Promise<Site> {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-site-'))
  process.once('exit', () => rmSync(root, { recursive: true, force: true }))
  const [folder, keyFile] = [path.join(root, 'site'), path.join(root, 'key.pem')]
  cpSync(await builtPages(), folder, { recursive: true })
  const configFile = path.join(folder, 'nexus.json')
  const config = { rpcUrls: [run.rpcUrl], manifest: run.manifest, relayers: [run.relayerUrl], ...more }
  writeFileSync(configFile, JSON.stringify(config))
  await writeSummaries(folder, keyFile)
  const { url, stop } = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder,
    config,
    listen: { host: '127.0.0.1', port: 0 },
  })
  return { url: url.replace('127.0.0.1', 'localhost'), folder, keyFile, stop }
}

/** A slow 3G network: 400 kbit/s, and 400 ms for each answer. The processor is four times slower than this one. */
export async function slowDown(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Network.enable')
  const network = { offline: false, latency: 400, downloadThroughput: 50_000, uploadThroughput: 50_000 }
  await devTools.send('Network.emulateNetworkConditions', network)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: 4 })
}

/** Runs in the page: notes in `shownAt` when something first matched each selector, in milliseconds since the page was asked for. */
export const noteWhenShown = (selectors: readonly string[]): string => `
  window.shownAt = {}
  new MutationObserver(() => {
    for (const selector of ${JSON.stringify(selectors)})
      if (document.querySelector(selector)) shownAt[selector] ??= performance.now()
  }).observe(document, { subtree: true, childList: true })`

/** The compressed bytes of the site's own files that had come when a selector of `noteWhenShown` matched; without one, until now. */
export const loadedBytes = (page: Page, selector?: string): Promise<number> =>
  page.evaluate(`{
    const shown = shownAt[${JSON.stringify(selector)}]
    // A payout asks for its checks while it is drawn. On a busy machine they arrive before the drawing ends, though it does not wait for them.
    const checks = performance.getEntries().find(({ name }) => name.includes('/assets/proof-checks-'))
    const until = shown === undefined ? Infinity : Math.min(shown, checks?.startTime ?? Infinity)
    const own = performance.getEntries().filter(({ name, responseEnd }) => name.startsWith(location.origin) && responseEnd <= until)
    // Once all is shown, the page fetches index.html for its offline copy.
    const needed = own.filter(({ name, initiatorType }) => initiatorType !== 'fetch' || name !== location.origin + '/')
    needed.filter(({ transferSize }) => transferSize > 0).reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) // not from the cache
  }`)

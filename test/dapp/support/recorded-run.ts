import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import type { Manifest } from '@nexus/chain/manifest'
import { unzipPack } from '@nexus/evidence/aep/zip'
import type { Outcome } from '@nexus/practice/local/outcome'
import { siteNames } from '@nexus/practice/local/site-names'
import { buildWebApplication, serveWebApplication } from '@nexus/practice/local/web-application'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { createLog } from '@nexus/runtime/service/log'

export interface RecordedRun {
  /** Address of the pages. */
  url: string
  rpcUrl: string
  relayerUrl: string
  manifest: Manifest
  outcome: Outcome
  /** The operator's answers for packs: change it to make it lie. */
  packs: Map<string, Uint8Array>
  stop(): Promise<void>
}

let built: Promise<string> | undefined

/** The pages are the same for every chain, so the tests of a process share them. Do not change the folder. */
export function builtPages(): Promise<string> {
  built ??= buildPages()
  return built
}

function buildPages(): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-test-pages-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  return buildWebApplication(folder)
}

function readRecording(name: string): Map<string, Uint8Array> {
  const compressed = readFileSync(path.join(import.meta.dirname, '../fixture', name))
  return unzipPack(new Uint8Array(brotliDecompressSync(compressed)))
}

/** A run from before pools, for the pages of released policy books. */
export const startRecordedRun = (): Promise<RecordedRun> => replay(readRecording('run.zip.br'))

/** A run of `nexus up --once`, with pools, payouts, receipts, decisions and a round. `fixture/record.ts` renews it. */
export const startDemoRun = (): Promise<RecordedRun> => replay(readRecording('demo.zip.br'), siteNames)

/** The chain of a finished run, a store with its packs, and the pages that show them. */
async function replay(
  files: ReadonlyMap<string, Uint8Array>,
  names: Record<string, string> = {},
): Promise<RecordedRun> {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-dapp-'))
  const bytesOf = (name: string) => files.get(name) ?? new Uint8Array()
  const json = (name: string) => JSON.parse(new TextDecoder().decode(bytesOf(name)))
  const journal = path.join(folder, 'chain.jsonl')
  writeFileSync(journal, bytesOf('chain.jsonl'))
  const recorded = json('manifest.json') as Manifest // as it was recorded

  const packs = new Map([...files].filter(([name]) => name.startsWith('packs/')))
  const operator = createServer((request, response) => {
    const pack = (request.url?.startsWith('/lists/') ? files : packs).get(`${request.url}`.slice(1))
    response.writeHead(pack ? 200 : 404, { 'access-control-allow-origin': '*' }).end(pack)
  })
  await new Promise<void>(resolve => operator.listen(0, '127.0.0.1', resolve))
  const { port } = operator.address() as { port: number } // a TCP server's address is never a path
  const relayerUrl = `http://127.0.0.1:${port}`
  // The recorded stores were ports of the machine that made the run. Anything may listen there now.
  const manifest = { ...recorded, ...(recorded.publicStores && { publicStores: [relayerUrl] }) }

  const [chain, pages] = await Promise.all([spawnLocalChain({ journal }), builtPages()])
  const web = await serveWebApplication({
    log: createLog('web pages', 'silent'),
    folder: pages,
    config: { rpcUrls: [chain.url], manifest, relayers: [relayerUrl], names },
    listen: { host: '127.0.0.1', port: 0 },
  })
  return {
    url: web.url.replace('127.0.0.1', 'localhost'),
    rpcUrl: chain.url,
    relayerUrl,
    manifest,
    outcome: json('outcome.json') as Outcome,
    packs,
    async stop() {
      operator.close()
      await Promise.all([web.stop(), chain.stop()])
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

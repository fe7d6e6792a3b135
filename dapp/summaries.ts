/** Writes a signed summary of each payout beside the pages, and the newest into index.html: `node dapp/summaries.ts FOLDER KEY`. See README.md. */
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject, sign, verify } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { settlementsIn } from '@nexus/cover/onchain/sold'
import { inputError, NexusError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import { openSuite, type Suite } from './src/chain/open.ts'
import { readConfig } from './src/config.ts'
import { readSummary } from './src/summary/read.ts'
import { type Summary, type SummaryFile, shortHash, signedText } from './src/summary/summary.ts'

/** About 2.5 kB, compressed, which every reader loads. */
const MAX_IN_PAGE = 100

/** The web server never reads half a file. */
function write(file: string, text: string): void {
  writeFileSync(`${file}.new`, text)
  renameSync(`${file}.new`, file)
}

function keyIn(file: string, folder: string): KeyObject {
  if (path.resolve(file).startsWith(`${path.resolve(folder)}${path.sep}`))
    throw inputError('public-key-file', `${file} would be published with the pages: keep the key outside of ${folder}`)
  if (!existsSync(file)) {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    writeFileSync(file, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 })
  }
  const key = createPrivateKey(readFileSync(file))
  if (key.asymmetricKeyDetails?.namedCurve === 'prime256v1') return key
  throw inputError('bad-key', `${file} is not a P-256 key: name a file that does not exist yet, and one is made`)
}

/** The oldest first. */
async function payoutsOn(suite: Suite): Promise<Set<Hex>> {
  const { client, manifest, chain } = suite
  const ofPools = manifest.contracts?.['CoverPools']
    ? await client.getContractEvents({
        ...coverPoolsOf(manifest),
        eventName: 'ReadingCounted',
        fromBlock: chain.firstBlock,
      })
    : []
  const all = [...(await settlementsIn(suite)), ...ofPools].sort((a, b) => Number(a.blockNumber - b.blockNumber))
  return new Set(all.map(({ transactionHash }) => transactionHash))
}

/** Puts the last of these summaries into index.html. They need no signature there: that file is trusted with the pages' code. */
export function writeIntoPage(folder: string, summaries: readonly (readonly [tx: string, Summary])[]): void {
  const file = path.join(folder, 'index.html')
  const newest = Object.fromEntries(summaries.slice(-MAX_IN_PAGE).map(([tx, summary]) => [shortHash(tx), summary]))
  const json = JSON.stringify(newest).replaceAll('<', '\\u003c') // anybody can name a token "</script>"
  write(
    file,
    readFileSync(file, 'utf8').replace(/(?<=id="summaries">)[^<]*/, () => json),
  )
}

/** Leaves those that are there. @throws NexusError `public-key-file`, `bad-key`, `another-key` */
export async function writeSummaries(folder: string, keyFile: string): Promise<{ written: number; unreadable: Hex[] }> {
  const configFile = path.join(folder, 'nexus.json')
  const config = JSON.parse(readFileSync(configFile, 'utf8'))
  const key = keyIn(keyFile, folder)
  const summaryKey = createPublicKey(key).export({ type: 'spki', format: 'der' }).toString('base64')
  if (config.summaryKey === undefined) write(configFile, JSON.stringify({ ...config, summaryKey }, null, 2))
  else if (config.summaryKey !== summaryKey)
    throw inputError(
      'another-key',
      `${configFile} names another key: use that one, or delete "summaryKey" and the folder payouts`,
    )

  const suite = await openSuite(readConfig(config))
  const signer = { key, dsaEncoding: 'ieee-p1363' } as const
  const textOf = (tx: Hex, summary: Summary) => Buffer.from(signedText(suite.manifest.genesis, tx, summary))
  const done = { written: 0, unreadable: [] as Hex[] }
  const summaries: [Hex, Summary][] = []
  mkdirSync(path.join(folder, 'payouts'), { recursive: true })
  for (const tx of await payoutsOn(suite)) {
    const file = path.join(folder, 'payouts', `${tx}.json`)
    if (existsSync(file)) {
      const { summary, signature }: SummaryFile = JSON.parse(readFileSync(file, 'utf8'))
      // others may be able to write to this folder
      if (verify('sha256', textOf(tx, summary), signer, Buffer.from(signature, 'base64'))) summaries.push([tx, summary])
      continue
    }
    const summary = await readSummary(suite, tx).catch(error => {
      if (!(error instanceof NexusError)) throw error
      done.unreadable.push(tx) // anybody can publish terms that nobody can read: they must not stop the others
      return null
    })
    if (!summary) continue
    const signature = sign('sha256', textOf(tx, summary), signer).toString('base64')
    write(file, JSON.stringify({ summary, signature } satisfies SummaryFile))
    summaries.push([tx, summary])
    done.written++
  }
  writeIntoPage(folder, summaries)
  return done
}

if (process.argv[1] === import.meta.filename) {
  const [folder, keyFile] = process.argv.slice(2)
  try {
    if (!folder || !keyFile) throw inputError('usage', 'usage: node dapp/summaries.ts FOLDER KEY')
    const { written, unreadable } = await writeSummaries(folder, keyFile)
    console.log(`New summaries: ${written}`)
    for (const tx of unreadable) console.error(`The payout ${tx} could not be read, and has no summary.`)
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
    process.exitCode = 1
  }
}

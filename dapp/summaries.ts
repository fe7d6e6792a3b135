/** Writes a signed summary of each payout beside the pages, and its public key into index.html: `node dapp/summaries.ts FOLDER KEY`. See docs/how-to/web-app.md. */

import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject, sign, verify } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { settlementsIn } from '@nexus/cover/legacy/sold'
import { coverPoolsOf, isCoverId } from '@nexus/cover/onchain/pools/read'
import { inputError, NexusError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { openSuite, type Suite } from './src/chain/open.ts'
import { readConfig } from './src/config.ts'
import { readSummary } from './src/summary/read.ts'
import { hasAmount, type Summary, type SummaryFile, signedText } from './src/summary/summary.ts'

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

async function payoutsOn(suite: Suite): Promise<Set<Hex>> {
  const { client, manifest, chain } = suite
  const query = manifest.contracts?.['CoverPools'] && {
    ...coverPoolsOf(manifest),
    fromBlock: chain.firstBlock,
    strict: true as const,
  }
  const ofPools = query
    ? [
        ...(await readEvents(client, { ...query, eventName: 'ReadingCounted' })),
        ...(await readEvents(client, { ...query, eventName: 'CoverClosed' })),
        ...(await readEvents(client, { ...query, eventName: 'Collected' })).filter(({ args }) => isCoverId(args.id)),
      ]
    : []
  return new Set([...(await settlementsIn(suite)), ...ofPools].map(({ transactionHash }) => transactionHash))
}

/** Leaves those that this key has signed. @throws NexusError `public-key-file`, `bad-key` */
export async function writeSummaries(folder: string, keyFile: string): Promise<{ written: number; unreadable: Hex[] }> {
  const key = keyIn(keyFile, folder)
  const suite = await openSuite(readConfig(JSON.parse(readFileSync(path.join(folder, 'nexus.json'), 'utf8'))))
  const { genesis } = suite.manifest
  const signer = { key, dsaEncoding: 'ieee-p1363' } as const
  const textOf = (tx: Hex, summary: Summary) => Buffer.from(signedText(genesis, tx, summary))
  function isSigned(tx: Hex, file: string): boolean {
    try {
      const { summary, signature }: SummaryFile = JSON.parse(readFileSync(file, 'utf8'))
      return hasAmount(summary) && verify('sha256', textOf(tx, summary), signer, Buffer.from(signature, 'base64'))
    } catch {
      return false // it is missing, or somebody else wrote it
    }
  }
  const done = { written: 0, unreadable: [] as Hex[] }
  mkdirSync(path.join(folder, 'payouts'), { recursive: true })
  for (const tx of await payoutsOn(suite)) {
    const file = path.join(folder, 'payouts', `${tx}.json`)
    if (isSigned(tx, file)) continue
    const summary = await readSummary(suite, tx).catch(error => {
      if (!(error instanceof NexusError)) throw error
      done.unreadable.push(tx) // anybody can publish terms that nobody can read: they must not stop the others
      return null
    })
    if (!summary) continue
    const signature = sign('sha256', textOf(tx, summary), signer).toString('base64')
    write(file, JSON.stringify({ summary, signature } satisfies SummaryFile))
    done.written++
  }
  const page = path.join(folder, 'index.html')
  const publicKey = createPublicKey(key).export({ type: 'spki', format: 'der' }).toString('base64')
  write(page, readFileSync(page, 'utf8').replace(/(?<=name="summary-key" content=")[^"]*/, `${publicKey} ${genesis}`))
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

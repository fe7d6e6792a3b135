/** An operator is the second witness of a mirror: it signs each entry of the outbox once the entry's block is finalized. */
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { listGenerations } from '@nexus/chain/generations'
import type { Hex } from '@nexus/kit/canonical'
import { writeFileDurably } from '@nexus/kit/durable'
import { tryAgainError } from '@nexus/kit/errors'
import type { Head } from '@nexus/runtime/chain/chain'
import { permanentBlock } from '@nexus/runtime/chain/finality'
import type { LocalAccount } from 'viem'
import { encodeWitness, witnessDigest, witnessPath, witnessTypedData } from '../mirror/entry.ts'
import { type Outbox, type OutboxDeps, openOutbox, type SentEntry } from '../mirror/outbox.ts'
import { readAdopted } from '../network/adopted.ts'
import type { RelayerConfig } from './config.ts'
import type { Job } from './publish/job.ts'
import { destinationOf, openLedger } from './publish/ledger.ts'

export interface WitnessDeps extends OutboxDeps {
  config: RelayerConfig
  /** In lower case. */
  operator: Hex
}

/** What a mirror needs of one operator. */
export interface WitnessStatus {
  outbox: Hex
  mirror: Hex
  /** The ID of the mirror's chain. */
  chainId: number
  /** The entries that the outbox has sent. */
  entries: number
  /** The entries that this operator must sign, and whose signature is not public yet. */
  owed: number
  /** Whether it is in the committee that must sign the next entry. That lasts until the outbox has handed over. */
  signsNext: boolean
  /** The number of the last sent entry that this operator must sign, or 0. */
  lastEntry: number
  /** Whether the network's published manifest says that the mirror has ended. */
  isEnded: boolean
}

/** An operator that stops while this holds can end the mirror, because no other committee can sign in its place. */
export const isNeeded = ({ owed, signsNext, isEnded }: WitnessStatus): boolean => !isEnded && (owed > 0 || signsNext)

/** Says what a mirror still needs of an operator that the committee in force does not name. */
export function describeNeed({ outbox, chainId, owed, signsNext }: WitnessStatus): string {
  const what = signsNext
    ? 'has not handed over to the next committee, which must first anchor a pack'
    : `has sent ${owed} ${owed === 1 ? 'entry' : 'entries'} for which this operator's signature is not public yet`
  return `the outbox ${outbox} of the mirror on chain ${chainId} ${what}`
}

/**
 * Says for how long a leaver must keep what it has signed, and returns undefined if it need not. A public signature
 * is safe only once the mirror has accepted its entry: the keeper may be down, and has then not fetched it.
 */
export function describeKeeping({ mirror, chainId, lastEntry, isEnded }: WitnessStatus): string | undefined {
  if (isEnded || lastEntry === 0) return undefined
  const call = `cast call ${mirror} 'count()(uint64)' --rpc-url URL`
  return `keep the key, and the public store online, until the mirror on chain ${chainId} has accepted entry ${lastEntry}: \`${call}\` then prints ${lastEntry} or more, with a URL of that chain`
}

/** The manifest's host is not trusted. So its word ends only the wait of a leaver, and a running relayer signs on. */
function hasEnded(config: RelayerConfig, outbox: Hex): boolean {
  const { network } = config
  const manifest = network && readAdopted({ ...config, network }).manifest
  const records = (manifest ? listGenerations(manifest) : []).flatMap(({ mirrors = {} }) => Object.values(mirrors))
  const own = records.filter(record => record.outbox.toLowerCase() === outbox)
  return own.length > 0 && own.every(({ ended }) => ended)
}

export type Witness = ReturnType<typeof createWitness>

export function createWitness(deps: WitnessDeps, address: Hex) {
  const { config, chain, store, operator, log } = deps
  const ledger = config.publish && openLedger(store, destinationOf(config.publish))
  const fileOf = (name: string) => path.join(config.storeDir, name)
  const isPublic = (name: string) => (ledger ? ledger.find(name) !== undefined : existsSync(fileOf(name)))
  const jobs: Job[] = []
  let opened: Outbox | undefined
  /** Up to these numbers, each entry is either another committee's, or signed; and for the second, published too. */
  let [signedThrough, publicThrough] = [0, 0]
  /** The last of its own entries up to `publicThrough`. */
  let lastPublic = 0

  /** While a committee is unknown, it counts as this operator's: a signature too many does no harm. */
  const mustSign = (outbox: Outbox, number: number) => outbox.witnessesOf(number)?.operators.includes(operator) ?? true
  const nameOf = ({ pair }: Outbox, { hash }: SentEntry) => witnessPath(operator, witnessDigest(pair, hash))

  async function sync(head: Head): Promise<Outbox> {
    const { registry, fromBlock } = config.chain
    opened ??= await openOutbox(deps, { outbox: address, registry, fromBlock }, head)
    await opened.sync(head)
    return opened
  }

  return {
    outbox: address,
    /** The signatures that belong in the public store. */
    jobs: (): readonly Job[] => jobs,

    /** Signs what has become final. It is safe to repeat. @throws NexusError if the chain, the signer or the disk fails */
    async sign(head: Head, account: Pick<LocalAccount, 'signTypedData'>, signal?: AbortSignal): Promise<void> {
      const outbox = await sync(head)
      let finalBlock: bigint | undefined
      for (const entry of outbox.entriesAfter(signedThrough)) {
        finalBlock ??= await permanentBlock(chain, head)
        if (entry.blockNumber > finalBlock || signal?.aborted) return
        if (mustSign(outbox, entry.number)) {
          const name = nameOf(outbox, entry)
          if (!existsSync(fileOf(name))) {
            // The entry was read before its block was final.
            if (!(await outbox.isOnChain(entry)))
              throw tryAgainError('chain-unavailable', `block ${entry.blockNumber} no longer has entry ${entry.number}`)
            const signature = await account.signTypedData(witnessTypedData(outbox.pair, entry.hash))
            await writeFileDurably(fileOf(name), encodeWitness(signature))
            log?.info({ outbox: address, entry: entry.number }, 'entry witnessed')
          }
          const read = () => (existsSync(fileOf(name)) ? readFileSync(fileOf(name)) : undefined)
          jobs.push({ name, contentType: 'application/json', version: entry.hash, read })
        }
        signedThrough = entry.number
      }
    },

    /** @throws NexusError retryable, if the chain does not tell */
    async readStatus(head: Head): Promise<WitnessStatus> {
      const outbox = await sync(head)
      const [missing] = outbox.missing()
      if (missing) throw tryAgainError('chain-unavailable', `the endpoint lacks events: ${missing}`)
      let [owed, lastEntry] = [0, lastPublic]
      for (const entry of outbox.entriesAfter(publicThrough)) {
        if (mustSign(outbox, entry.number)) {
          lastEntry = entry.number
          if (!isPublic(nameOf(outbox, entry))) owed++
        }
        if (owed === 0 && entry.number <= signedThrough) [publicThrough, lastPublic] = [entry.number, lastEntry]
      }
      const entries = outbox.count()
      const { mirror, chainId } = outbox.pair
      const [signsNext, isEnded] = [mustSign(outbox, entries + 1), hasEnded(config, address)]
      return { outbox: address, mirror, chainId, entries, owed, signsNext, lastEntry, isEnded }
    },
  }
}

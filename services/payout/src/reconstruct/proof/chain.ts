import { inputError } from '@nexus/kit/errors'
import type { ProofFile } from '@nexus/kit/proof-file'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import type { ChainReader } from '../reader.ts'
import type { SettlementTransaction } from '../settlement.ts'
import { completenessRules } from './completeness.ts'
import { coverEvents } from './cover-events.ts'
import { type BlockHints, openHints, type Query } from './hints.ts'

type Client = ChainReader['client']

/** One answer serves a whole check: it never changes, or, of an anchor, any state after the payout will do. */
const READ_ONCE = new Set(['anchorOf', 'challengeSeconds', 'products', 'registry', 'termsStore'])

/** Caches the calls for which `keyOf` has a key. A call that failed is made again. */
function cached<F extends (parameters: never) => Promise<unknown>>(
  call: F,
  keyOf: (parameters: Parameters<F>[0]) => string | undefined,
): F {
  const results = new Map<string, Promise<unknown>>()
  const callOnce = (parameters: Parameters<F>[0]) => {
    const key = keyOf(parameters)
    if (key === undefined) return call(parameters)
    const result = results.get(key) ?? call(parameters)
    results.set(key, result)
    result.catch(() => results.delete(key))
    return result
  }
  return callOnce as F // it passes parameters and results through
}

/** @throws NexusError `wrong-proof` */
export function requireProofOf({ chainId, payoutTx }: ProofFile, chain: { chainId: number }, tx: string): void {
  if (chainId === chain.chainId && payoutTx === tx) return
  const message = `the proof file is for ${payoutTx} on chain ${chainId}, not for ${tx} on chain ${chain.chainId}`
  throw inputError('wrong-proof', message, { chainId, payoutTx })
}

/**
 * A chain that finds a payout's events in the blocks that a proof file names, instead of scanning for them. It returns events only
 * once contract state shows that none is missing, and otherwise throws `not-checked`. Events without such a rule are scanned for.
 */
export function hintedChain(
  chain: ChainReader,
  transaction: SettlementTransaction,
  blockHints: BlockHints,
): ChainReader & { usedHints(): Promise<BlockHints> } {
  const base = chain.client
  const client: Client = {
    getBlock: cached(base.getBlock, parameters =>
      parameters?.blockNumber?.toString().concat(parameters.includeTransactions ? ' whole' : ''),
    ),
    getBlockNumber: base.getBlockNumber,
    getContractEvents: hintedEvents as unknown as Client['getContractEvents'], // the caller's ABI types the events
    getTransaction: cached(base.getTransaction, ({ hash }) => hash),
    getTransactionReceipt: base.getTransactionReceipt,
    readContract: cached(base.readContract, ({ address, functionName, args }) =>
      READ_ONCE.has(functionName) ? `${address} ${functionName} ${args}` : undefined,
    ),
  }
  const hints = openHints(chain, transaction, blockHints)
  const rules = completenessRules(client, hints)

  async function hintedEvents(query: Query & { address: Address; fromBlock: bigint; toBlock: bigint }) {
    const { fromBlock, toBlock, ...subject } = query
    // No state counts the proofs against a committee.
    const isScanned = subject.eventName === 'EvidenceProvedFalse' && !subject.args?.['aepId']
    const rule = isScanned ? undefined : rules.get(subject.eventName ?? '')
    if (!rule) return readEvents(base, query)
    return (await rule(subject, toBlock)).filter(
      ({ blockNumber }) => blockNumber >= fromBlock && blockNumber <= toBlock,
    )
  }

  return {
    ...chain,
    client,
    hinted: {
      base,
      coverEvents: settlement => chain.ask('events of the cover', () => coverEvents(client, hints, settlement)),
    },
    usedHints: hints.used,
  }
}

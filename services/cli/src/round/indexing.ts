/** Puts attestations into the Indexer of EAS: as a part of `nexus round attest`, and later with `nexus round index`. */
import { createWiring } from '@nexus/actions/send-calls'
import { findGate } from '@nexus/funding/chain/attester'
import type { Gate } from '@nexus/funding/chain/gate'
import { indexerAbi } from '@nexus/funding/indexer/find'
import { estimateIndexing, type Indexing, planIndexing, planIndexingOfGate } from '@nexus/funding/indexer/plan'
import { sendIndexing } from '@nexus/funding/indexer/send'
import { NexusError } from '@nexus/kit/errors'
import { ensureSingletonFactory } from '@nexus/runtime/chain/create2'
import { formatNative } from '@nexus/runtime/chain/profiles'
import type { Hex } from 'viem'
import { withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps } from '../shared/write.ts'
import { EXAMPLE_ROUND } from './fields.ts'
import { gateArgument } from './gate.ts'

async function describeCost({ network }: Pick<Deps, 'network'>, indexing: Indexing, toBeMade = 0) {
  const cost = estimateIndexing(indexing, toBeMade)
  const wei = cost.gas * (await withChainErrors(() => network.client.getGasPrice()))
  const fee = formatNative(wei, network.manifest.chainId)
  const lines: Row[] = [
    ['Indexer', indexing.deployment ? `${indexing.indexer}, which this deploys first` : indexing.indexer],
    ['to index', `${cost.attestations}, with transactions of their own: ${cost.transactions}`],
    ['cost of indexing', `up to ${cost.gas.toLocaleString('en')} gas, or about ${fee} at the present price`],
  ]
  return { cost, lines }
}

const warnUnindexed = (reason: string) =>
  process.stderr.write(
    `warning: the attestations count, but are not all indexed, so a first donation may scan the chain. Run \`nexus round index\` for this gate. The cause: ${reason}\n`,
  )

/**
 * Plans the indexing that follows some attestations. They count without it, so its failure is only a warning.
 * @returns undefined if nothing will be indexed
 */
export async function planIndexingAfter(deps: Deps, gate: Gate, existing: readonly Hex[], toBeMade: number) {
  const indexing = await planIndexing(deps.network, gate, existing)
  if (indexing.uids.length + toBeMade === 0) return undefined
  if (!indexing.isPossible) {
    warnUnindexed('this chain has neither an Indexer nor the Safe Singleton Factory')
    return undefined
  }
  const { cost, lines } = await describeCost(deps, indexing, toBeMade)
  const skip: Row = ['', 'To skip the indexing, add --no-index']
  return {
    cost,
    rows: [...lines, skip],
    async send(made: readonly Hex[]): Promise<void> {
      await sendIndexing(deps, { ...indexing, uids: [...indexing.uids, ...made] }).catch(error => {
        if (!(error instanceof NexusError)) throw error
        warnUnindexed(error.message)
      })
    },
  }
}

export const index = transaction({
  description:
    'Index the valid attestations of an identity check, so that a first donation needs no scan. Anyone can. Running it again skips those that are indexed.',
  example: `${EXAMPLE_ROUND}`,
  args: { gate: gateArgument },
  abi: indexerAbi,
  sender: 'anyone',
  needsKey: true,
  async plan({ gate }, deps) {
    const { network } = deps
    const indexing = await planIndexingOfGate(network, await findGate(network, gate))
    const { cost, lines } = await describeCost({ network }, indexing)
    const effects = { gate, indexer: indexing.indexer, ...cost }
    if (cost.attestations === 0) return { calls: [], effects, text: 'no valid attestation is missing from the index' }
    return {
      calls: [],
      effects,
      text: rows('Index attestations', lines),
      async execute() {
        if (!indexing.isPossible) await ensureSingletonFactory(createWiring(deps))
        const transactions = await sendIndexing(deps, indexing)
        return { json: { transactions }, text: `attestations indexed: ${cost.attestations}` }
      },
    }
  },
})

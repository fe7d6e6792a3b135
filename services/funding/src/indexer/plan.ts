/** Plans what it takes to put attestations into the Indexer of EAS. Anyone can send that, and it is safe to repeat. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import type { Address, Hex } from 'viem'
import { type Gate, isPassportGate, readValidAttestations } from '../chain/gate.ts'
import { inChunks, readEach } from '../chunks.ts'
import { findIndexer, indexerAbi, placeIndexer } from './find.ts'

/** Upper estimates, for stating the cost. A test compares them with receipts. */
const GAS = { deployment: 1_000_000n, transaction: 120_000n, attestation: 190_000n }
/** Attestations in one transaction: under 8 million gas. */
const MAX_PER_TRANSACTION = 40

export interface Indexing {
  indexer: Address
  /** The transaction that deploys the Indexer, if the chain lacks it. */
  deployment: { to: Address; data: Hex } | null
  /** False if the Indexer must be deployed, and the chain has no singleton factory for that. */
  isPossible: boolean
  /** The existing attestations that are not indexed. */
  uids: Hex[]
}

/** @param uids existing attestations of the gate's service */
export const planIndexing = ({ client, manifest }: Readable, gate: Gate, uids: readonly Hex[]): Promise<Indexing> =>
  withChainErrors(async () => {
    const indexer = await findIndexer({ client, chainId: manifest.chainId }, gate.attestations)
    if (!indexer) {
      const { address, data } = await placeIndexer(gate.attestations)
      const isPossible = (await client.getCode({ address: SINGLETON_FACTORY })) !== undefined
      return { indexer: address, deployment: { to: SINGLETON_FACTORY, data }, isPossible, uids: [...uids] }
    }
    const ifMissing = async (uid: Hex) =>
      (await client.readContract({
        address: indexer,
        abi: indexerAbi,
        functionName: 'isAttestationIndexed',
        args: [uid],
      }))
        ? []
        : [uid]
    const missing = (await readEach(uids, ifMissing)).flat()
    return { indexer, deployment: null, isPossible: true, uids: missing }
  })

/** Plans it for the valid attestations of a gate, which takes one scan. A Passport gate has none. */
export async function planIndexingOfGate(
  network: Readable,
  gate: Gate,
  isWanted?: (account: Address) => boolean,
): Promise<Indexing> {
  const chain = { client: network.client, fromBlock: BigInt(network.manifest.deployedAtBlock) }
  const valid = isPassportGate(gate) ? [] : await withChainErrors(() => readValidAttestations(chain, gate, isWanted))
  return planIndexing(
    network,
    gate,
    valid.map(one => one.attestation),
  )
}

export interface IndexingCost {
  attestations: number
  transactions: number
  /** At most about this much. */
  gas: bigint
}

/** @param toBeMade the number of attestations that do not exist yet, and will be indexed too */
export function estimateIndexing({ deployment, uids }: Indexing, toBeMade = 0): IndexingCost {
  const attestations = uids.length + toBeMade
  const calls = Math.ceil(attestations / MAX_PER_TRANSACTION)
  const deployments = deployment && calls > 0 ? 1 : 0
  const gas =
    BigInt(deployments) * GAS.deployment + BigInt(calls) * GAS.transaction + BigInt(attestations) * GAS.attestation
  return { attestations, transactions: deployments + calls, gas }
}

/** The calls that follow the deployment. */
export const listIndexCalls = ({ indexer, uids }: Indexing): (PlannedCall & { args: readonly [Hex[]] })[] =>
  inChunks(uids, MAX_PER_TRANSACTION).map(chunk => ({
    label: 'index',
    address: indexer,
    abi: indexerAbi,
    functionName: 'indexAttestations',
    args: [chunk],
  }))

/** What the mirrors need of an operator, for commands that run beside its relayer. */
import { headOf } from '@nexus/runtime/chain/chain'
import { readAdopted, withContracts } from '../../network/adopted.ts'
import { createWitness, type WitnessDeps, type WitnessStatus } from '../witness.ts'

/** Returns undefined if the relayer has neither configured nor adopted an outbox. @throws NexusError retryable */
export async function readWitnessStatuses(deps: WitnessDeps): Promise<WitnessStatus[] | undefined> {
  const { config, chain } = deps
  const { network } = config
  const { outboxes } = withContracts(config.chain, network ? readAdopted({ ...config, network }).contracts : [])
  if (!outboxes) return undefined
  const head = await headOf(chain)
  return Promise.all(outboxes.map(outbox => createWitness(deps, outbox).readStatus(head)))
}

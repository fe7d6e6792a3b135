import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { verificationError } from '@nexus/kit/errors'
import { roundCall } from './contribution.ts'
import { overTheCap } from './heaviest.ts'
import { type RoundOnChain, roundStatuses } from './round.ts'

/**
 * Yields the calls that compute a round's match on chain: sum the weights, cap the heaviest projects, sum the shares. The caller sends
 * each call before it asks for the next. Each follows from the contract's state, so an interrupted run continues.
 * @param batch the number of projects in one transaction
 * @throws NexusError `cancelled`
 */
export async function* matchingCalls(
  { client }: Readable,
  round: RoundOnChain,
  batch: number,
): AsyncGenerator<{ call: PlannedCall; progress: string }> {
  const { address } = round
  const at = { address, abi: quadraticRoundAbi } as const
  const overCap = overTheCap(round)
  const readStatus = async () =>
    roundStatuses[await withChainErrors(() => client.readContract({ ...at, functionName: 'status' }))]
  const isCapped = async (projectId: number) =>
    (await withChainErrors(() => client.readContract({ ...at, functionName: 'projectOf', args: [projectId] }))).capped
  let tallied = 0
  for (let status = await readStatus(); status !== 'matched'; status = await readStatus()) {
    if (status === 'cancelled') throw verificationError('cancelled', 'the round was cancelled', { round: address })
    const uncapped: number[] = []
    if (status === 'sharing')
      for (const projectId of overCap) if (!(await isCapped(projectId))) uncapped.push(projectId)
    if (uncapped.length > 0) {
      yield {
        call: roundCall(address, 'freeze', [uncapped.slice(0, batch)]),
        progress: `capping ${uncapped.length} projects`,
      }
      continue
    }
    // The last batch of weights stops there, because the shares come after the caps.
    const left = round.projects.length - tallied
    const size = status !== 'sharing' && left > 0 && left < batch ? left : batch
    yield { call: roundCall(address, 'tally', [BigInt(size)]), progress: `${status}: next ${size} projects` }
    tallied += size
  }
}

import type { Call } from '../call.ts'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import type { DecodedCall } from '../decode.ts'
import type { CallEffects } from '../effects/effect.ts'
import { type OpenFork, type SimulationNetwork, simulatingOn, withFork } from '../fork.ts'
import type { Transfer } from '../money.ts'
import { firstRefusal, type Outcome, type Refusal, simulateAs } from '../rail/simulate.ts'
import { tryCalls } from '../try-calls.ts'
import { readDraft } from './effects.ts'

export interface DecisionSimulation {
  /** The block whose state was used. */
  blockNumber: bigint
  /** The simulated time of execution, in Unix seconds. */
  at: number
  calls: DecodedCall[]
  /** From the arguments of the calls. An award of the commons moves no token until it is collected, so only this shows it. */
  money: Transfer[]
  /** As in a decision's description. With a fork, the endpoint needs no `eth_simulateV1`. */
  effects: CallEffects
  /** The first call that reverts, and with it the whole decision. */
  refused: Refusal | null
  /** The balances and roles that change. Null without a fork: then each call ran alone, and these are not checked. */
  changes: Pick<Outcome, 'balances' | 'roles'> | null
}

/**
 * Runs calls as the Safe. It does not check votes or the guards. `effects` has the constitution's answer.
 * @param readyAt a fork runs the calls no earlier than this
 */
export async function simulateAsSafe(
  network: SimulationNetwork,
  calls: readonly Call[],
  readyAt: number,
  openFork?: OpenFork,
): Promise<DecisionSimulation> {
  const { safe } = governanceOf(network.manifest)
  const { number: blockNumber, timestamp } = await network.client.getBlock()
  async function readFacts(on: GovernedNetwork) {
    const { calls: decoded, money, effects } = await readDraft(on, calls, readyAt || null)
    return { blockNumber, calls: decoded, money, effects }
  }
  if (!openFork) {
    const refused = firstRefusal(await tryCalls(network.client, safe, calls))
    return { ...(await readFacts(network)), at: Number(timestamp), refused, changes: null }
  }
  const at = Math.max(Number(timestamp), readyAt)
  return withFork(network, openFork, blockNumber, async request => {
    const facts = await readFacts(simulatingOn(request, network))
    const { refused, ...changes } = await simulateAs(request, safe, calls, at)
    return { ...facts, at, refused, changes }
  })
}

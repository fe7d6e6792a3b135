import type { Call } from '../call.ts'
import { governanceOf } from '../contracts.ts'
import { asNvmReads, type DecodedCall, decodeCalls } from '../decode.ts'
import { type OpenFork, type SimulationNetwork, withFork } from '../fork.ts'
import { readMoney, type Transfer } from '../money.ts'
import { type Given, powersGiven } from '../powers/given.ts'
import { firstRefusal, type Outcome, type Refusal, simulateAs } from '../rail/simulate.ts'
import { tryCalls } from '../try-calls.ts'

export interface DecisionSimulation {
  /** The block whose state was used. */
  blockNumber: bigint
  /** The simulated time of execution, in Unix seconds. */
  at: number
  calls: DecodedCall[]
  /** From the arguments of the calls. An award of the commons moves no token until it is collected, so only this shows it. */
  money: Transfer[]
  powers: Given[]
  /** The first call that reverts, and with it the whole decision. */
  refused: Refusal | null
  /** The balances and roles that change. Null without a fork: then each call ran alone, and these are not checked. */
  changes: Pick<Outcome, 'balances' | 'roles'> | null
}

/**
 * Runs calls as the Safe. It does not check votes, the guards or the constitution.
 * @param readyAt a fork runs the calls no earlier than this
 */
export async function simulateAsSafe(
  network: SimulationNetwork,
  calls: readonly Call[],
  readyAt: number,
  openFork?: OpenFork,
): Promise<DecisionSimulation> {
  const { safe } = governanceOf(network.manifest)
  const decoded = await decodeCalls(asNvmReads(network), calls)
  const money = await readMoney(network, decoded)
  const { number: blockNumber, timestamp } = await network.client.getBlock()
  const facts = { blockNumber, calls: decoded, money, powers: powersGiven(decoded) }
  if (!openFork) {
    const refused = firstRefusal(await tryCalls(network.client, safe, calls))
    return { ...facts, at: Number(timestamp), refused, changes: null }
  }
  const at = Math.max(Number(timestamp), readyAt)
  const { refused, ...changes } = await withFork(network, openFork, blockNumber, request =>
    simulateAs(request, safe, calls, at),
  )
  return { ...facts, at, refused, changes }
}

import type { Hex } from 'viem'
import type { Call } from '../call.ts'
import { type GovernedNetwork, railsOf } from '../contracts.ts'
import { asRailReads, type DecodedCall, decodeCalls } from '../decode.ts'
import type { CallEffects } from '../effects/effect.ts'
import { type OpenFork, type SimulationNetwork, simulatingOn, withFork } from '../fork.ts'
import { readMoney, type Transfer } from '../money.ts'
import { explainCalls } from '../sentences/explain.ts'
import { tryAsTimelock } from '../try-calls.ts'
import { declaredBy, effectsHashOf } from './effects.ts'
import { readProposalEffects } from './proposal-effects.ts'
import type { Rail } from './read.ts'
import { firstRefusal, hashOfDeclared, type Refusal, type Simulation, simulateCalls } from './simulate.ts'

export interface ProposalChanges extends Omit<Simulation, 'refused' | 'at'> {
  /** The hash of `effects`. */
  effectsHash: Hex
  /** The effects that the proposal has committed to, and whether they still hold. Null if it has none. */
  commitment: { declared: Hex; actual: Hex; holds: boolean } | null
}

export interface ProposalSimulation {
  railId: bigint
  /** The block whose state was used. */
  blockNumber: bigint
  /** The simulated time of execution, in Unix seconds. */
  at: number
  calls: DecodedCall[]
  /** From the arguments of the calls. */
  money: Transfer[]
  /** As in a proposal's description. With a fork, the endpoint needs no `eth_simulateV1`. */
  effects: CallEffects
  /** The first call that reverts, and with it the whole proposal. */
  refused: Refusal | null
  /** The indexes of calls that only a fork can run. Empty with a fork. */
  notChecked: number[]
  /** The balances, roles and storage slots that change. Null without a fork: then each call ran alone, and these are not checked. */
  changes: ProposalChanges | null
}

export interface SimulationSettings {
  /** A fork runs the calls no earlier than this. */
  readyAt: number
  balancesOnly: boolean
  openFork: OpenFork | undefined
}

/** Runs calls as the timelock of a rail would execute them. It does not check votes or the consent of the NVM. */
export async function simulateProposal(
  network: SimulationNetwork,
  rail: Rail,
  calls: readonly Call[],
  { readyAt, balancesOnly, openFork }: SimulationSettings,
): Promise<ProposalSimulation> {
  const { client, manifest } = network
  const decoded = await explainCalls(network, await decodeCalls(asRailReads(manifest, rail), calls), { rail })
  const money = await readMoney(network, decoded)
  const { number: blockNumber, timestamp } = await client.getBlock()
  async function readFacts(on: GovernedNetwork) {
    const effects = await readProposalEffects(on, rail, { calls: decoded, money }, readyAt || null)
    return { railId: rail.id, blockNumber, calls: decoded, money, effects }
  }
  if (!openFork) {
    const { reverts, notChecked } = await tryAsTimelock(network, rail, calls)
    return {
      ...(await readFacts(network)),
      at: Number(timestamp),
      refused: firstRefusal(reverts),
      notChecked,
      changes: null,
    }
  }
  const { effectsGuard, book } = railsOf(manifest)
  const stage = {
    governor: rail.governor,
    timelock: rail.timelock,
    book,
    effectsGuard,
    at: Math.max(Number(timestamp) + 1, readyAt),
  }
  return withFork(network, openFork, blockNumber, async request => {
    const facts = await readFacts(simulatingOn(request, network))
    const { refused, at, ...changed } = await simulateCalls(request, calls, stage, { balancesOnly })
    const declared = refused ? null : declaredBy(calls, effectsGuard)
    const actual = declared && (await hashOfDeclared(request, calls, stage, declared))
    const commitment = declared &&
      actual && { declared: declared.effectsHash, actual, holds: actual === declared.effectsHash }
    const changes = { ...changed, effectsHash: effectsHashOf(changed.effects), commitment }
    return { ...facts, at, refused, notChecked: [], changes }
  })
}

/** How seats act: by decisions of the NVM, with their votes and delays. */
import { choiceNames, stateNames } from '@nexus/governance/decision'
import type { Hex } from 'viem'
import { type Call, hash } from './chain.ts'
import { at, type Network, seats } from './network.ts'

export const WHY = hash('why')

export interface Decision {
  id: Hex
  execution: Call
}

export const cast = ({ nvm }: Network, seatId: number, id: Hex, choice: (typeof choiceNames)[number]) =>
  nvm.cast(id, seatId, choiceNames.indexOf(choice), WHY)

export const describeProposal = ({ chain }: Network, seatId: number, calls: readonly Call[]) => ({
  seatId,
  nonce: BigInt(chain.now()),
  calls: calls.map(({ to, data }) => ({ to, value: 0n, data })),
  rationaleHash: WHY,
  rationaleURI: '',
  citedAeps: [],
})

/** The first of these seats opens a decision, and all of them vote for it. */
export async function propose(w: Network, seatIds: readonly number[], calls: readonly Call[]): Promise<Decision> {
  const { chain, nvm } = w
  const proposal = describeProposal(w, at(seatIds, 0), calls)
  const [id, contextHash] = await nvm.decisionIdOf(proposal)
  await chain.send(at(seats, proposal.seatId), { ...nvm.open(proposal, '0x'), args: calls.map(({ name }) => name) })
  for (const seatId of seatIds) await chain.send(at(seats, seatId), cast(w, seatId, id, 'yes'))
  return { id, execution: nvm.execute(id, proposal.calls, contextHash) }
}

/** Four seats, the fewest that can rule or ratify. The last seat may be hostile. */
export const HONEST_SEATS = [0, 1, 2, 3]

export const readState = async ({ nvm }: Network, { id }: Decision) => stateNames[await nvm.stateOf(id)]

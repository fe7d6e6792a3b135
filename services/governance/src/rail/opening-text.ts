import { durationText } from '@nexus/kit/time'
import { zeroAddress } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { PREMIUM_FEE } from './budget.ts'
import { listRails } from './list.ts'
import type { parseRailTerms } from './terms.ts'

export type RailTerms = ReturnType<typeof parseRailTerms>

const counted = (n: number, what: string) => `${n} ${what}${n === 1 ? '' : 's'}`

/** The terms of a new rail in words. Its name is left out, because the proposer wrote it. */
export function openingText({ founders, votes, timelockDelay, voting, page }: RailTerms): string {
  const feeBps = page.fees.find(({ kind }) => kind === PREMIUM_FEE)?.bps ?? 0
  const parts = [
    `open a rail with ${counted(founders.length, 'founding member')}, a fee of ${feeBps / 100} % of premiums and ${counted(page.packs.length, 'enabled model')}`,
    `a vote lasts ${durationText(voting.votingPeriod)}, needs a quorum of ${voting.quorumPercent} %, and takes effect after ${durationText(timelockDelay)}`,
  ]
  if (votes !== zeroAddress) parts.push(`the holders of the token ${votes} vote`)
  if (voting.guardian !== zeroAddress) parts.push(`the guardian ${voting.guardian} can cancel proposals`)
  return parts.join('; ')
}

/** Names the founders that are rails, and counts the others. */
export async function foundersText(network: GovernedNetwork, { founders }: RailTerms): Promise<string> {
  const rails = (await listRails(network)).filter(({ timelock }) => founders.includes(timelock))
  const others = founders.length - rails.length
  return `its founders are ${[...rails.map(({ id }) => `rail ${id}`), ...(others > 0 ? [counted(others, 'account')] : [])].join(', ')}`
}

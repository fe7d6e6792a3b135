import { findMissingRound } from '@nexus/governance/grievance/awaited-draw'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { optional } from '../shared/fields.ts'
import type { NamedCall } from '../shared/named-calls.ts'
import { reading } from '../shared/network.ts'
import { transaction } from '../shared/transaction.ts'
import { caseArgument, planOnCase } from './options.ts'

/** Where drand's quicknet publishes its rounds. */
const QUICKNET = 'https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971/public'

export const advance = transaction({
  description: 'Move a case to its next state once its deadline has passed. Anyone can do this.',
  example: '17',
  args: caseArgument,
  options: {
    signature: optional('hex', 'For a draw by time: the signature of the round of drand, unless it is on chain'),
  },
  async plan({ caseId, signature = '' }, { network }) {
    const missing = await reading(() => findMissingRound(network, caseId))
    const call: NamedCall = { contract: 'GrievanceRail', function: 'advance', args: [caseId] }
    const calls = missing ? [publishCall(missing.beacon, missing.round, signature), call] : [call]
    return planOnCase(network, caseId, 'Advance a case', ...calls)
  },
})

/** @throws NexusError `no-signature` */
function publishCall(beacon: Address, round: bigint, signature: string): NamedCall {
  const digits = /^(?:0x)?([0-9a-f]{96})$/i.exec(signature)?.[1]
  if (!digits)
    throw inputError(
      'no-signature',
      `the draw needs the signature of round ${round} of drand: copy its 96 hex digits from ${QUICKNET}/${round}, and give them with --signature`,
      { round: `${round}` },
    )
  return { contract: 'RandomBeacon', address: beacon, function: 'publish', args: [round, `0x${digits}`] }
}

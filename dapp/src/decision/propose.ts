import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { decisionIdOf, type Proposal } from '@nexus/governance/decision'
import { moduleAt } from '@nexus/governance/nvm/module'
import { openingCall, randomNonce } from '@nexus/governance/nvm/open'
import { encodeRationale } from '@nexus/governance/nvm/rationale'
import { castCall } from '@nexus/governance/nvm/vote'
import { readSeats } from '@nexus/governance/seats'
import { type Address, isAddressEqual, type Log, parseEventLogs } from 'viem'
import type { Suite } from '../chain/open.ts'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import type { Words } from '../words/words.tsx'
import { termOver } from './term-over.ts'

/** Proposes calls to the other institutions, and votes yes. @returns null for an account without a seat @throws Impossible if its term is over */
export async function proposeCalls(
  suite: Suite,
  account: Address,
  calls: Proposal['calls'],
  reason: string,
  words: Pick<Words, 'say' | 'locale'>,
): Promise<Call[] | null> {
  const seat = suite.manifest.governance && (await readSeats(suite)).find(({ owner }) => isAddressEqual(owner, account))
  if (!seat) return null
  const over = termOver(words, seat)
  if (over) throw new Impossible(over)
  const { seatId, epoch } = seat
  const rationale = encodeRationale({ rationale: reason })
  const proposal: Proposal = { seatId, nonce: randomNonce(), calls, ...rationale, citedAeps: [] }
  const { id: decisionId } = decisionIdOf(moduleAt(suite), proposal, epoch)
  return [
    openingCall(suite, proposal),
    castCall(suite, { decisionId, seatId, choice: 'yes', rationaleHash: rationale.rationaleHash }),
  ]
}

/** The decision that was voted on; none where nobody had to. */
export const decisionIn = (logs: readonly Log[]): string | undefined =>
  parseEventLogs({ abi: nexusValidationModuleAbi, eventName: 'BallotCast', logs: [...logs] })[0]?.args.id

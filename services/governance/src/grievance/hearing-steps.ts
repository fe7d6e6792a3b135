/** Explains why a step of a hearing is refused. The contracts' errors name neither the deadline nor the next step. */
import { tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { grievanceContracts } from './contracts.ts'
import { HEARING_INSTANCE, type HearingView } from './hearing.ts'

const refusal = ({ aepId }: HearingView, message: string) => verificationError('refused', message, { aepId })
const tooEarly = ({ aepId }: HearingView, message: string) => tryAgainError('refused', message, { aepId })

/** @throws NexusError `refused` */
export function requireAdvance(hearing: HearingView): void {
  const { state, phase, finding, next } = hearing
  if (phase)
    throw tooEarly(
      hearing,
      `The votes cannot be counted yet. ${next} Advance again when all have revealed, or from ${formatUtcSeconds(phase.revealBy)}.`,
    )
  if (state !== 'drawing' && state !== 'sitting' && !finding) throw refusal(hearing, `The hearing has ended. ${next}`)
}

/** @throws NexusError `refused` */
export function requireArbiterStep(hearing: HearingView, arbiter: Address, step: 'commit' | 'recuse' | 'reveal'): void {
  const { aepId, state, phase, seats, next } = hearing
  if (state === 'drawing') throw tooEarly(hearing, `The panel is not drawn yet, so nobody can ${step}. ${next}`)
  const seat = seats.find(one => isAddressEqual(one.arbiter, arbiter))
  if (!seat)
    throw refusal(
      hearing,
      `Account ${arbiter} is not on this panel. \`nexus dispute show ${aepId}\` lists its arbiters.`,
    )
  if (seat.state === 'recused') throw refusal(hearing, 'You have left this panel, and have nothing more to do.')
  if (seat.state === 'revealed') throw refusal(hearing, 'You have revealed your vote, and have nothing more to do.')
  if (!phase || (seat.state === 'seated' && phase.kind === 'reveal')) {
    const missed = seat.state === 'seated' ? 'commit or recuse' : 'reveal'
    throw refusal(
      hearing,
      `The time to ${missed} is over. You have no vote in this hearing, and that costs a penalty. ${next}`,
    )
  }
  const [commitBy, revealBy] = [phase.commitBy, phase.revealBy].map(at => formatUtcSeconds(at))
  if (seat.state === 'seated') {
    if (step !== 'reveal') return
    throw refusal(hearing, `You have committed no vote. Run \`nexus dispute commit\` before ${commitBy}.`)
  }
  const from = phase.kind === 'commit' ? `once all arbiters have committed, or from ${commitBy}, and ` : ''
  const reveal = `Run \`nexus dispute reveal\` with the file of your vote ${from}before ${revealBy}.`
  if (step === 'commit') throw refusal(hearing, `You have committed a vote already, and cannot change it. ${reveal}`)
  if (step === 'recuse') throw refusal(hearing, `You have committed a vote, so you can no longer recuse. ${reveal}`)
  if (phase.kind === 'commit') throw tooEarly(hearing, `Other arbiters can still commit. ${reveal}`)
}

/** @throws NexusError `refused` unless the arbiter made this commitment */
export async function requireOwnVote(
  chain: SmallChainReader,
  hearing: HearingView,
  { arbiter, commitment, file }: { arbiter: Address; commitment: Hex; file: string },
): Promise<void> {
  const args = [hearing.caseId, HEARING_INSTANCE, arbiter] as const
  const { panels } = grievanceContracts(chain)
  if ((await chain.client.readContract({ ...panels, functionName: 'commitmentOf', args })) === commitment) return
  const deadline = hearing.phase ? ` before ${formatUtcSeconds(hearing.phase.revealBy)}` : ''
  throw refusal(
    hearing,
    `${file} is not the vote that ${arbiter} committed: it is another arbiter’s, or was changed. Reveal with the file of your own \`nexus dispute commit\`${deadline}.`,
  )
}

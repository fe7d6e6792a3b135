/** What waits for the reviewer of a round. */
import type { Duty } from '@nexus/actions/duty'
import { nameValue } from '@nexus/actions/names'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { type Address, zeroAddress } from 'viem'
import { roundErrorsAbi } from '../actions/errors.ts'
import { say } from '../actions/messages.ts'
import type { Applicant } from '../chain/applicants.ts'
import { dossierOf } from '../chain/dossier.ts'
import { roundsOn } from '../chain/network.ts'
import { hasStep } from '../chain/parts.ts'
import { personAt } from '../chain/person.ts'
import { readPlainTransfers } from '../chain/plain-transfers.ts'
import { getStrikeDeadline, readRound } from '../chain/round.ts'
import { readSuccessors } from '../review/registrations.ts'
import { kinds, type RoundContext, roundAt, roundDuty } from './kinds.ts'

function listDecisions(context: RoundContext, about: Applicant): Duty[] {
  const { terms, status, now } = context
  const { applicant, dossierHash: dossier, projectId: project, released, heldUntil } = about
  if (about.status === 'waiting' && status === 'open' && now < terms.contributeFrom) {
    const { name } = dossierOf(about)
    const recipient = { account: applicant }
    const named = name ? say('projectPaidTo', { project: nameValue(name, dossier), recipient }) : recipient
    const task = say('reviewTask', { applicant: named })
    const facts = { task, ifSilent: say('takesNoPart'), deadline: terms.contributeFrom }
    return [roundDuty(context, kinds.review, { ...facts, about, input: { applicant, dossier } })]
  }
  if (about.status !== 'accepted' || project === null) return []
  const count = terms.milestoneBps.length
  const canForfeit = status === 'matched' && now < terms.payoutUntil && !about.isForfeited && released < count
  const canExclude = status === 'open' && now < terms.reviewUntil
  const duties: Duty[] = []
  if (canForfeit) {
    const task = say('milestoneTask', { project, number: released + 1, count })
    const facts = { task, ifSilent: say('milestoneSilent'), deadline: terms.payoutUntil, about }
    duties.push(roundDuty(context, kinds.milestone, { ...facts, input: { milestone: `${released + 1}` } }))
  }
  if (now < heldUntil && (canForfeit || canExclude)) {
    const deadline = Math.min(heldUntil, canForfeit ? terms.payoutUntil : terms.reviewUntil)
    const facts = { task: say('holdTask', { project }), ifSilent: say('holdSilent'), deadline, about }
    duties.push(roundDuty(context, kinds.hold, facts))
  }
  return duties
}

function listChecks(context: RoundContext): Duty[] {
  const { part, terms, status, now } = context
  const isDue = status === 'open' && now >= terms.contributeUntil && now < terms.reviewUntil
  if (!isDue || !part.applicants.some(one => one.status === 'accepted')) return []
  const facts = { task: say('checkTask'), ifSilent: say('checkSilent'), deadline: terms.reviewUntil }
  return [roundDuty(context, kinds.check, facts)]
}

const DONORS_AT_ONCE = 50

/** A donor whose attestation was revoked counts until somebody removes it. No keeper does. */
async function findRevokedDonors(context: RoundContext): Promise<Duty[]> {
  const { chain, part, terms, status, now } = context
  if (status !== 'open' || now < terms.contributeUntil || now >= terms.reviewUntil) return []
  const round = await readRound(roundsOn(chain), part.address)
  const deadline = getStrikeDeadline(round)
  if (now >= deadline) return []
  const counted = round.given.filter(({ projectId }) => round.projects[projectId]?.status === 'accepted')
  const leftOut = new Set(round.cocm?.leftOut) // COCM leaves these out without a strike
  const donors = [...new Set(counted.map(({ contributor }) => contributor))].filter(one => !leftOut.has(one))
  const revoked: Address[] = []
  for (let first = 0; first < donors.length; first += DONORS_AT_ONCE) {
    const people = donors.slice(first, first + DONORS_AT_ONCE).map(donor => personAt(chain, round, donor))
    revoked.push(...(await Promise.all(people)).flatMap(({ account, isRevoked }) => (isRevoked ? account : [])))
  }
  const successors = await readSuccessors(chain, round, revoked)
  return revoked
    .filter(account => !successors.has(account))
    .map(account => {
      const task = say('strikeTask', { account: { account } })
      return roundDuty(context, kinds.strike, { task, ifSilent: say('checkSilent'), deadline, input: { account } })
    })
}

/** A gift of a removed donor counts until it is refunded. */
async function findRemovedGifts(context: RoundContext): Promise<Duty[]> {
  const { chain, part, terms, status, now } = context
  if (status !== 'open' || now >= terms.reviewUntil || !hasStep(part, 'PersonStruck')) return []
  const round = await readRound(roundsOn(chain), part.address)
  const { removed, given } = round
  const successors = await readSuccessors(
    chain,
    round,
    removed.map(({ account }) => account),
  )
  return given.flatMap(({ contributor, projectId, byToken }) => {
    const donor = removed.find(({ account, projectIds }) => account === contributor && projectIds.includes(projectId))
    if (!donor || successors.has(contributor) || now < (donor.refundableFrom ?? 0)) return []
    return [...byToken.keys()].map(token =>
      roundDuty(context, kinds.removeGift, {
        task: say('removeGiftTask', { account: { account: contributor }, project: projectId }),
        ifSilent: say('checkSilent'),
        deadline: terms.reviewUntil,
        about: part.applicants.find(one => one.projectId === projectId),
        input: { contributor, token: `${token}` },
      }),
    )
  })
}

/** From `payoutUntil` on, anyone can send a plain transfer of the round's asset to the commons. */
async function findPlainTransfer(context: RoundContext): Promise<Duty[]> {
  const { chain, part, terms, now } = context
  if (now >= terms.payoutUntil) return []
  const { address, abi } = roundAt(context)
  const adding = await unlessRefused(() =>
    chain.client.simulateContract({
      address,
      abi: [...abi, ...roundErrorsAbi],
      functionName: 'fundPool',
      args: [0n],
      account: zeroAddress,
    }),
  )
  if ('refusal' in adding && adding.refusal === 'Rounds_NothingToPay') return []
  const found = await readPlainTransfers(chain, await readRound(roundsOn(chain), part.address))
  const transfer = found.find(({ token, assets }) => token === terms.asset && assets)
  const duties: Duty[] = []
  // A keeper adds it on the last day of the review, but a network need not have one.
  if (transfer?.goesTo === 'pool' && now >= terms.contributeUntil) {
    const facts = { task: say('recoverTask'), ifSilent: say('recoverSilent'), deadline: terms.reviewUntil }
    duties.push(roundDuty(context, kinds.recover, facts))
  }
  if (transfer?.isReturnable) {
    const facts = { task: say('returnTask'), ifSilent: say('returnSilent'), deadline: terms.payoutUntil }
    duties.push(roundDuty(context, kinds.return, { ...facts, input: { token: '0' } }))
  }
  return duties
}

export async function findReviewerDuties(context: RoundContext): Promise<Duty[]> {
  const { part, readItem } = context
  if (!part.isReviewer) return []
  const [revoked = [], gifts = [], transfers = []] = await Promise.all([
    readItem(`the revoked donors of round ${part.address}`, () => findRevokedDonors(context)),
    readItem(`the removed donors of round ${part.address}`, () => findRemovedGifts(context)),
    readItem(`the plain transfers to round ${part.address}`, () => findPlainTransfer(context)),
  ])
  return [
    ...part.applicants.flatMap(one => listDecisions(context, one)),
    ...listChecks(context),
    ...revoked,
    ...gifts,
    ...transfers,
  ]
}

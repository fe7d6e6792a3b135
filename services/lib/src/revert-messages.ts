/** The one table that words the contracts' errors, for the command, the SDK and the pages. */
import { anchorStates, componentStatuses, findingStates, policyStatuses } from '@nexus/chain/states'
import { roundStatuses } from '@nexus/funding/chain/round'
import { stateNames } from '@nexus/governance/decision'
import { caseStates } from '@nexus/governance/grievance/case'
import { nipStates } from '@nexus/governance/legacy/nip/nip'
import { proposalStates } from '@nexus/governance/rail/proposal'
import { versionText } from '@nexus/governance/registry/version'
import type { Message } from '@nexus/kit/message'
import type { Remedy, Step, Subject } from '@nexus/kit/remedies'
import { formatUtcSeconds } from '@nexus/kit/time'
import { say } from './reverts/messages.ts'
import { findRaceText } from './reverts/races.ts'

export interface Revert {
  /** Pages translate a message. A string exists only in English. */
  reason: Message | string
  /** What pages say in place of a string. It leaves out what has no translation, such as the name of a state. */
  translated?: Message | undefined
  /** The sentence that follows the message and states its amounts. Each of its values is a number of base units. */
  amounts?: Message
  remedies?: readonly Remedy[]
}

/** Somebody else has changed the chain, so the reader should look at it again. */
const LOOK_AGAIN: Remedy = { name: 'look', value: null }

const at = (seconds = ''): string => formatUtcSeconds(Number(seconds))
const version = (packed = ''): string => versionText(Number(packed))
const days = (seconds = ''): string => `${Number(seconds) / 86_400}`
const nameIn = (names: readonly string[], index = ''): string => names[Number(index)] ?? `unknown (${index})`
const from = (seconds = '') => `It is too early. This is possible from ${at(seconds)}.`

const time = (seconds: string) => ({ at: Number(seconds) })

const see = (reason: Revert['reason'], subject: Subject, what: string): Revert => ({
  reason,
  remedies: [{ name: 'look', value: { subject, what } }],
})
const take = (reason: string, step: Step): Revert => ({ reason, remedies: [{ name: 'step', value: step }] })

const nothingToPay = (): Revert => ({ reason: say('Pools_NothingToCollect') })

function notReady(state: string, readyAt: string): Revert {
  if (state === 'open') return see('This decision does not have enough votes yet.', 'decisions', 'what it still needs')
  const reason =
    state === 'passed'
      ? `The delay of this decision ends on ${at(readyAt)}. Execute it after that.`
      : `This decision cannot be executed: it is ${state}.`
  return { reason, remedies: [LOOK_AGAIN] }
}

/** OpenZeppelin's governor has one error for every wrong state. A new proposal allows no state, and a vote allows only Active. */
function wrongProposalState(state: string, allowed: string): Revert {
  const isLateVote = Number(allowed) === 1 << proposalStates.indexOf('active') && state !== 'pending'
  const reason =
    Number(allowed) === 0
      ? `This was already proposed, and the proposal is ${state}. To propose the same once more, give it another description.`
      : `This is not possible while the proposal is ${state}.`
  const translated = say(isLateVote ? 'late-vote' : 'GovernorUnexpectedProposalState')
  return { ...see(reason, 'proposal', 'what it is waiting for'), translated }
}

/** The errors that users meet most often. Each function gets the arguments of its error, as text. */
export const refusalWords: Readonly<Record<string, (...args: string[]) => string | Revert>> = {
  AccessManagedUnauthorized: caller => ({
    reason: `Account ${caller} does not have the role that this needs. Use an account that has the role.`,
    translated: say('AccessManagedUnauthorized'),
    remedies: [
      { name: 'bySafe', value: true, when: 'a Safe has it' },
      { name: 'asCalls', value: true, when: 'the admin or the NVM has it' },
    ],
  }),
  ERC20InsufficientBalance: (sender, balance, needed) => ({
    reason: `Account ${sender} has ${balance} base units of the token and needs ${needed}. Send it more tokens and try again.`,
    translated: say('ERC20InsufficientBalance'),
    amounts: say('ERC20InsufficientBalance.amounts', { balance, needed }),
  }),
  ERC20InsufficientAllowance: (spender, allowance, needed) => ({
    reason: `Contract ${spender} may take ${allowance} base units of the token and needs ${needed}. Approve more and try again.`,
    translated: say('ERC20InsufficientAllowance'),
    amounts: say('ERC20InsufficientAllowance.amounts', { allowance, needed }),
  }),
  Brake_Paused: until => see(say('Brake_Paused', { until: time(until) }), 'pool', 'why'),
  Brake_Ended: () => ({
    reason:
      'Deposits and sales of this contract have ended permanently. Covers that were sold are still paid, and capital still returns.',
    translated: say('Brake_Ended'),
  }),
  Pause_Paused: until => ({ reason: say('Pause_Paused', { until: time(until) }) }),
  Pause_NotLonger: until => `The contract is already paused until ${at(until)}. A new pause must end later.`,
  Pause_TooSoon: nextAt => `The contract was paused recently. It can be paused again from ${at(nextAt)}.`,

  Nvm_AlreadyCast: (_, seat) => ({
    reason: `Seat ${seat} has already voted on this decision. An NVM of an earlier version keeps the first vote.`,
    translated: say('Nvm_AlreadyCast'),
    remedies: [{ name: 'step', value: 'withdrawVote', when: 'the vote is wrong' }, LOOK_AGAIN],
  }),
  Nvm_BallotOver: (_, seat) => ({
    reason: `The ballot of seat ${seat} has ended or was withdrawn. The seat must vote again.`,
    remedies: [{ name: 'until', value: 'give' }],
  }),
  Nvm_BadSignature: seat => see(`The signature is not by the key of seat ${seat}.`, 'seats', 'the keys'),
  Nvm_ClassChanged: id =>
    take(`The rules for the calls of decision ${id} have changed since it was opened.`, 'openDecision'),
  Nvm_EmergencyTooSoon: (target, nextAt) =>
    `Seats that paused contract ${target} recently can pause it again from ${at(nextAt)}. Two other seats can do it at once.`,
  Nvm_NotOpen: (_, state) => ({
    reason: `This decision takes no more votes: it is ${nameIn(stateNames, state)}.`,
    translated: say('Nvm_NotOpen'),
    remedies: [LOOK_AGAIN],
  }),
  Nvm_NotOwner: (seat, caller) => see(`Account ${caller} does not own seat ${seat}.`, 'seats', 'the owners'),
  Nvm_NotReady: (_, state, readyAt) => ({
    ...notReady(nameIn(stateNames, state), readyAt),
    translated: say('Nvm_NotReady'),
  }),
  Nvm_Recused: (_, seat) => `Seat ${seat} has recused itself from this decision and cannot vote on it.`,
  Nvm_SeatLapsed: (seat, endedAt) =>
    `The term of seat ${seat} ended on ${at(endedAt)}. It can vote once the term is renewed.`,
  Nvm_SeatMustWait: (seat, from) =>
    `Seat ${seat} has replaced a lost holder. It can open and answer constitutional decisions from ${at(from)}.`,
  Nvm_SeatTooNew: (_, seat) =>
    `Seat ${seat} got its holder or key after this decision was opened, so it cannot vote on it.`,
  Nvm_UnknownDecision: id => see(`There is no decision ${id}.`, 'decisions', 'the decisions'),
  Nvm_SignerTaken: seat => `Seat ${seat} already has this account or key. A key can hold only one seat.`,
  Nvm_TermOutOfRange: (_, least, most) => `The term must end from ${at(least)} to ${at(most)}.`,
  Nvm_TooManyWithdrawals: (_, seat) =>
    `Seat ${seat} has withdrawn ballots of this decision 31 times, which is the limit. It can still vote.`,
  Lost_NotNow: (start, end) => `This replacement can be completed from ${at(start)} until ${at(end)}.`,
  Lost_NotUnderway: seat => `Seat ${seat} is not being replaced.`,
  Lost_OtherUnderway: (seat, until) =>
    `Seat ${seat} is being replaced, and only one seat can be at a time. Try again when that is done, or after ${at(until)}.`,
  Lost_TermTooShort: (_, until) =>
    take(
      `The new term must end after ${at(until)}, which is the last day to complete the replacement.`,
      'prepareLongerTerm',
    ),
  Guard_CallFailed: () =>
    'The call inside the transaction failed, so nothing was done. The signatures can be used again: try with more gas.',
  Guard_AlreadyAnnounced: (_, usableFrom) =>
    `This transaction is already announced. It can be sent from ${at(usableFrom)}.`,
  Guard_NotAnnounced: () => take('This transaction must be announced 7 days before it is sent.', 'announceBreakGlass'),
  Guard_NotOwner: account => `Account ${account} is not an owner of the Safe.`,
  Guard_TooEarly: (_, usableFrom) =>
    `This transaction was announced less than 7 days ago. Send it from ${at(usableFrom)}.`,

  Citation_Disputed: aepId =>
    `Evidence pack ${aepId}, which the proposal cites, is disputed. Try again once the dispute is decided.`,
  Citation_NotFinal: aepId =>
    `Evidence pack ${aepId}, which the proposal cites, can still be disputed. Try again once it is final.`,
  Citation_Unknown: aepId => `Evidence pack ${aepId}, which the proposal cites, is not anchored on this chain.`,
  Citation_Void: aepId => `Evidence pack ${aepId}, which the proposal cites, is void. The proposal cannot be executed.`,
  Effects_Differ: () =>
    take(
      'The calls would now change other things than the proposal committed to, so they need a new proposal.',
      'simulateCalls',
    ),
  GovernorAlreadyCastVote: () => ({ reason: say('GovernorAlreadyCastVote'), remedies: [LOOK_AGAIN] }),
  GovernorInsufficientProposerVotes: (proposer, votes, threshold) => ({
    reason: `Account ${proposer} has ${votes} votes and needs ${threshold} to propose.`,
    translated: say('GovernorInsufficientProposerVotes'),
  }),
  GovernorUnableToCancel: (_, account) =>
    `Account ${account} cannot cancel this proposal: its proposer can only before voting begins. Afterwards only the guardian can, or anyone if evidence that it cites is void.`,
  GovernorUnexpectedProposalState: (_, state, allowed) => wrongProposalState(nameIn(proposalStates, state), allowed),
  Membership_LastMember: account =>
    `Account ${account} is the last member of the rail and cannot leave. Admit another member first.`,
  Rails_OwnReplacement: () =>
    take(
      'The guardian cannot cancel its own replacement. It can object to it, once the proposal is queued.',
      'objectToProposal',
    ),
  Rails_NotGuardian: caller => see(`Account ${caller} is not the guardian of this rail.`, 'rail', 'its guardian'),
  Rails_NotPending: () =>
    'This proposal is not queued. The guardian can object from when it is queued until it is executed.',
  Rails_NoVotes: account => `Account ${account} has no votes in this rail. Use the account of a member or a delegate.`,
  Rails_RecoveryOpen: () => see('This rail has an open recovery already.', 'rail', 'how it stands'),
  Rails_NoRecovery: () => see('This rail has no recovery in that state.', 'rail', 'how its recovery stands'),
  Rails_RecoveryNotReady: () => see('The 90 days of the recovery are not over.', 'rail', 'the date'),
  Rails_NeedsConsent: () =>
    'The seats must consent to this operation before it can be executed. Without seats, the admin does.',

  Nip_ActivationOutOfRange: (_, least, most) =>
    take(
      `This version must come into force ${days(least)} to ${days(most)} days after acceptance.`,
      'setActivationDays',
    ),
  Nip_NotAuthor: (nip, caller) => `Account ${caller} is not the author of proposal ${nip}.`,
  Nip_NotEditor: caller => `Account ${caller} is not an editor, or its term has ended.`,
  Nip_NotMaintainer: (_, caller) =>
    `Account ${caller} is not a maintainer of this specification, or its term has ended.`,
  Nip_NotNextVersion: (given, latest) =>
    latest === '0'
      ? 'The first version of a specification must be 1.0.0.'
      : `Version ${version(given)} does not follow the last accepted version, ${version(latest)}. Raise one part by 1 and set the parts after it to 0.`,
  Nip_OtherSpecification: (nip, specHash) =>
    `The text of proposal ${nip} on chain has another hash, ${specHash}. Check which text was voted on.`,
  Nip_TooSoon: (nip, earliest) => `Proposal ${nip} must stay in its state until ${at(earliest)}. Try again after that.`,
  Nip_WrongState: (nip, state) =>
    `This is not possible while proposal ${nip} is in the state ${nameIn(nipStates, state)}.`,
  Registry_AnswerPending: (_, answerBy) =>
    `The publisher can answer the case until ${at(answerBy)}. Try again after the answer or that date.`,
  Registry_AnswerTooLate: (_, answerBy) => `The time to answer this case ended on ${at(answerBy)}.`,
  Registry_NotAnswerable: (_, caller) =>
    `Account ${caller} is neither the publisher nor the maintainer of this component.`,
  Registry_NotPublisher: (_, caller) => `Account ${caller} is not the publisher of this component.`,
  Registry_UrgentTooSoon: (_, nextAt) =>
    `This component had an urgent suspension recently. The next one is possible from ${at(nextAt)}. Until then, open a case, which can suspend it too.`,
  Registry_VersionNotAbove: (given, latest) =>
    `Version ${version(given)} is not above the latest version, ${version(latest)}. Choose a higher one.`,
  Registry_WrongStatus: (_, status) =>
    `This is not possible while the component is ${nameIn(componentStatuses, status)}.`,
  Charter_AlreadyOpen: () => 'There is already a charter with this name.',
  Charter_NotKeeper: (_, caller) =>
    see(`Account ${caller} is not the keeper of this charter.`, 'charters', 'the keepers'),

  Commons_AlreadyAwarded: awardId => ({
    reason: `This decision has already made award ${awardId}.`,
    remedies: [{ name: 'step', value: 'numberAwards', when: 'it makes several awards' }],
  }),
  Commons_NotFree: (_, assets, free) =>
    `The commons has ${free} base units left to award, and this award needs ${assets}. Award less, or pay in first.`,
  Commons_NotLapsed: (_, lapsesAt) => `The recipient can use this award until ${at(lapsesAt)}. Try again after that.`,
  Commons_NotRecipient: (_, caller) => `Account ${caller} is not the recipient of this award.`,
  Commons_NothingToCollect: () => see('Nothing of this award can be collected now.', 'award', 'when that changes'),
  Commons_NothingDue: () => 'There is nothing to pay out for this source.',
  Commons_NothingFound: () => 'No tokens were sent to the commons that are not booked yet.',
  Commons_OverLimit: (_, assets, left) =>
    `The limit for 30 days leaves ${left} base units, and this award needs ${assets}. Award less, or wait.`,
  Commons_TooLate: (_, deadline) => `The deadline for this award was ${at(deadline)}.`,
  Commons_UnknownAward: awardId => see(`There is no award ${awardId}.`, 'commons', 'the awards'),

  Arbiters_NotQualified: arbiter => `Account ${arbiter} has no valid credential for arbitration.`,
  Arbiters_TooEarly: (_, earliest) => from(earliest),
  Bonds_NoticeRuns: (_, releasableAt) =>
    `The notice period of this bond ends on ${at(releasableAt)}. Release it after that.`,
  Grievance_NotParty: (caseId, caller) => `Account ${caller} is not the party of case ${caseId} that can do this.`,
  Grievance_Started: count =>
    `This contract has numbered its cases up to ${count} already. Set the first number before the first case.`,
  Grievance_TooEarly: (_, deadline) => from(deadline),
  Grievance_TooLate: (_, deadline) => ({
    reason: say('Grievance_TooLate', { deadline: time(deadline) }),
    remedies: [LOOK_AGAIN],
  }),
  Grievance_Unknown: caseId => `There is no case ${caseId}.`,
  Grievance_WrongState: (caseId, state) =>
    `This is not possible while case ${caseId} is in the state ${nameIn(caseStates, state)}.`,
  Ledger_Nothing: () => 'There is nothing to pay out.',
  Orders_NotRespondent: (caseId, caller) => `Account ${caller} is not the respondent of case ${caseId}.`,
  Panels_CommitsRun: (_, commitBy) =>
    `Other arbiters can commit to a ruling until ${at(commitBy)}. Reveal yours after that.`,
  Panels_NoHash: block =>
    `The panel cannot be drawn yet: its random number (block or round ${block}) does not exist. That takes about an hour from the request. Try again then.`,
  Panels_NotSeated: (caseId, arbiter) => `Account ${arbiter} is not on the panel of case ${caseId}.`,

  Credits_BadChoice: () => see('The ballot names a project that is not in the round.', 'round', 'its projects'),
  Credits_NothingToReturn: () => 'No unused credits are left.',
  Credits_VotingNotOver: () => 'Residents can still use these credits. Try again when voting is over.',
  Residents_NotClerk: caller => `Account ${caller} is not the clerk of this register.`,
  Residents_NotResident: account => `Account ${account} votes for no resident. Give the code of your newest letter.`,
  Residents_Left: () => 'This resident is no longer in the register. Ask the clerk.',
  Residents_OutOfDate: () => 'The register has changed meanwhile. Try again.',
  Rounds_Closed: until => ({ reason: say('Rounds_Closed', { until: time(until) }), remedies: [LOOK_AGAIN] }),
  Rounds_IdentityTaken: (_, account) =>
    `This person takes part with account ${account}. If that is lost, ask the attester to revoke its attestation. A round of an earlier release takes no other account.`,
  Rounds_NotRegistered: account => ({
    ...take(`Account ${account} has not registered for this round.`, 'registerDonor'),
    translated: say('Rounds_NotRegistered'),
  }),
  Rounds_NotRecipient: (recipient, caller) => `Only ${recipient} can do this, and account ${caller} is another.`,
  Rounds_NotRefundable: (project, contributor) =>
    see(
      `What ${contributor} donated to project ${project} cannot be refunded now.`,
      'donor',
      'whether it can be later',
    ),
  Rounds_NotRevoked: account => `The attestation of account ${account} is valid, so the account stays registered.`,
  Rounds_NothingToPay: nothingToPay,
  Rounds_RecipientChanging: project =>
    `Another address was proposed for project ${project}. Until that is settled, only the present recipient can collect.`,
  Rounds_VariantNotOffered: () => 'New rounds no longer offer this variant. Use linear, capital-constrained or cocm.',
  Teller_AlreadyFinal: () => 'The post is final. Nobody can replace or void it.',
  Teller_AlreadyPosted: () => see('These amounts are posted already.', 'posts', 'when they become final'),
  Teller_NoSuchPost: () => see('No post with this hash stands.', 'posts', 'the present one'),
  Teller_NotFinal: () => see('No post is final yet.', 'posts', 'what the round waits for'),
  Teller_NotGuard: caller => `Account ${caller} is not the guard of this round.`,
  Teller_NotTeller: caller => `Account ${caller} is not the teller of this round.`,
  Teller_PastDeadline: () => ({
    reason: 'The deadline for posts is over.',
    remedies: [{ name: 'step', value: 'lapseRound', when: 'no post stands' }],
  }),
  Rounds_NotReviewer: caller => `Account ${caller} is not the reviewer of this round.`,
  Rounds_TimesOutOfOrder: (earlier, later) =>
    `The dates of the round are out of order: ${at(earlier)} must be before ${at(later)}. Put them in this order: now, applyUntil, contributeFrom, contributeUntil, reviewUntil, payoutUntil. Only applyUntil and contributeFrom can be the same.`,
  Rounds_TooLong: (until, max) =>
    `The round is too long: payoutUntil is ${at(until)}. Set it to ${at(max)} or earlier.`,
  Rounds_TooEarly: earliest => ({ reason: say('Rounds_TooEarly', { from: time(earliest) }) }),
  Rounds_WrongStatus: status => ({
    reason: `This is not possible while the round is in the phase "${nameIn(roundStatuses, status)}".`,
    translated: say('Rounds_WrongStatus'),
    remedies: [LOOK_AGAIN],
  }),
  Posts_NotParty: account =>
    take(
      `Account ${account} cannot make this move. Only the party whose turn it is can, or an account that the poster has named.`,
      'nameAnswerer',
    ),
  Posts_TooEarly: earliest => from(earliest),
  Posts_TooLate: until => `The deadline for this was ${at(until)}.`,

  Corrected_NotSettled: aepId =>
    BigInt(aepId ?? 0) === 0n
      ? 'There is no final evidence yet that replaces the false evidence.'
      : `Evidence pack ${aepId} can still be disputed. Try again once it is final.`,
  Evidence_UnknownAep: aepId => `Evidence pack ${aepId} is not anchored on this chain.`,
  Evidence_AlreadyDisputed: () => ({ reason: say('Evidence_AlreadyDisputed') }),
  Evidence_AlreadyHeld: (committee, operator) =>
    `Operator ${operator} has used its one hold on committee ${committee}. Dispute each false window instead.`,
  Evidence_NotHeld: (committee, operator) =>
    `Operator ${operator} has placed no hold on committee ${committee}. Check the address.`,
  Evidence_Discredited: committee =>
    `The open packs of committee ${committee} are void already, so there is nothing to hold or to release.`,
  Evidence_SequenceTooHigh: (sequence, max) =>
    `Sequence ${sequence} is above ${max}, the chain’s time in seconds. Sign the report with a lower one.`,
  Bonds_NoHolds: () => 'This network’s registry is of an earlier release. Dispute each false pack before it is final.',
  Bonds_NotVoid: aepId =>
    `Evidence pack ${aepId} can be ruled a fault only if it is void, its dispute ended without a ruling, or its committee was proved to lie.`,
  Hearings_NotUndisputed: aepId =>
    `Evidence pack ${aepId} is not both final and undisputed. If it is still open, dispute it.`,
  Hearings_NotLiable: (aepId, bonds) =>
    `The bonds at ${bonds} do not answer for evidence pack ${aepId}, or it is too late for a hearing.`,
  Hearings_ProvedFalse: aepId =>
    take(`Evidence pack ${aepId} is proved false already, and needs no hearing.`, 'accuseOperators'),
  Hearings_NotWaiting: (aepId, state) =>
    see(
      `No finding on evidence pack ${aepId} is waiting: its state is "${nameIn(findingStates, state)}".`,
      'dispute',
      'more',
    ),
  Hearings_NoneWaiting: committee => `No finding against committee ${committee} is waiting, so none can be overruled.`,
  Hearings_StillWaiting: (aepId, executableAt) =>
    `The finding on evidence pack ${aepId} waits until ${at(executableAt)}, so that it can be overruled. Execute it after that.`,
  Evidence_TooOld: (aepId, until) =>
    take(`Disputes about evidence pack ${aepId} could be opened or extended until ${at(until)}.`, 'askForHearing'),
  Policies_EvidenceNotFinal: (aepId, state) =>
    `Evidence pack ${aepId} is not final yet: it is ${nameIn(anchorStates, state)}. Try again once it is final.`,
  Fiat_AnswerNotFinal: (aepId, state) =>
    `The answers in pack ${aepId} are ${nameIn(anchorStates, state)}. They count once nobody can dispute them any more.`,
  Fiat_BalanceTooSmall: (provider, balance, needed) =>
    take(`Provider ${provider} has ${balance} base units in the contract and needs ${needed}.`, 'depositForProvider'),
  Devices_NotQualified: account =>
    `Account ${account} has no valid credential in the field "instruments". Ask an issuer of this field for one.`,
  Devices_NotIndependent: witness =>
    `Account ${witness} cannot be the witness: it must be neither the checker nor the owner of the site.`,
  Devices_CheckOutOfTime: (testedAt, earliest, latest) =>
    `The test was made on ${at(testedAt)}. This site takes tests from ${at(earliest)} to ${at(latest)}: each must be later than the last one and at most a week old.`,
  Fees_NotFinal: (aepId, state) =>
    `Evidence pack ${aepId} is not final yet: it is ${nameIn(anchorStates, state)}. Try again once it is final.`,
  Fees_AlreadyPaid: budgetId => `Budget ${budgetId} has paid for this window, or for another one of the same period.`,
  Fees_BudgetSpent: (budgetId, assets, feeAssets) => ({
    reason: `Budget ${budgetId} has ${assets} base units left, and the fee is ${feeAssets}.`,
    remedies: [{ name: 'fundBudget', value: budgetId }],
  }),
  Fees_NotCovered: (budgetId, windowEndsAt) =>
    `Budget ${budgetId} does not pay for windows that end on ${at(windowEndsAt)}: it was opened later, or ended before.`,
  Policies_NotActive: (policyId, status) =>
    `Policy ${policyId} is not active: its status is ${nameIn(policyStatuses, status)}.`,
  Policies_QuoteExpired: expiry => `The quote expired on ${at(expiry)}. Ask the underwriter for a new one.`,
  Policies_TooEarly: (policyId, deadline) => `Policy ${policyId} can lapse from ${at(deadline)}. Try again after that.`,
  Covers_BadSignature: underwriter =>
    `The quote was not signed by ${underwriter} for this contract and chain. Ask the underwriter for a new one.`,
  Covers_NonceUsed: () => 'This quote was already used, or the underwriter withdrew it. Ask for a new one.',
  Covers_QuoteExpired: expiry => `The quote expired on ${at(expiry)}. Ask the underwriter for a new one.`,
  Covers_TooLate: bindBy => `This cover could be bought until ${at(bindBy)}.`,
  Covers_Unknown: () => 'The terms of this cover are not published.',
  Covers_UnknownPool: pool => `Pool ${pool} is not listed for covers. Use a pool that was opened for them.`,
  Covers_Withdrawn: () => 'The terms of this cover can no longer be bought: a template of its parts was withdrawn.',
  Covers_WrongHistory: () => 'New evidence arrived in the meantime. Try again.',
  Limits_CoverInAll: (underwriter, assets, max) =>
    `With this cover, underwriter ${underwriter} would have sold ${assets} base units of cover in this season. The pool allows ${max}.`,
  Limits_GroupFull: (_, assets, max) =>
    `With this cover, the pool would insure ${assets} base units against the same event. It allows ${max}.`,
  Limits_PremiumTooSmall: (premium, min) =>
    `The premium is ${premium} base units, and this pool asks for at least ${min}. Ask the underwriter for a new quote.`,
  Limits_TemplateNotAllowed: () =>
    'The pool does not allow this kind of cover. The owner of the pool must allow its template before a season starts.',
  Limits_WaitingTooShort: (waiting, min) =>
    `The terms have a waiting time of ${days(waiting)} days, and the pool asks for at least ${days(min)}. Change waitingSeconds of each part.`,
  Limits_WindowTooLong: (window, max) =>
    `This cover lasts ${days(window)} days from its first window to its last. The pool allows ${days(max)}.`,
  Policies_OpenPool: pool =>
    see(
      `Anybody can put money into pool ${pool} at any time, so bonds pay nothing back to it: the commons gets what they leave.`,
      'holders',
      'who had shares when the false payout was made',
    ),
  Disputes_Kept: aepId =>
    see(
      `Nobody ruled on evidence pack ${aepId}, so the bond is kept while its signers can be found at fault.`,
      'dispute',
      'until when',
    ),
  Bonds_BookFailed: book => `Contract ${book} did not answer. Send the transaction again with more gas.`,
  Disputes_NotBrief: aepId =>
    see(`The dispute about evidence pack ${aepId} cannot be made longer.`, 'dispute', 'until when it lasts'),
  Pools_NotCancellable: () => ({ reason: say('Pools_NotCancellable') }),
  Pools_NothingToCollect: nothingToPay,
  Distributions_NothingPaid: nothingToPay,
  Distributions_Ended: claimsEndAt => ({ reason: say('Distributions_Ended', { claimsEndAt: time(claimsEndAt) }) }),
  Passkeys_Expired: deadline => ({ reason: say('Passkeys_Expired', { deadline: time(deadline) }) }),
  Passkeys_WrongNonce: () => ({ reason: say('Passkeys_WrongNonce') }),
  Facilities_UnknownFacility: facility => see(`There is no facility at ${facility}.`, 'facilities', 'the facilities'),
  Facilities_PoolHasSenior: pool =>
    `Pool ${pool} has a senior layer of its own, which would be paid before the facility. Open it without one.`,
  Facilities_NoSeller: pool =>
    take(`Pool ${pool} has no seller yet. The account that it names as \`manager\` must consent.`, 'acceptPool'),
  Facilities_OtherSellers: next => `The pools of ${next} have other sellers. Orders roll only to the same sellers.`,
  Facilities_OtherLayers: next =>
    `Orders cannot roll into ${next}: it raises the cap of senior capital, or moves the coupon by more than 2 points.`,
  Facilities_DepositsClosed: (facility, closesAt) => ({
    reason: `Facility ${facility} took deposits until ${at(closesAt)}. What did not roll can be collected.`,
    translated: say('Facilities_DepositsClosed', { closesAt: time(closesAt) }),
  }),
  Facilities_NoRoom: (facility, _, roomAssets) => ({
    reason: `This layer of facility ${facility} takes only ${roomAssets} more base units. Senior capital needs junior capital first.`,
    translated: say('Facilities_NoRoom'),
    amounts: say('Facilities_NoRoom.amounts', { roomAssets }),
  }),
  Facilities_NotCurator: (facility, caller) => `Account ${caller} is not the curator of facility ${facility}.`,
  Facilities_StillFunding: (_, closesAt) => from(closesAt),
  Facilities_NoticeEnded: (_, rollsFrom) =>
    `Orders roll since ${at(rollsFrom)}, so the next facility can no longer change.`,
  Facilities_NextClosesTooSoon: (_, closesAt, rollsFrom) =>
    `The next facility takes deposits until ${at(closesAt)}, but the notice lasts until ${at(rollsFrom)}. Open pools that start later.`,
  Facilities_NotRolling: (_, rollsFrom) =>
    rollsFrom === '0' ? 'The curator has not named the next facility yet.' : from(rollsFrom),
  Facilities_NoOrder: (_, account) => take(`Account ${account} has no standing order.`, 'giveStandingOrder'),
  Facilities_NotOwner: account =>
    `Only ${account} itself can collect while its standing order can roll, or name another receiver.`,
  Limits_NotManager: (_, caller) => `Only the seller of this pool can open its group, and ${caller} is not its seller.`,
  Limits_SalesEnded: (_, until) => `Members could join this group until ${at(until)}. An unpaid seat pays the seller.`,
  Limits_NotHeld: () => 'The seller has not bought the whole shared limit for this group. Join once it has.',
  Limits_NotHolder: (holder, caller) =>
    `Only ${holder}, who holds this seat, can name another receiver, and ${caller} is not that account.`,
  Pools_NoDeposits: (_, startsAt) => see(say('Pools_NoDeposits', { startsAt: time(startsAt) }), 'pools', 'the pools'),
  Pools_TooMuchSenior: (seniorAssets, max) => ({
    reason: say('Pools_TooMuchSenior'),
    amounts: say('Pools_TooMuchSenior.amounts', { seniorAssets, max }),
    remedies: [{ name: 'layer', value: 'junior', when: 'you choose junior' }],
  }),
  Pools_NotListed: (_, listedAt) =>
    take(
      `Operators' bonds do not compensate this cover: the seats ${Number(listedAt) === 0 ? 'have not listed its pool' : `listed its pool only on ${at(listedAt)}`}. The listing must come before the window of the false evidence ends.`,
      'listPool',
    ),
  Pools_NotOnSale: (_, from, until) => ({ reason: say('Pools_NotOnSale', { from: time(from), until: time(until) }) }),
  Pools_SoldOut: (_, coverAssets, max) => ({
    reason: say('Pools_SoldOut'),
    amounts: say('Pools_SoldOut.amounts', { coverAssets, max }),
  }),
  Pools_OtherBonds: bonds =>
    `Contract ${bonds} does not hold the bonds of this chain's operators, or holds them in another token than the pool's. Leave out maxBondPercent.`,
  Pools_NotAccepted: (_, manager) => ({
    ...take(`This pool sells nothing until its seller, ${manager}, has consented.`, 'acceptPool'),
    translated: say('Pools_NotAccepted'),
  }),
  Pools_NotManager: () => ({ reason: say('Pools_NotManager') }),
  Pools_NotSponsor: (_, caller) =>
    `Account ${caller} is not the sponsor of this offer. Others can only send the budget back to the sponsor, once the sale is over.`,
  Pools_NotSeller: (_, caller) => ({
    reason: `This offer is subsidised, so only the seller whom its sponsor names can buy it, and ${caller} is not that seller. Ask the seller to buy for you.`,
    translated: say('Pools_NotManager'),
  }),
  Pools_BudgetSpent: (_, assets, budgetAssets) => ({
    reason: say('Pools_BudgetSpent'),
    amounts: say('Pools_BudgetSpent.amounts', { assets, budgetAssets }),
  }),
  Pools_BpsOutOfRange: bps =>
    `A rate of ${bps} basis points is not possible. Premium shares total at most 10,000, and a subsidy needs a sponsor and 1 to 10,000.`,
  Pools_LengthMismatch: (expected, given) => `The call needs ${expected} entries in each list, and one has ${given}.`,
  Pools_NotTransferable: (_, endsAt) =>
    `Deposits of this pool could change hands until ${at(endsAt)}. They are being paid out now: collect yours instead.`,
  Products_Delisted: (formulaId, feedId) =>
    `The registry has delisted the template of this cover (formula ${formulaId}, feed ${feedId}), so it cannot be offered or sold. Covers that are sold still pay.`,
  Products_NoCommittee: () => ({ reason: say('Products_NoCommittee') }),
  Products_BadWindows: () =>
    'Windows need a step above 0, and a product that pays on any reading. Correct or remove them.',
  Products_WrongPeriod: (_, from, to) =>
    `The period from ${at(from)} to ${at(to)} does not fit the product. It needs room for one window, and that of a basket runs from its first part to its last.`,
  Products_TooManyWindows: (windows, max) =>
    `This offer has ${windows} windows or more, and ${max} are allowed. Choose a shorter period, or a longer step.`,
  Products_PartCount: (parts, max) => `A basket has 1 to ${max} parts, and this one has ${parts}.`,
  Products_NoCheckpoint: () => 'A step of reading the evidence is missing, or a proof has outdated it. Settle again.',
  Products_Undecided: () => 'A pack is still open, or its replacement is awaited. Try again when it is decided.',
  Products_ZeroLimit: () => 'A basket and each of its parts need a limit above 0.',
  Products_ReportTooShort: (seconds, min) =>
    `The product or its fallback leaves ${days(seconds)} days for evidence, and needs at least ${days(min)}.`,
  Products_WrongReading: (_, aepId) =>
    `Evidence pack ${aepId} does not count for this cover: it is not final, can still be revised, was proved false, or measures another feed or window.`,
  Products_OtherBonds: bonds =>
    `Contract ${bonds} cannot announce committees, or has no book for these products. Check its address and its role.`,
  Products_TooEarly: () =>
    'The evidence of this cover is not final, or there is none yet and still time for it. Try again later.',
  Pools_NotUnderwriter: account => `Account ${account} is not an underwriter of this pool.`,
  Seasons_DeadlineTooLate: (deadline, latest) =>
    `The reporting deadline is ${at(deadline)}, and the pool takes covers with deadlines until ${at(latest)}. Change reportingDeadline of each part.`,
  Seasons_FirstPoolHasRoom: pool => `Pool ${pool} has the capital for this cover. Ask for a quote of that pool.`,
  Seasons_NotStarted: (season, startsAt) =>
    `Season ${season} of this pool starts on ${at(startsAt)}. Covers can be bought from then on.`,
  Seasons_OutsideSeason: (season, _, endsAt) =>
    `The last window of this cover must end within season ${season} of the pool, by ${at(endsAt)}.`,
  Seasons_TooEarly: (season, paysOutAt) => `Season ${season} can be paid out from ${at(paysOutAt)}.`,
  Seasons_TooLittleCapital: () =>
    see('The season of this pool started with too little capital, so it backs no covers.', 'pool', 'what it needs'),
  Pools_Insolvent: (needed, capacity) =>
    `The pool needs ${needed} base units and has ${capacity} available. Try again once it has more capital.`,
}

/** Returns the words of an error, or null if it has none. @param args as text, in the order of the error */
export function findRevert(name: string, args: readonly string[]): Revert | null {
  const words = refusalWords[name]?.(...args)
  const own: Revert | undefined = typeof words === 'string' ? { reason: words } : words
  const race = findRaceText(name)
  if (!race) return own ?? null
  return { reason: race, translated: race, ...own, remedies: [...(own?.remedies ?? []), LOOK_AGAIN] }
}

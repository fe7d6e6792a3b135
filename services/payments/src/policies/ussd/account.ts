/** What a phone reads of its policies. They go by their numbers, never by a name or an ID. */

import type { Voice } from '../../formats/sms/phrases.ts'
import { openOtherBooks } from '../../people/other-books/open.ts'
import { applicationsOf } from '../applications.ts'
import { standingText } from '../farmer/sentence.ts'
import { applicationStanding, type Fact, isCurrent, payoutFact, readStanding, refundFacts } from '../farmer/standing.ts'
import { getPolicy, type Policy, policiesOf } from '../policies.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { policySales } from '../premiums/sales.ts'
import { type BookStatement, readStatement } from '../statement/from-book.ts'
import { phaseSentences, sumSentence } from '../statement/words.ts'
import { choose, type Dialogue } from './screens.ts'

type AccountDeps = Pick<SellerDeps, 'store' | 'buyers' | 'config' | 'clock'>

/** Newest first. They follow the person: whoever gets her old number sees none of them. */
export const findOwnPolicies = ({ store, buyers }: AccountDeps, phone: string): Policy[] =>
  buyers
    .peopleAt(phone)
    .flatMap(person => policiesOf(store, person))
    .filter(({ reason }) => reason !== 'replaced')
    .sort((a, b) => b.createdMs - a.createdMs)

/** The same in the books of all generations. */
export const findAllPolicies = (deps: AccountDeps, phone: string): Policy[] =>
  [deps, ...openOtherBooks(deps.buyers)]
    .flatMap(({ store, buyers }) => findOwnPolicies({ ...deps, store, buyers }, phone))
    .sort((a, b) => b.createdMs - a.createdMs)

/** With the book that has this policy. */
function inBookOf(deps: AccountDeps, { number, recipientId }: Policy): AccountDeps {
  const other = openOtherBooks(deps.buyers).find(({ store }) => getPolicy(store, number)?.recipientId === recipientId)
  return other ? { ...deps, store: other.store, buyers: other.buyers } : deps
}

function readOwnStatement(deps: AccountDeps, policy: Policy): BookStatement {
  const { store, buyers, clock } = inBookOf(deps, policy)
  return readStatement({ store, vault: buyers }, policy, clock.nowMs())
}

/** Asks only if there are several. */
export async function* choosePolicy(voice: Voice, policies: readonly Policy[]): Dialogue<Policy | undefined> {
  if (policies.length < 2) return policies[0]
  const choices = policies.map(one => [`${one.number} ${one.name}`, one] as const)
  return yield* choose(voice, voice.say('choose'), choices)
}

export function showStanding({ store, buyers, config, clock }: AccountDeps, voice: Voice, policy: Policy): string {
  const standing = readStanding({ store, vault: buyers }, policy, clock.nowMs())
  return `${standingText(voice, standing, config.sms.ask)} ${voice.say('policy', { policy: policy.number })}.`
}

export async function* showCover(deps: AccountDeps, voice: Voice, phone: string): Dialogue<string> {
  const { store, config } = deps
  const policies = findAllPolicies(deps, phone)
  const isInsured = (some: readonly Policy[]) => some.some(one => isCurrent(inBookOf(deps, one).store, one))
  // A row with a wrong number leaves its member insured.
  const refused =
    !isInsured(policies) &&
    applicationsOf(store, { phone }).findLast(
      ({ person, reason }) => reason === 'other-person' || !isInsured(policiesOf(store, person)),
    )
  const policy = yield* choosePolicy(voice, policies)
  const statement = policy?.status === 'insured' && readOwnStatement(deps, policy).statement
  const lines = [
    refused && standingText(voice, applicationStanding(refused), config.sms.ask),
    policy && showStanding(inBookOf(deps, policy), voice, policy),
    statement && statement.dueAmount > 0n && sumSentence(voice, statement),
    statement && phaseSentences(voice, statement).join(' '),
  ]
  return lines.filter(Boolean).join('\n') || voice.say('noCover')
}

export function showPayments(deps: AccountDeps, voice: Voice, policy: Policy | undefined): string {
  if (!policy) return voice.say('noPayments')
  const { store, config } = inBookOf(deps, policy)
  const { name, currency } = policy
  const say = (fact: Fact) => standingText(voice, { name, currency, facts: [fact] }, config.sms.ask)
  const { statement, payouts: orders } = readOwnStatement(deps, policy)
  const payouts = orders
    .filter(({ isReplaced }) => !isReplaced)
    .map(payoutFact)
    .reverse()
  if (statement?.restAmount) payouts.push({ kind: 'rest', amount: statement.restAmount })
  const premiums = policySales(store, policy.number)
    .filter(({ paidAmount }) => paidAmount > 0n)
    .map(sale =>
      [
        voice.say('premium', { name, money: voice.money(sale.paidAmount, currency) }),
        ...refundFacts(sale).map(say),
      ].join(' '),
    )
  return [...payouts.map(say), ...premiums.reverse()].join('\n') || voice.say('noPayments')
}

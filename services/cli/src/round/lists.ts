/** The reviewer's commands for lists: decisions on many applications, and the removal of many donors. */

import { amountText } from '@nexus/actions/asset'
import { planChecked } from '@nexus/actions/check-again'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import type { RowProblem } from '@nexus/funding/review/batches'
import { type PlannedDecision, planDecisions, planPublications } from '@nexus/funding/review/decisions'
import { readDecisions, readRemovals } from '@nexus/funding/review/lists'
import { countSteps, type DonorSteps, planRemoval } from '@nexus/funding/review/removal'
import { inputError } from '@nexus/kit/errors'
import { type Message, messageText } from '@nexus/kit/message'
import type { ListOptions } from '@nexus/kit/tables/list'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, zeroAddress } from 'viem'
import { optional, optionalList, required } from '../shared/fields.ts'
import { readBytes } from '../shared/files.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { type ListInput, peopleListChoices, peopleListOptions } from '../shared/people-list.ts'
import { publishOption } from '../shared/reason.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { isKeyless } from '../shared/unsigned.ts'
import type { Deps, Plan, SentCall } from '../shared/write.ts'
import { tokensAt } from './chain.ts'
import { BY_REVIEWER, EXAMPLE_ROUND, roundArgument } from './fields.ts'

async function readList<T>(file: string, read: (bytes: Uint8Array, options: ListOptions) => T, options: ListInput) {
  const bytes = await readBytes(file)
  try {
    return read(bytes, peopleListChoices(options))
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}

/** A dry run without a key plans for the account that may send. */
const senderOf = ({ account }: Deps) => ({
  account: account.address === zeroAddress ? undefined : account.address,
  isOneBatch: isKeyless(account),
})

const problemText = ({ line, account, reason }: RowProblem) =>
  `${line > 0 ? `line ${line}, ` : ''}${account}: ${messageText(reason)}`

interface ListOutcome {
  calls: Plan['calls']
  problems: readonly RowProblem[]
  warnings: readonly Message[]
  deferredCount: number
}

/** Rows that cannot be done stop no others. They are shown before the rest is sent, and fail the command afterwards. */
function listPlan(title: string, facts: readonly Row[], effects: object, outcome: ListOutcome): Plan {
  const { calls, deferredCount } = outcome
  const problems = outcome.problems.map(one => ({ ...one, reason: messageText(one.reason) }))
  const warnings = outcome.warnings.map(messageText)
  if (deferredCount > 0)
    warnings.push(`One batch has no room for ${deferredCount} more rows. Once it is executed, send the list again.`)
  const failure = (done: string) =>
    inputError(
      'rows-not-done',
      [`${done}, but these rows cannot be done:`, ...outcome.problems.map(problemText)].join('\n'),
      {
        problems,
      },
    )
  if (calls.length === 0 && problems.length > 0) throw failure('nothing else is due now')
  return {
    calls,
    effects: { ...effects, problems, warnings, deferredCount },
    text: rows(title, [
      ...facts,
      ...listed('NOT DONE', outcome.problems.map(problemText)),
      ...listed('WARNING', warnings),
      ['calls', calls.length > 0 ? `${calls.length}` : 'none: nothing is due now'],
    ]),
    async verify() {
      if (problems.length > 0) throw failure('the other rows were sent')
    },
  }
}

const decisionText = ({ applicant, name, reason, hasNamesake }: PlannedDecision) =>
  `${applicant}${name ? ` "${name}"` : ''}${hasNamesake ? ' (ANOTHER APPLICATION HAS THIS NAME)' : ''}: ${reason}`

export const review = transaction({
  description: `Accept and reject many applications by one list. Running it again skips what is done. ${BY_REVIEWER}`,
  example: `${EXAMPLE_ROUND} --list applications.csv`,
  args: { round: roundArgument },
  options: {
    list: required(
      'file',
      'Table as CSV or .xlsx, with the columns "applicant", "decision" (accept or reject) and "reason". `nexus round report --applications` writes one',
    ),
    reason: optional('text', 'Reason for the rows that have none'),
    ...publishOption,
    ...peopleListOptions,
  },
  sender: 'anyone',
  async plan({ round, list, reason, publishReason, ...choices }, deps) {
    const read = (bytes: Uint8Array, options: ListOptions) => readDecisions(bytes, { ...options, reason })
    const decisions = await readList(list, read, choices)
    const plan = await planDecisions(deps.network, { round, decisions, ...senderOf(deps) })
    const published = publishReason ? await planPublications(deps.network, plan) : { calls: [], warnings: [] }
    const { planned, done, undecidedCount } = plan
    const accepted = planned.filter(one => one.isAccepted)
    const rejected = planned.filter(one => !one.isAccepted)
    return listPlan(
      `Accept ${accepted.length} and reject ${rejected.length} applications`,
      [
        ['round', round],
        ...listed('accept', accepted.map(decisionText)),
        ...listed('reject', rejected.map(decisionText)),
        ['done before', `${done.length}`],
        ['still waiting', `${undecidedCount}`],
      ],
      { round, decisions: planned, doneCount: done.length, undecidedCount },
      { ...plan, calls: [...plan.calls, ...published.calls], warnings: published.warnings },
    )
  },
})

function stepsText(tokens: RoundTokens, { account, revoke, strike, refunds, refundableFrom }: DonorSteps): string {
  const steps = [
    ...(revoke.length > 0 ? ['revoke'] : []),
    ...(strike ? ['strike'] : []),
    ...refunds.map(
      one => `refund ${amountText(one.assets, getToken(tokens, one.token))} from project ${one.projectId}`,
    ),
  ]
  return `${account}: ${steps.join(', ') || (refundableFrom ? 'its refunds are not due yet' : 'nothing to do')}`
}

/** A token can refuse a transfer, as to a blocked account. The donation then no longer counts, and the round owes the money. */
const listOwed = (tokens: RoundTokens, sent: readonly SentCall[]): string[] =>
  sent
    .flatMap(({ events }) => events.filter(({ event }) => event === 'PaymentOwed'))
    .map(({ args }) => {
      const { token, to, assets } = args as { token: Address; to: Address; assets: bigint } // as the event has them
      const index = tokens.tokens.findIndex(one => getAddress(one.address) === token)
      return `WARNING: the token refused to send ${amountText(assets, getToken(tokens, index))} to ${to}. That donation no longer counts, and the round keeps the money until this collects it: nexus round owed ${tokens.address} ${to} --token ${index}`
    })

export const remove = transaction({
  description:
    'Remove false donors: revoke their attestations and strike them. Run it again after half the review, to refund their donations. Only the attester can revoke; anyone can take the other steps.',
  example: `${EXAMPLE_ROUND} --list groups.csv`,
  args: { round: roundArgument, accounts: optionalList('accounts', 'Addresses of the donors', parseAddress) },
  options: {
    list: optional(
      'file',
      'Table instead, as CSV or .xlsx, with the columns "account" and "remove" (yes or no). `nexus round report --groups` writes one',
    ),
    ...peopleListOptions,
  },
  sender: 'anyone',
  async plan({ round, accounts = [], list, ...choices }, deps) {
    if ((list === undefined) === (accounts.length === 0))
      throw inputError('usage', 'give either the accounts of the donors, or a table of them with --list FILE')
    const named = [...new Set(accounts.map(account => getAddress(account)))].map(account => ({ line: 0, account }))
    const donors = list === undefined ? named : await readList(list, readRemovals, choices)
    const tokens = await tokensAt(deps.network, round)
    const plan = await planChecked(() => planRemoval(deps.network, { round, donors, ...senderOf(deps) }))
    const { next } = plan
    const failed = new Set(plan.problems.map(({ account }) => account))
    const shown = plan.donors.filter(one => !failed.has(one.account) || countSteps(one) > 0)
    const when = next && `from about ${formatUtcSeconds(next.from)} until ${formatUtcSeconds(next.until)}`
    const facts: Row[] = [
      ['round', round],
      ...listed(
        'donors',
        shown.map(one => stepsText(tokens, one)),
      ),
      ...listed('refunds', when ? [when] : []),
    ]
    return {
      ...listPlan(
        `Remove ${shown.length} ${shown.length === 1 ? 'donor' : 'donors'}`,
        facts,
        { round, donors: shown, next },
        plan,
      ),
      after: async sent => listOwed(tokens, sent).join('\n'),
      nextStep: when
        ? `Run this command again ${when}, to refund their donations.${tokens.terms.posting ? '' : ' Until then, they count in the match.'}`
        : undefined,
    }
  },
})

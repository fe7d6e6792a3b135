import { amountText } from '@nexus/actions/asset'
import { MAX_POSTED_PROJECTS } from '@nexus/actions/posting'
import type { Posting } from '@nexus/chain/teller-results'
import { bar, percent } from '@nexus/funding/bars'
import { phaseEndsAt } from '@nexus/funding/chain/describe'
import { dossierOf } from '@nexus/funding/chain/dossier'
import type { DoubtedDonors } from '@nexus/funding/chain/doubted-donors'
import { type Difference, type Forecast, isPostRight } from '@nexus/funding/chain/forecast'
import { getRemovalState } from '@nexus/funding/chain/removed'
import type { RemovedDonor, RoundOnChain } from '@nexus/funding/chain/round'
import { isPosted, type RoundTerms } from '@nexus/funding/chain/terms'
import { getToken, type RoundTokens } from '@nexus/funding/chain/tokens'
import { comparePost } from '@nexus/funding/cocm/check'
import type { TellerPost } from '@nexus/funding/cocm/post'
import { largest } from '@nexus/funding/share'
import { printable } from '@nexus/kit/printable'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { table } from '../fund/text.ts'
import { listed, type Row, rows } from '../shared/output.ts'

export type RoundView = RoundTokens & { round: RoundOnChain }

const BAR = 32
const MAX_ROWS = 40
const PUSHED = 'anyone can calculate the match with `nexus round push`'
const POSTED = 'anyone can post the result with `nexus fund post`, and apply the final one with `nexus round adopt`'
export const LAPSED = 'no result became final in time, so every match is 0'
export const WRONG_RESULT =
  'the round has adopted a result that its donations do not give, and pays other matches than these'

/** The phase of a round, what is possible in it, and until when, in unix seconds. */
export const phaseOf = (round: RoundOnChain): { phase: string; what: string; until: number | null } => ({
  phase: round.phase,
  what: phaseText(round),
  until: phaseEndsAt(round),
})

/** What the phase `matching` of a COCM round waits for. */
const POST_STEPS = {
  awaited: 'the teller can post the match with `nexus round post`',
  pending: 'anyone can check the post with `nexus round check`, and the guard can void it',
  final: 'anyone can apply the final post with `nexus round push`',
  failed: 'no post stands, so anyone can end the round with `nexus round push`',
}

export function postText({ status, deadline, standing, voidedRoot }: TellerPost): string {
  if (standing)
    return `the post ${standing.root} ${status === 'final' ? 'is final since' : 'becomes final at'} ${formatUtcSeconds(standing.finalAt)}`
  const state = voidedRoot ? 'the guard has voided the last post' : 'nothing is posted'
  return `${state}, and the teller's time ${status === 'failed' ? 'ended' : 'ends'} at ${formatUtcSeconds(deadline)}`
}

function phaseText({ phase, terms, timestamp, hasLapsed, cocm }: RoundOnChain): string {
  if (hasLapsed) return `${LAPSED}. Projects get only their donations, and the pool goes back to its funders`
  switch (phase) {
    case 'application':
      return timestamp < terms.applyUntil ? 'projects can apply' : 'the reviewer accepts or rejects applications'
    case 'contribution':
      return 'people can donate'
    case 'review':
      return 'the reviewer can disqualify projects'
    case 'matching':
      if (cocm) return POST_STEPS[cocm.post.status]
      return isPosted(terms.variant) ? POSTED : PUSHED
    case 'payout':
      return timestamp < terms.payoutUntil
        ? 'projects are paid by milestone'
        : 'projects can collect all that is left of their match'
    default:
      return 'all money can be refunded'
  }
}

export const postingRows = ({ teller, guard, postSeconds, windowSeconds }: Posting): Row[] => [
  ['teller', `${teller} posts the match within ${durationText(postSeconds)} after the review`],
  ['guard', `${guard} can void each post for ${durationText(windowSeconds)}`],
  ['project limit', `${MAX_POSTED_PROJECTS}, because one transaction posts all matches`],
]

function variantText({ variant, postedParameter }: RoundTerms): string {
  if (variant !== 'cocm') return variant + (postedParameter > 0n ? `, parameter ${postedParameter}` : '')
  const bps = Number(postedParameter)
  return bps < 10_000 ? `cocm for ${bps / 100} %, and linear for ${(10_000 - bps) / 100} %` : variant
}

/** Names the revoked and struck donors that a plain match counts, and what they draw. Empty if there are none. */
export function doubtedLines(view: Pick<RoundTokens, 'tokens'>, { donors, draws }: DoubtedDonors): string[] {
  if (donors.length === 0) return []
  const text = (assets: bigint) => amountText(assets, getToken(view, 0))
  const reasons = { struck: 'was struck', revoked: 'is revoked', unknown: 'could not be checked with the gate' }
  return [
    `WARNING: revoked or struck donors still count in this match, because their donations were not refunded: ${donors.length}`,
    ...donors
      .slice(0, MAX_ROWS)
      .map(
        ({ account, reason, projectIds }) =>
          `  ${account} ${reasons[reason]}, and gives to project ${projectIds.join(', ')}`,
      ),
    ...(donors.length > MAX_ROWS ? [`  … and ${donors.length - MAX_ROWS} more; use --json to see all`] : []),
    ...draws.map(
      ({ projectId, drawnAssets, withoutAssets }) =>
        `  They draw ${text(drawnAssets)} for project ${projectId}, which would get ${text(withoutAssets)} without them`,
    ),
  ]
}

export const termsRows = ({ terms, tokens }: RoundTokens): Row[] => [
  ['variant', variantText(terms)],
  ...(terms.posting ? postingRows(terms.posting) : []),
  ['cap', terms.capBps === 10_000 ? 'none' : `${terms.capBps / 100} % of the pool per project`],
  ['token', `${tokens[0]?.symbol ?? 'units'} ${terms.asset}`],
  ...terms.others.map(
    ({ token, unitsWad }, n): Row => [
      n === 0 ? 'other tokens' : '',
      `${tokens[n + 1]?.symbol ?? 'units'} ${token}, 1 base unit counts as ${unitsWad} / 10^18 of the main token`,
    ],
  ),
  ['applications', `until ${formatUtcSeconds(terms.applyUntil)}`],
  ['donations', `${formatUtcSeconds(terms.contributeFrom)} to ${formatUtcSeconds(terms.contributeUntil)}`],
  ['review', `until ${formatUtcSeconds(terms.reviewUntil)}`],
  [
    'milestones',
    `${terms.milestoneBps.map(bps => `${bps / 100} %`).join(', ')}; all paid by ${formatUtcSeconds(terms.payoutUntil)}`,
  ],
  ['forfeits', `go to the ${terms.forfeits ?? 'commons'}`],
  ['reviewer', terms.reviewer],
  ['identity check', terms.gate],
  ['details', terms.metadataURI],
]

/** Who gets what is left over. */
function leftoverNote(view: RoundView): string {
  const { status, leftoverAssets, unmatchedAssets } = view.round
  if (unmatchedAssets === null) return ', for the commons'
  if (status !== 'matched') return ', for the funders of the pool'
  const forfeited = leftoverAssets - unmatchedAssets
  if (leftoverAssets === 0n) return view.round.hasLapsed ? ', the pool was returned to its funders' : ''
  return forfeited === 0n
    ? ', for the funders of the pool'
    : `, of which ${amountText(forfeited, getToken(view, 0))} was forfeited and goes to the commons`
}

function removalText(round: RoundOnChain, donor: RemovedDonor): string {
  const { address, terms, timestamp } = round
  const state = getRemovalState(round, donor)
  const { account, projectIds } = donor
  const from = donor.refundableFrom ?? timestamp
  const donations = `its donations to ${projectIds.length === 1 ? 'project' : 'projects'} ${projectIds.join(', ')}`
  if (state === 'left-out')
    return `${account}: ${donations} draw no match${timestamp < terms.reviewUntil ? ', unless it registers again before the review ends' : ''}`
  if (state === 'late')
    return `${account}: ${donations} count in the match, because no refund is possible after the review`
  const when = `${from > timestamp ? `from ${formatUtcSeconds(from)} ` : ''}until ${formatUtcSeconds(terms.reviewUntil)}`
  return `${account}: removal pending, ${donations} count until they are refunded. Unless it registers again, a keeper or anyone can do that ${when}: nexus round refund ${address} ${projectIds[0]} ${account}`
}

function nameText(project: Parameters<typeof dossierOf>[0]): string {
  const { name } = dossierOf(project)
  return name ? ` "${name}"` : ''
}

function checkText(round: RoundOnChain, said: Forecast, differences: readonly Difference[]): string {
  if (differences.length > 0)
    return `Check FAILED: totals in the contract differ from its events: ${differences.map(differenceText).join('; ')}`
  if (isPostRight(round, said) === false) return `Check FAILED: ${WRONG_RESULT}.`
  const pending = round.status === 'open' ? round.cocm?.post.standing : undefined
  if (pending && comparePost(said.matched, pending.amounts).length > 0)
    return `Check FAILED: the teller has posted other matches than these: see nexus round check ${round.address}`
  return 'Check passed: the totals in the contract match its events.'
}

/** A round for people: where it stands, and the match as bars, as large as they would be now. */
export function roundText(
  view: RoundView,
  said: Forecast,
  differences: readonly Difference[],
  plainTransfers: readonly Row[] = [],
): string {
  const { round, tokens } = view
  const asset = getToken(view, 0)
  const text = (assets: bigint) => amountText(assets, asset)
  const { phase, what, until } = phaseOf(round)
  const isStanding = round.status === 'matched'
  const longest = largest(said.matched)
  const shown = [...round.projects]
    .sort((a, b) => Number((said.matched[b.projectId] ?? 0n) > (said.matched[a.projectId] ?? 0n)) * 2 - 1)
    .slice(0, MAX_ROWS)
  const people = new Set(round.given.map(one => one.contributor)).size
  return [
    rows(`Round ${round.address}`, [
      [
        'phase',
        `${round.hasLapsed ? 'lapsed' : phase}: ${what}${until === null ? '' : ` until ${formatUtcSeconds(until)}`}`,
      ],
      ['matching pool', text(round.poolAssets)],
      ...plainTransfers,
      ...listed('post', round.cocm && round.phase === 'matching' ? [postText(round.cocm.post)] : []),
      ...listed(
        'left out',
        round.cocm?.leftOut.length ? [`${round.cocm.leftOut.length} struck or revoked donors`] : [],
      ),
      [
        'donated',
        `${people === 1 ? '1 person' : `${people} people`}, ${text(round.given.reduce((sum, one) => sum + one.units, 0n))}`,
      ],
      ...round.removed.slice(0, MAX_ROWS).map((donor, n): Row => [n === 0 ? 'removed' : '', removalText(round, donor)]),
      ...(round.removed.length > MAX_ROWS
        ? [['', `… and ${round.removed.length - MAX_ROWS} more; use --json to see all`] as const]
        : []),
      [
        isStanding ? 'left over' : 'left over (estimate)',
        text(isStanding ? round.leftoverAssets : said.leftoverAssets) + leftoverNote(view),
      ],
      ...termsRows({ address: round.address, terms: round.terms, tokens }),
      ...round.applications.map(
        (one, n): Row => [
          n === 0 ? 'applicants' : '',
          `${one.applicant}${nameText(one)}, document hash ${one.dossierHash}`,
        ],
      ),
    ]),
    '',
    ...(shown.length === 0
      ? ['no projects']
      : table([
          ['project', 'donations', 'people', 'match', 'of pool', ''],
          ...shown.map(project => {
            const { projectId, recipient, status, contributed, contributors, heldUntil, newRecipient } = project
            const matched = said.matched[projectId] ?? 0n
            const notes = [
              ...(status === 'disqualified' ? [project.hasLeft ? 'left the round' : 'disqualified'] : []),
              ...(newRecipient
                ? [`${newRecipient.account} can become the recipient from ${formatUtcSeconds(newRecipient.from)}`]
                : []),
              ...(heldUntil > round.timestamp ? [`payouts suspended until ${formatUtcSeconds(heldUntil)}`] : []),
            ]
            return [
              `${projectId} ${recipient}${nameText(project)}`,
              text(contributed),
              `${contributors}`,
              text(matched),
              percent(matched, round.poolAssets),
              notes.length > 0 ? notes.join(', ') : bar(matched, longest, BAR),
            ]
          }),
        ])),
    ...(round.projects.length > shown.length
      ? [`… and ${round.projects.length - shown.length} more; use --json to see all`]
      : []),
    '',
    checkText(round, said, differences),
  ]
    .map(line => line.split('\n').map(printable).join('\n'))
    .join('\n')
}

const differenceText = ({ projectId, what, computed, onChain }: Difference): string =>
  `${what} of project ${projectId} is ${onChain}, expected ${computed}`

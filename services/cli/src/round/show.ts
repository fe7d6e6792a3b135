import { amountText } from '@nexus/actions/asset'
import type { RoundDescription } from '@nexus/funding/chain/describe'
import { dossierOf } from '@nexus/funding/chain/dossier'
import { unitsOf } from '@nexus/funding/chain/ledger'
import { readPlainTransfers } from '@nexus/funding/chain/plain-transfers'
import { getToken } from '@nexus/funding/chain/tokens'
import { comparePost } from '@nexus/funding/cocm/check'
import { verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { getDonor } from '@nexus/lib/actions/get-donor'
import { getRound } from '@nexus/lib/actions/get-round'
import { getRounds } from '@nexus/lib/actions/get-rounds'
import { required } from '../shared/fields.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { readingRound, roundAt, tokensAt } from './chain.ts'
import { EXAMPLE_ACCOUNT, EXAMPLE_ROUND, roundArgument } from './fields.ts'
import { plainTransferRows } from './plain-transfers.ts'
import { LAPSED, phaseOf, roundText, WRONG_RESULT } from './text.ts'

const timeOrNull = (seconds: number | null) => (seconds === null ? null : formatUtcSeconds(seconds))

export const list = query({
  description: 'List all rounds and the phase each is in',
  example: '',
  read: async (_, { client, manifest }) =>
    (await getRounds(client, { manifest })).rounds.map(round => ({
      round: round.address,
      variant: round.variant,
      phase: round.phase,
      until: timeOrNull(round.phaseEndsAt),
      hasLapsed: round.hasLapsed,
      projects: round.projectCount,
      poolAssets: round.poolAssets,
      asset: round.asset,
      metadataURI: round.untrusted.metadataURI,
    })),
  json: rounds => ({ rounds }),
  text: rounds =>
    rounds.length === 0
      ? 'no rounds'
      : rows(
          'Rounds',
          rounds.map(({ round, variant, phase, until, projects, hasLapsed }) => [
            round,
            `${variant}, ${hasLapsed ? `lapsed (${LAPSED})` : phase}${until ? ` until ${until}` : ''}, ${projects} projects`,
          ]),
        ),
})

export const show = query({
  description:
    'Show a round: its phase, terms and projects, and the match each project would get now. Exit status 3 if the contract has other totals than its events add up to.',
  example: `${EXAMPLE_ROUND}`,
  args: { round: roundArgument },
  read: ({ round }, network) =>
    readingRound(async () => {
      const described = await getRound(network.client, { manifest: network.manifest, round })
      return { ...described, plainTransfers: await readPlainTransfers(network, described.state) }
    }),
  json: round => ({ ...roundDocument(round), plainTransfers: round.plainTransfers }),
  text({ address, tokens, state, forecast, differences, plainTransfers }) {
    const view = { address, tokens, terms: state.terms, round: state }
    return roundText(view, forecast, differences, plainTransferRows(view, plainTransfers))
  },
  verify: requireRightTotals,
})

export function requireRightTotals({ differences, isPostRight, state, forecast }: RoundDescription): void {
  if (differences.length > 0)
    throw verificationError('differs', 'totals in the contract differ from what its events add up to', { differences })
  if (isPostRight === false) throw verificationError('differs', WRONG_RESULT)
  const pending = state.status === 'open' ? state.cocm?.post.standing : undefined
  if (pending && comparePost(forecast.matched, pending.amounts).length > 0)
    throw verificationError('differs', `the teller has posted another match: see nexus round check ${state.address}`)
}

function roundDocument(round: RoundDescription) {
  const { state, forecast } = round
  const { terms } = state
  const times = ['applyUntil', 'contributeFrom', 'contributeUntil', 'reviewUntil', 'payoutUntil'] as const
  return {
    round: round.address,
    phase: round.phase,
    what: phaseOf(state).what,
    until: timeOrNull(round.phaseEndsAt),
    status: state.status,
    terms: { ...terms, ...Object.fromEntries(times.map(name => [name, formatUtcSeconds(terms[name])])) },
    hasLapsed: round.hasLapsed,
    isPostRight: round.isPostRight,
    poolAssets: round.poolAssets,
    leftoverAssets: round.leftoverAssets,
    unmatchedAssets: state.unmatchedAssets,
    applications: state.applications,
    projects: state.projects.map(project => ({
      ...project,
      ...dossierOf(project),
      heldUntil: project.heldUntil === 0 ? null : formatUtcSeconds(project.heldUntil),
      matchedAssets: forecast.matched[project.projectId] ?? 0n,
    })),
    given: state.given.map(({ projectId, contributor, units }) => ({ projectId, contributor, units })),
    removed: state.removed,
    ...state.cocm,
    differences: round.differences,
  }
}

export const person = query({
  description: 'Show whether an account is registered in a round, what it donates, and the nonce of its next ballot',
  example: `${EXAMPLE_ROUND} ${EXAMPLE_ACCOUNT}`,
  args: { round: roundArgument, account: required('account', 'Address of the account', parseAddress) },
  async read({ round, account }, network) {
    const known = await tokensAt(network, round)
    const { donations, ...donor } = await getDonor(network.client, { manifest: network.manifest, round, account })
    const gifts = [...Map.groupBy(donations, ({ projectId }) => projectId)].map(([projectId, all]) => ({
      projectId,
      units: all.reduce((sum, { token, assets }) => sum + unitsOf(token, assets, known.terms.others), 0n),
      text: all.map(({ token, assets }) => amountText(assets, getToken(known, token))).join(' and '),
    }))
    const isLeftOut = known.terms.posting && (await roundAt(network, round)).round.cocm?.leftOut.includes(account)
    return { donor, gifts, isLeftOut, reviewUntil: known.terms.reviewUntil }
  },
  json: ({ donor, gifts, isLeftOut }) => ({
    ...donor,
    isLeftOut,
    gifts: gifts.map(({ projectId, units }) => ({ projectId, units })),
  }),
  text({ donor, gifts, isLeftOut, reviewUntil }) {
    const lines: Row[] = [['registered', donor.isRegistered ? `yes, with attestation ${donor.attestation}` : 'no']]
    if (donor.isRevoked)
      lines.push(['revoked', 'the attestation was revoked: anyone can remove this account with `nexus round strike`'])
    if (isLeftOut)
      lines.push(['left out', 'its donations draw no match, unless it registers again before the review ends'])
    else if (donor.refundableFrom !== null)
      lines.push([
        'removed',
        donor.refundableFrom < reviewUntil
          ? `its donations can be refunded from ${formatUtcSeconds(donor.refundableFrom)} until the review ends, unless it registers again`
          : 'too late for a refund before the review ends, so its donations count in the match',
      ])
    lines.push(['next nonce', `${donor.nonce}`])
    for (const { projectId, text } of gifts) lines.push([`project ${projectId}`, text])
    return rows(donor.account, lines)
  },
})

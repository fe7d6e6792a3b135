import { amountText } from '@nexus/actions/asset'
import { cancelCall, settleCall } from '@nexus/cover/legacy/cover/calls'
import { type CoverView, coversOf } from '@nexus/cover/legacy/cover/read'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Row, rows } from '../../shared/output.ts'
import { type Deps, type Plan, simulate } from '../../shared/write.ts'
import { evidenceText, partDocument } from './text.ts'

/** @throws NexusError `cover-closed` */
function requireActive({ policyId, status, paidAssets, asset }: CoverView): void {
  if (status === 'active') return
  throw inputError(
    'cover-closed',
    `cover ${policyId} is closed (${status}): it has paid ${amountText(paidAssets, asset)} and pays nothing more`,
    { policyId, status, paidAssets },
  )
}

const evidenceRows = ({ parts, asset, now }: CoverView): Row[] =>
  parts.map((part, i): Row => [`part ${i + 1}`, evidenceText(part, asset, now)])

/** Pays what is certain, and closes the cover if nothing more can come. @throws NexusError `nothing-due` (exit 75) */
export async function planSettle(deps: Deps, cover: CoverView): Promise<Plan> {
  requireActive(cover)
  const { policyId, parts, asset, holder, pool, dueAssets, leftAssets } = cover
  const closes = dueAssets === leftAssets
  if (dueAssets === 0n && !closes) throw nothingDue(cover)
  const call = settleCall(coversOf(deps.network.manifest).book, policyId, parts)
  const paidAssets = (await simulate(deps, call)) as bigint // what `settle` returns
  const effects = {
    ...{ policyId, paidAssets, paidBefore: cover.paidAssets, paidTo: holder, closes },
    parts: parts.map(partDocument),
  }
  const text = rows('Settle a cover', [
    ['policy ID', `${policyId}`],
    ...evidenceRows(cover),
    ['payout', paidAssets ? `${amountText(paidAssets, asset)} from pool ${pool} to ${holder}` : 'none'],
    ['paid before', amountText(cover.paidAssets, asset)],
    [
      'afterwards',
      closes
        ? 'the cover is closed'
        : `the cover stays open: it can still pay ${amountText(leftAssets - dueAssets, asset)}`,
    ],
  ])
  return { calls: [call], effects, text }
}

/** Why, and when to come back. */
function nothingDue(cover: CoverView) {
  const { parts, paidAssets, asset, now } = cover
  const open = parts.filter(({ reading: { verdict } }) => verdict === 'open' || verdict === 'waiting')
  // evidence of a window that is not over comes after it at the earliest
  const times = open.map(part =>
    part.reading.verdict === 'waiting' && now < part.terms.to ? part.terms.to : part.certainFrom,
  )
  const next = formatUtcSeconds(Math.min(...times))
  const why = parts.map((part, i) => `Part ${i + 1}: ${evidenceText(part, asset, now)}.`).join(' ')
  const what = paidAssets ? `nothing more is due yet, after ${amountText(paidAssets, asset)}` : 'nothing is due yet'
  return tryAgainError('nothing-due', `${what}. ${why} Try again from ${next}`, {
    policyId: cover.policyId,
    paidAssets,
    tryAgainAt: next,
    parts: parts.map(partDocument),
  })
}

/** The holder gives a cover back for part of its premium. @throws NexusError `no-refund`, `not-holder` */
export async function planCancel(deps: Deps, cover: CoverView): Promise<Plan> {
  requireActive(cover)
  const { policyId, holder, asset, refundAssets, terms, parts, now, premiumAssets } = cover
  const start = parts[0]?.terms.from ?? now
  if (refundAssets === 0n)
    throw inputError('no-refund', `cover ${policyId} cannot be cancelled: ${whyNoRefund()}`, { policyId })
  if (deps.account.address !== holder)
    throw inputError(
      'not-holder',
      `cover ${policyId} can only be cancelled by its holder ${holder}, not by ${deps.account.address}: use the holder's key`,
      { policyId, holder, account: deps.account.address },
    )
  const call = cancelCall(coversOf(deps.network.manifest).book, policyId)
  const refund = (await simulate(deps, call)) as bigint // what `cancel` returns
  return {
    calls: [call],
    effects: { policyId, refundAssets: refund, premiumAssets, paidTo: holder },
    text: rows('Cancel a cover', [
      ['policy ID', `${policyId}`],
      ['refund', `${amountText(refund, asset)} of the premium of ${amountText(premiumAssets, asset)}, to ${holder}`],
      ['deadline', `the refund falls to nothing by ${formatUtcSeconds(start)}`],
      ['afterwards', 'the cover is closed and never pays'],
    ]),
  }

  function whyNoRefund(): string {
    if (terms.refundBps === 0) return 'its terms give no refund'
    if (now >= start) return `its first window began on ${formatUtcSeconds(start)}`
    return 'its refund has fallen to nothing'
  }
}

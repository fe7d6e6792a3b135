/** What a disputed pack is about: a measured value, or a verdict on a payout run. */
import { amountText } from '@nexus/actions/asset'
import type { DisputeView } from '@nexus/governance/disputes/view'
import { NexusError } from '@nexus/kit/errors'
import { formatLines } from '@nexus/kit/tables/bad-rows'
import type { VerdictDescription } from '@nexus/payments/bridge/runs/describe-verdict'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { withMeasured } from '../shared/value-text.ts'

export type Subject = DisputeView & { measured?: string; verdict?: VerdictDescription }

/** A dispute must not fail for want of either. */
export async function withSubject(network: CommandNetwork, dispute: DisputeView): Promise<Subject> {
  const found: Subject = await withMeasured(network, dispute)
  if (found.measured !== undefined || !network.manifest.payoutRuns) return found
  const { describeVerdict } = await import('@nexus/payments/bridge/runs/describe-verdict')
  const verdict = await withChainErrors(() => describeVerdict(network, dispute)).catch(error => {
    if (!(error instanceof NexusError)) throw error
    process.stderr.write(`warning: if this pack is a verdict, its run cannot be shown: ${error.message}\n`)
  })
  return verdict ? { ...found, verdict } : found
}

const FAULTS = { unread: 'unknown: no store gives a list that it needs', invalid: 'none: its list is invalid' }

export function verdictRows({ provider, run }: VerdictDescription): Row[] {
  const subject: Row = [
    'verdict on',
    run ? `the payout run ${run.runId}` : 'an unknown payout run: no store explains it',
  ]
  if (!run) return [subject, ['provider', provider]]
  const { asset, count, assets, paidAssets, returnedAssets, changes } = run
  const money = (amount: bigint) => amountText(amount, asset)
  const changed =
    typeof changes === 'string'
      ? [FAULTS[changes]]
      : changes.map(
          ({ from, to, lines, assets }) =>
            `${from} to ${to}: line${lines.length > 1 ? 's' : ''} ${formatLines(lines)} (${money(assets)})`,
        )
  return [
    subject,
    ['provider', provider],
    ['ordered', `${money(assets)} in ${count} line${count > 1 ? 's' : ''}`],
    ['it says', `${money(paidAssets)} paid, ${money(returnedAssets)} returned`],
    ...(changed.length > 0 ? changed : ['no line']).map((text): Row => ['it changes', text]),
  ]
}

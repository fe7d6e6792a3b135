import type { Measurement } from '@nexus/cover/onchain/pools/measurement'
import type { Finding, FindingCode } from '@nexus/cover/sale/findings'
import { printable } from '@nexus/kit/printable'

/** A few words for the row of an offer. */
export function measurementText({ verdict, operators, quorum }: Measurement): string {
  const count = `${operators.length} operators agree, ${quorum} are needed`
  if (verdict === 'yes') return `will be measured: ${count}`
  return verdict === 'no' ? 'will NOT be measured' : `not checked whether it will be measured: ${count}`
}

type Act = 'sell' | 'buy' | 'commit the budget'

/** The advice on measurements explains these, with their remedies. */
const ADVISED: readonly FindingCode[] = ['not-measured', 'feed-capped', 'measurement-unknown']

/** The warnings of a command that goes ahead despite its findings. @param file that the findings are about */
export const findingWarnings = (findings: readonly Finding[], file?: string): string[] =>
  findings
    .filter(({ code }) => !ADVISED.includes(code))
    .map(({ message }) => `Warning: ${file ? `${file}: ` : ''}${printable(message)}`)

/** What to ask for, once for all offers that need it. Empty if every offer will be measured. */
export function measurementAdvice(measurements: readonly Measurement[], act: Act): string[] {
  const lacking = measurements.filter(({ verdict }) => verdict !== 'yes')
  if (lacking.length === 0) return []
  const requests = lacking.flatMap(({ objections }) =>
    objections.map(({ reason, remedy, operators }) =>
      [`- ${reason}.`, `  ${remedy}`, ...(operators.length > 0 ? [`  Ask ${operators.join(', ')}`] : [])]
        .map(printable)
        .join('\n'),
    ),
  )
  const silent = [...new Set(lacking.flatMap(one => one.silent))]
  const outcome =
    act === 'commit the budget'
      ? 'A site without evidence earns nothing, and its money goes back to you'
      : 'A cover without evidence pays nothing, and its premium goes back'
  return [
    '',
    `Warning: operators have not agreed to measure this. ${outcome}. Before you ${act}:`,
    ...new Set(requests),
    ...(silent.length > 0
      ? [
          `- The publicStores of the manifest have no recent statement of ${silent.join(', ')}.`,
          '  Ask these operators to run their relayer with "publish", or to confirm the offers themselves.',
        ]
      : []),
    'Run this command again with --dry-run to check.',
  ]
}

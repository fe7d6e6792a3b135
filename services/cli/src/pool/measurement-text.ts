import type { Measurement } from '@nexus/cover/onchain/pools/measurement'
import type { Finding } from '@nexus/cover/sale/findings'
import { printable } from '@nexus/kit/printable'

/** A few words for the row of an offer. */
export function measurementText({ verdict, operators, quorum }: Measurement): string {
  const count = `${operators.length} operators agree, ${quorum} are needed`
  if (verdict === 'yes') return `will be measured: ${count}`
  return verdict === 'no' ? 'will NOT be measured' : `not checked whether it will be measured: ${count}`
}

/** Lists what to ask operators for, once for all offers that need it. */
export function listRequests(measurements: readonly Measurement[]): string[] {
  const lacking = measurements.filter(({ verdict }) => verdict !== 'yes')
  const requests = lacking.flatMap(({ objections }) =>
    objections.map(({ reason, remedy, operators }) =>
      [`- ${reason}.`, `  ${remedy}`, ...(operators.length > 0 ? [`  Ask ${operators.join(', ')}`] : [])]
        .map(printable)
        .join('\n'),
    ),
  )
  const silent = [...new Set(lacking.flatMap(one => one.silent))]
  return [
    ...new Set(requests),
    ...(silent.length > 0
      ? [
          `- The publicStores of the manifest have no recent statement of ${silent.join(', ')}.`,
          '  Ask these operators to run their relayer with "publish", or to confirm the offers themselves.',
        ]
      : []),
  ]
}

/** The findings that did not stop a command, and then what to ask operators for. @param file that the findings are about */
export const findingWarnings = (
  findings: readonly Finding[],
  measurements: readonly Measurement[] = [],
  file?: string,
): string[] => [
  ...findings.map(({ message }) => `Warning: ${file ? `${file}: ` : ''}${printable(message)}`),
  ...listRequests(measurements),
]

import { amountText } from '@nexus/cover/onchain/asset'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { PaidCover, PayoutDescription } from './describe.ts'
import type { Reconstruction, StepResult } from './types.ts'
import { stepVerdict } from './verdict.ts'

const MOST_CHARACTERS = 400

/** Ends of a window, which the chain has in unix seconds. */
const TIMES: ReadonlySet<string> = new Set(['from', 'to'])

function words(name: string, value: unknown): string {
  if (TIMES.has(name) && /^\d{1,12}$/.test(String(value))) return formatUtcSeconds(Number(value))
  if (Array.isArray(value)) return value.map(item => words('', item)).join(', ') || 'none'
  if (typeof value === 'object' && value !== null) return fields(value, ', ') || 'none'
  return String(value)
}

const fields = (value: object, separator: string): string =>
  Object.entries(value)
    .map(([name, part]) => `${name} ${words(name, part)}`)
    .join(separator)

const cut = (text: string): string => (text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS)}…` : text)

/** Long hashes are told by their ends. */
const shorten = (text: string): string => text.replace(/0x([0-9a-fA-F]{8})[0-9a-fA-F]{24,}([0-9a-fA-F]{6})/g, '0x$1…$2')

function lines(result: StepResult): string[] {
  const { chainId, step, ok, expected, actual, note } = result
  const head = `  ${ok ? '✓' : '✗'} ${step.padEnd(10)}`
  if (stepVerdict(result) === 'not-checked') return [`  ? ${step.padEnd(10)} not checked: ${note.replace(/^\S+ /, '')}`]
  const says = `chain ${chainId} says`
  if (ok) return [`${head} ${cut(shorten(fields(actual ?? {}, ' · ')))}`, ...(note ? [`               ${note}`] : [])]
  return [
    `${head} ${note || 'differs'}`,
    ...(expected
      ? [
          `               ${says} ${cut(fields(expected, ' · '))}`,
          `               ${'derived'.padEnd(says.length)} ${cut(fields(actual ?? {}, ' · '))}`,
        ]
      : []),
  ]
}

/** Steps about a part of a cover stand under its number. */
const linesOf = (steps: readonly StepResult[]): string[] =>
  steps.flatMap((step, n) => {
    const { part } = step
    const heading = part === undefined ? '  all parts' : `  part ${part + 1}`
    return [...(part === steps[n - 1]?.part ? [] : [heading]), ...lines(step)]
  })

function summary({ asset, payments, paidAssets, readings, verdict }: PaidCover): string[] {
  if (!asset) return []
  const to = payments.length === 1 ? payments[0]?.to : `${payments.length} accounts`
  const paid = paidAssets === 0n ? 'paid nothing in this transaction' : `paid ${amountText(paidAssets, asset)} to ${to}`
  return [
    `  ${paid}${verdict === 'holds' ? '' : ', which the check does not confirm'}`,
    ...readings.map(({ explanation }) => `  because ${explanation}`),
  ]
}

/** For people: each policy, each step, what was derived and, where it differs, both. */
export function renderReconstruction(
  { payoutTx, chainId, ok, steps, byProof }: Reconstruction,
  payout?: PayoutDescription,
): string {
  const policies = [...new Set(steps.map(({ policyId }) => policyId))]
  return [
    `settlement ${payoutTx} on chain ${chainId}${byProof ? ', read by its proof file' : ''}`,
    ...policies.flatMap(policyId => [
      '',
      `${policyId.startsWith('0x') ? 'cover' : 'policy'} ${policyId}`,
      ...(payout?.covers ?? []).filter(({ coverId }) => coverId === policyId).flatMap(summary),
      ...linesOf(steps.filter(step => step.policyId === policyId)),
    ]),
    '',
    ok ? 'every step holds' : 'NOT every step holds',
    ...(byProof && !ok ? ['A wrong proof file also causes this. To rule that out, check again with --scan.'] : []),
  ].join('\n')
}

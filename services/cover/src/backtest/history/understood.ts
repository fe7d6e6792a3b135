import type { Dataset } from '@nexus/kit/observation'
import { monthAt, readStep } from '../../../../../oracles/shared/guards/step.ts'

/** A parser's line on a series. The parser counts empty cells only, so this adds the rows that are absent. */
export function completeUnderstood(line: string, { observations }: Dataset): string {
  const text = observations[0]?.attributes['step']
  const plain = line.replace(/^(\S+) in \1,/, '$1,') // cases in cases
  if (typeof text !== 'string') return plain
  const { seconds, months } = readStep(text)
  const times = [...new Set(observations.map(({ time }) => time))]
  const [first, last] = [Date.parse(times[0] ?? '') / 1000, Date.parse(times.at(-1) ?? '') / 1000]
  const steps = months > 0 ? (monthAt(last) - monthAt(first)) / months : (last - first) / seconds
  const absent = Math.round(steps) + 1 - times.length
  return absent > 0 ? `${plain}, ${absent.toLocaleString('en')} without a row` : plain
}

import { formatValues, type WordingDescription } from '@nexus/evidence/wording/describe'
import type { Row } from './output.ts'

const PROBLEMS = { missing: 'has not been published', invalid: 'is not in the standard format' }

/** Each clause with its rule. A stranger's text stays in quotes. */
export function wordingRows({ hash, status, preamble, clauses }: WordingDescription): Row[] {
  if (status !== 'published') return [['WARNING', `the wording ${hash} ${PROBLEMS[status]}`]]
  const paragraphs = preamble?.split(/\n+/) ?? []
  return [
    ...paragraphs.map((text, n): Row => [n === 0 ? 'preamble' : '', JSON.stringify(text)]),
    ...clauses.flatMap((clause, n): Row[] => {
      const text = `${clause.title}. ${clause.text}`
      const values = clause.parameters.map(({ name, values }) => `${name} = ${formatValues(values)}`)
      return [
        [`clause ${n + 1}`, clause.isCommon ? text : JSON.stringify(text)],
        clause.bypassedBy
          ? ['  NOT ENFORCED', `the members can call ${clause.bypassedBy.join(' and ')} alone, for any amount`]
          : [clause.isCommon ? '  enforced by' : '  stated rule', [clause.function, ...values].join('; ')],
      ]
    }),
  ]
}

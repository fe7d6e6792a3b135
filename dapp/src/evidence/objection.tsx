import { Reason } from '../actions/history.tsx'
import { indexValue } from '../index/phrases.ts'
import { Badge } from '../ui/badge.tsx'
import { Card, Grid } from '../ui/layout.tsx'
import { Name } from '../ui/name.tsx'
import * as formats from '../words/formats.ts'
import type { ReportProps } from './report.ts'
import { useEvidenceWords } from './words.ts'

/** The signed reading beside the words of whoever disputes it. */
export function Objection({ evidence, report: { objection, derived } }: Omit<ReportProps, 'changed'>) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const { feed, anchor, signers, operators } = evidence
  if (!objection) return null
  return (
    <Grid columns={2}>
      <Card title={say('sides.signed')}>
        <p className="value">{indexValue(words, feed, anchor.value)}</p>
        <p>
          {formats.period(locale, anchor.from, anchor.to)} ·{' '}
          {say('measured.operators', { signed: signers.length, operators })}
        </p>
        <ul className="signers">
          {signers.map(operator => (
            <li key={operator}>
              <Name address={operator} />
            </li>
          ))}
        </ul>
      </Card>
      <Card title={say('sides.objection')} side={<Badge tone="warm">{say('sides.claim')}</Badge>}>
        {derived?.value !== undefined && <p className="value">{indexValue(words, feed, derived.value)}</p>}
        <Reason text={derived?.text ?? objection.reason} hash={objection.reasonHash} />
        <p className="source">
          {objection.account && <Name address={objection.account} />} · {formats.moment(locale, objection.at)}
        </p>
        <p className="source">{say(derived ? 'sides.derived' : 'sides.unchecked')}</p>
      </Card>
    </Grid>
  )
}

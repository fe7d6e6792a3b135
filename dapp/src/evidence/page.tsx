import { isFinal } from '@nexus/chain/states'
import { ReportFlag } from '@nexus/kit/report'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName, indexValue } from '../index/phrases.ts'
import { Picture } from '../pictures/picture.tsx'
import { Answer } from '../ui/headline.tsx'
import { Card, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { EvidenceChecks } from './checks.tsx'
import { Dispute } from './dispute.tsx'
import './evidence.css'
import { Hearing } from './hearing.tsx'
import { type Evidence, readEvidence } from './read.ts'
import type { EvidenceMessages } from './words.ts'
import { useEvidenceWords } from './words.ts'

/** Everything about one measurement: its value, who signed it, whether it is final, and the means to check it. */
export function EvidencePage({ id }: { id: string }) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const { data: evidence, again: changed, pending } = useLive(`evidence ${id}`, suite => readEvidence(suite, id))
  if (!evidence) return pending
  const { feed, anchor, state, finalAt } = evidence
  const standing = evidence.isStillHeld ? 'held' : state
  const value = indexValue(words, feed, anchor.value)
  const name = indexName(words, feed)
  const uncertainty = feed.uncertainty && (
    <details>
      <summary dir="auto">{feed.uncertainty.value}</summary>
      <p dir="auto">{feed.uncertainty.source}</p>
    </details>
  )
  const quality = `eql.${anchor.eql}` as keyof EvidenceMessages // 0 to 4, as the contract has it
  const actions = (
    <>
      <Dispute evidence={evidence} changed={changed} />
      <Share title={`${name}: ${value}`} />
    </>
  )
  return (
    <article className="page payout evidence">
      <Answer title={value} lead={name} actions={actions} />
      <p className={`next notice tone-${isFinal(state) ? 'good' : state === 'void' ? 'bad' : 'warm'}`}>
        {say(`state.${standing === 'none' || standing === 'anchored' ? 'open' : standing}`, {
          time: formats.moment(locale, finalAt),
        })}{' '}
        {(anchor.flags & ReportFlag.provisional) !== 0 && say('provisional')}
      </p>
      <Split aside={<EvidenceChecks evidence={evidence} />}>
        <Card>
          <Picture feed={feed} season={anchor} formula={null} aepId={evidence.aepId} />
          <Facts
            rows={[
              [say('measured.when'), formats.period(locale, anchor.from, anchor.to)],
              [say('measured.where'), datasetTitle(feed.source.dataset)],
              [say('fact.method'), `${feed.model} ${feed.modelVersion}`],
              [say('fact.uncertainty'), uncertainty ?? say('fact.no-uncertainty')],
              [say('fact.quality'), say(quality)],
            ]}
          />
        </Card>
        <Hearing aepId={evidence.aepId} />
        <Changes evidence={evidence} />
      </Split>
    </article>
  )
}

function Changes({ evidence: { aepId, anchor, feed, revisions, disputes } }: { evidence: Evidence }) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const others = revisions.filter(one => one.aepId !== aepId)
  return (
    <Card title={say('changes.title')}>
      {disputes.length + others.length === 0 && <p>{say('changes.none')}</p>}
      <ul className="rows">
        {disputes.map(({ kind, at }) => (
          <li key={kind}>
            {say(`dispute.${kind}`)} <small>{formats.moment(locale, at)}</small>
          </li>
        ))}
        {others.map(one => (
          <li key={one.aepId}>
            <a href={`#/evidence/${one.aepId}`}>
              {say(one.sequence > anchor.sequence ? 'revision.newer' : 'revision.older', {
                value: indexValue(words, feed, one.value),
              })}
            </a>
          </li>
        ))}
      </ul>
    </Card>
  )
}

import { useSuite } from '../chain/suite.tsx'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName, indexValue } from '../index/phrases.ts'
import { Picture } from '../pictures/picture.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { EvidenceChecks } from './checks.tsx'
import { Dispute } from './dispute.tsx'
import './evidence.css'
import { type Evidence, readEvidence } from './read.ts'
import type { EvidenceMessages } from './words/en.ts'
import { useEvidenceWords } from './words.ts'

const READ_EVERY_MS = 60_000
const PROVISIONAL = 1

/** Everything about one measurement: its value, who signed it, whether it is final, and the means to check it. */
export function EvidencePage({ id }: { id: string }) {
  const suite = useSuite()
  const { data, error, again } = useRead(`evidence ${id}`, () => readEvidence(suite, id), READ_EVERY_MS)
  if (!data) return <Pending error={error} retry={again} />
  return <EvidenceView evidence={data} changed={again} />
}

function EvidenceView({ evidence, changed }: { evidence: Evidence; changed: () => void }) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const { feed, anchor, state, finalAt } = evidence
  const value = indexValue(words, feed, anchor.value)
  const name = indexName(words, feed)
  const { uncertainty } = feed
  const quality = `eql.${anchor.eql}` as keyof EvidenceMessages // 0 to 4, as the contract has it
  return (
    <article className="payout evidence">
      <h1>
        <strong>{value}</strong> <span>{name}</span>
      </h1>
      <p className="next">
        {say(`state.${state === 'none' || state === 'anchored' ? 'open' : state}`, {
          time: formats.moment(locale, finalAt),
        })}{' '}
        {(anchor.flags & PROVISIONAL) !== 0 && say('provisional')}
      </p>
      <Picture feed={feed} season={anchor} formula={null} aepId={evidence.aepId} />
      <dl>
        <dt>{say('measured.when')}</dt>
        <dd>{formats.period(locale, anchor.from, anchor.to)}</dd>
        <dt>{say('measured.where')}</dt>
        <dd>{datasetTitle(feed.source.dataset)}</dd>
        <dt>{say('fact.method')}</dt>
        <dd>
          {feed.model} {feed.modelVersion}
        </dd>
        <dt>{say('fact.uncertainty')}</dt>
        <dd>
          {uncertainty ? <span dir="auto">{uncertainty.value}</span> : say('fact.no-uncertainty')}
          {uncertainty && (
            <details>
              <summary>{say('fact.source')}</summary>
              <p dir="auto">{uncertainty.source}</p>
            </details>
          )}
        </dd>
        <dt>{say('fact.quality')}</dt>
        <dd>{say(quality)}</dd>
      </dl>
      <EvidenceChecks evidence={evidence} />
      <Changes evidence={evidence} />
      <p className="actions">
        <Dispute evidence={evidence} changed={changed} />
        <Share title={`${name}: ${value}`} />
      </p>
    </article>
  )
}

function Changes({ evidence: { aepId, anchor, feed, revisions, disputes } }: { evidence: Evidence }) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const others = revisions.filter(one => one.aepId !== aepId)
  return (
    <section>
      <h2>{say('changes.title')}</h2>
      {disputes.length + others.length === 0 && <p>{say('changes.none')}</p>}
      <ul className="list">
        {disputes.map(({ kind, at }) => (
          <li key={kind}>
            {say(`dispute.${kind}`)} <span>{formats.moment(locale, at)}</span>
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
    </section>
  )
}

import { fetchPack } from '@nexus/evidence/aep/open-pack'
import { callSignatures } from '@nexus/payout/reconstruct/call-signatures'
import { committee } from '@nexus/payout/reconstruct/chain-steps'
import { resultOf } from '@nexus/payout/reconstruct/result'
import { useSuite } from '../chain/suite.tsx'
import { indexName, indexUnit, indexValue } from '../index/phrases.ts'
import { Check, Source, type Verdict } from '../payout/check.tsx'
import { PackCheck } from '../payout/pack-check.tsx'
import { messageOf } from '../ui/message.ts'
import { Name } from '../ui/name.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { computeAgain } from './compute.ts'
import type { LeftOut } from './left-out.ts'
import type { Evidence } from './read.ts'
import { Series } from './series.tsx'
import { useEvidenceWords } from './words.ts'

/** The checks that the browser makes by itself: the files, the result, the signatures. */
export function EvidenceChecks({ evidence }: { evidence: Evidence }) {
  const { say } = useEvidenceWords()
  return (
    <section className="card checks">
      <h2>{say('check.title')}</h2>
      <p className="source">{say('check.intro')}</p>
      <ol>
        <PackCheck aepId={evidence.aepId} />
        <ResultCheck evidence={evidence} />
        <SignatureCheck evidence={evidence} />
      </ol>
    </section>
  )
}

function ResultCheck({ evidence: { aepId, feed, anchor } }: { evidence: Evidence }) {
  const words = useEvidenceWords()
  const { say } = words
  const { config } = useSuite()
  const { data: pack, error: noPack } = useRead(`pack ${aepId}`, () => fetchPack(config.relayers, aepId))
  const isThere = pack != null
  const { data: computed, error: failed } = useRead(`result of ${aepId} ${isThere}`, async () =>
    isThere ? computeAgain(pack, feed) : null,
  )
  const error = noPack ?? failed
  const isChecking = !error && (pack === undefined || computed === undefined)
  const isSame = computed?.isSame && computed.scaled === anchor.value
  const verdict: Verdict = isChecking ? 'checking' : !computed ? 'not-checked' : isSame ? 'holds' : 'differs'
  const signed = indexValue(words, feed, anchor.value)
  const value = computed?.scaled == null ? '–' : indexValue(words, feed, computed.scaled)
  return (
    <Check title={say('compute.title')} verdict={verdict} why={error ? messageOf(error) : undefined}>
      {computed && <p>{say(isSame ? 'compute.same' : 'compute.differs', { value, signed })}</p>}
      {computed && (
        <Series title={indexName(words, feed)} series={computed.series} at={computed.time} unit={indexUnit(feed)} />
      )}
      {computed && feed.model === 'plan' && (
        <ul dir="ltr">
          {computed.notes.map(note => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      {computed && <StationsLeftOut stations={computed.leftOut} />}
      {pack === null && <p>{say('compute.no-data')}</p>}
      {isThere && computed === null && (
        <>
          <p>{say('compute.other-code')}</p>
          <pre>nexus aep verify {aepId}.zip</pre>
        </>
      )}
    </Check>
  )
}

function StationsLeftOut({ stations }: { stations: readonly LeftOut[] }) {
  const { say, locale } = useEvidenceWords()
  if (stations.length === 0) return null
  const list = new Intl.ListFormat(locale)
  return (
    <>
      <p>{say('compute.left-out')}</p>
      <ul>
        {stations.map(({ site, days }) => (
          <li key={site}>
            <code>{site}</code> {list.format(days.map(day => formats.utcDay(locale, day)))}
          </li>
        ))}
      </ul>
    </>
  )
}

function SignatureCheck({ evidence: { aepId, state, facts, anchor, signers, operators } }: { evidence: Evidence }) {
  const { say } = useEvidenceWords()
  const { config } = useSuite()
  const { data, error } = useRead(`signatures of ${aepId}`, () =>
    Promise.all([callSignatures, committee].map(step => resultOf(() => step(facts)))),
  )
  const failed = data?.find(({ ok }) => !ok)
  const verdict: Verdict = error ? 'not-checked' : !data ? 'checking' : failed ? 'differs' : 'holds'
  return (
    <Check title={say('signed.title')} verdict={verdict} why={error ? messageOf(error) : failed?.note}>
      <p>
        {say('signed.text', { signed: signers.length, operators })} {state !== 'void' && say('signed.each')}
      </p>
      <ul className="signers">
        {signers.map(operator => (
          <li key={operator}>
            <Name address={operator} />
          </li>
        ))}
      </ul>
      <p>
        <a href="#/operators">{say('signed.operators')}</a>
      </p>
      <Source hash={anchor.tx} href={config.explorerUrl?.replace('{tx}', anchor.tx)} />
    </Check>
  )
}

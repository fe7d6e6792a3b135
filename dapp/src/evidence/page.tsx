import { isFinal } from '@nexus/chain/states'
import { isIndexFeed } from '@nexus/evidence/indices/mark'
import { ReportFlag } from '@nexus/kit/report'
import { History } from '../actions/history.tsx'
import { useSuite } from '../chain/suite.tsx'
import { HearingPanel } from '../complaint/hearing-panel.tsx'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName } from '../index/phrases.ts'
import { Picture } from '../pictures/picture.tsx'
import { Answer } from '../ui/headline.tsx'
import { Card, Split } from '../ui/layout.tsx'
import { Facts, Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Loading } from '../ui/loading.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { EvidenceChecks, usePack } from './checks.tsx'
import { Dispute } from './dispute.tsx'
import './evidence.css'
import { lazy, Suspense } from 'react'
import type { Hex } from 'viem'
import { Dock } from '../ui/dock.tsx'
import { type Evidence, readEvidence } from './read.ts'
import { readingValue } from './reading-text.ts'
import { useReport } from './report.ts'
import { RULING_CARD, Ruling } from './ruling.tsx'
import { Sides } from './sides.tsx'
import { Stakes } from './stakes.tsx'
import { StateBadge } from './state-badge.tsx'
import { Tolerance } from './tolerance.tsx'
import type { EvidenceMessages } from './words.ts'
import { useEvidenceWords } from './words.ts'

/** Few packs are verdicts, and reading runs takes much code. */
const Verdict = lazy(async () => ({ default: (await import('./verdict.tsx')).Verdict }))

/** Few packs are of an index over rails. */
const Members = lazy(async () => ({ default: (await import('./members/members.tsx')).Members }))

/** Few packs cost a bond. */
const Slashing = lazy(async () => ({ default: (await import('../staking/slashing.tsx')).Slashing }))

/**
 * Everything about one measurement: its value, who signed it, who objects, who rules, and the means to check it. It is drawn once the
 * report is read too, so that nothing moves.
 */
export function EvidencePage({ id }: { id: string }) {
  const { data: evidence, again, pending } = useLive(`evidence ${id}`, suite => readEvidence(suite, id))
  const reporting = useReport(id.toLowerCase() as Hex, evidence) // `readEvidence` refuses any other ID
  if (!evidence) return pending
  if (!reporting.report && !reporting.error) return reporting.pending
  return <Measurement key={evidence.aepId} evidence={evidence} reporting={reporting} again={again} />
}

interface MeasurementProps {
  evidence: Evidence
  reporting: ReturnType<typeof useReport>
  again(): void
}

function Measurement({ evidence, reporting, again }: MeasurementProps) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const { manifest } = useSuite()
  const { report, pending } = reporting
  function changed(): void {
    again()
    reporting.again()
  }
  const { aepId, feed, anchor, state, finalAt } = evidence
  const standing = evidence.isStillHeld ? 'held' : report?.standing.hasTimedOut ? 'silence' : state
  const hearing = report?.view.hearing?.state
  // Silence answers no objection. Only the report tells it from a ruling.
  const isUnanswered = state === 'disputed' || (state === 'upheld' && report?.standing.hasTimedOut !== false)
  const isDoubted = isUnanswered || state === 'void' || hearing === 'drawing' || hearing === 'sitting'
  const [value, name] = evidence.isVerdict
    ? [say('verdict.title'), formats.period(locale, anchor.from, anchor.to)]
    : [readingValue(words, feed, anchor.value), feed ? indexName(words, feed) : say('feed.unknown')]
  const bond = report?.stakes?.signerBond
  const lost = bond && report.slashed.length > 0 && { ...bond, assets: bond.assets * BigInt(report.slashed.length) }
  const actions = (
    <>
      {report?.needsCommittee && manifest.governance && (
        <a className="button main" href="#/decision/new/committee">
          {say('ruling.committee')}
        </a>
      )}
      {report && <Dispute evidence={evidence} report={report} changed={changed} />}
      <Share title={`${name}: ${value}`} />
    </>
  )
  return (
    <article className="page payout evidence">
      <Answer title={value} lead={name} eyebrow={<StateBadge state={state} />} actions={actions} />
      <p className={`next notice tone-${isFinal(state) && !isDoubted ? 'good' : state === 'void' ? 'bad' : 'warm'}`}>
        {report?.ruleStep && report.ruleBy
          ? `${say('state.contested')} ${say(`ruling.by-${report.ruleStep}`, { time: formats.moment(locale, report.ruleBy) })}`
          : say(`state.${standing === 'none' || standing === 'anchored' ? 'open' : standing}`, {
              time: formats.moment(locale, finalAt),
            })}{' '}
        {lost && `${say('state.slashed', { amount: formats.amount(locale, lost.assets, lost.asset) })} `}
        {state !== 'void' && (anchor.flags & ReportFlag.provisional) !== 0 && say('provisional')}
      </p>
      <Split
        aside={
          <>
            {report ? <Ruling evidence={evidence} report={report} changed={changed} /> : pending}
            <EvidenceChecks evidence={evidence} isDoubted={isDoubted} />
          </>
        }
      >
        {report?.slashingReport && (
          <Card title={say('slashed.title')}>
            <Suspense fallback={<Loading />}>
              <Slashing slashing={report.slashingReport} now={report.now} changed={changed} />
            </Suspense>
          </Card>
        )}
        {report && <Sides evidence={evidence} report={report} />}
        {report?.stakes && <Stakes report={report} stakes={report.stakes} />}
        {!feed && manifest.payoutRuns && (
          <Suspense fallback={null}>
            <Verdict aepId={aepId} feedId={anchor.feedId} />
          </Suspense>
        )}
        {feed && isIndexFeed(feed) && (
          <Suspense fallback={<Loading />}>
            <Members aepId={aepId} feed={feed} anchor={anchor} />
          </Suspense>
        )}
        <Measured evidence={evidence} isDoubted={isDoubted} />
        <HearingPanel aepId={aepId} changed={changed} />
        {report && <History entries={report.history} />}
        <Revisions evidence={evidence} />
      </Split>
      {report?.standing.isOpen && (
        <Dock
          title={say('ruling.waits')}
          detail={say('time.left', {
            time: formats.duration(locale, (report.ruleBy ?? report.standing.finalAt) - report.now),
          })}
          action={say('ruling.go')}
          target={RULING_CARD}
        />
      )}
    </article>
  )
}

function Measured({ evidence, isDoubted }: { evidence: Evidence; isDoubted: boolean }) {
  const { aepId, feed, anchor, isVerdict } = evidence
  const { say, locale } = useEvidenceWords()
  const { data: pack, error } = usePack(aepId)
  const period = formats.period(locale, anchor.from, anchor.to)
  if (!feed)
    return (
      <Card>
        {isVerdict ? <p>{say('verdict.about')}</p> : <p className="warning">{say('feed.unpublished')}</p>}
        <Facts rows={[[say('measured.when'), period]]} />
      </Card>
    )
  const uncertainty = feed.uncertainty && (
    <details>
      <summary dir="auto">{feed.uncertainty.value}</summary>
      <p dir="auto">{feed.uncertainty.source}</p>
    </details>
  )
  // The level is the signers' own word. It counts only with their data, and while nobody contests them.
  const level = `eql.${anchor.eql}` as keyof EvidenceMessages // 0 to 4, as the contract has it
  const quality = pack && !isDoubted ? level : pack === undefined && !error ? 'check.checking' : 'fact.unconfirmed'
  return (
    <Card className={pack === null || error || isIndexFeed(feed) ? '' : 'awaits-picture'}>
      <Facts
        rows={[
          [say('measured.when'), period],
          [say('measured.where'), datasetTitle(feed.source.dataset)],
          [say('fact.method'), `${feed.model} ${feed.modelVersion}`],
          [say('fact.uncertainty'), uncertainty ?? say('fact.no-uncertainty')],
          [say('fact.quality'), say(quality)],
        ]}
      />
      <Tolerance feed={feed} feedId={anchor.feedId} />
      <Picture feed={feed} season={anchor} formula={null} aepId={aepId} />
    </Card>
  )
}

function Revisions({ evidence: { aepId, anchor, feed, revisions } }: { evidence: Evidence }) {
  const words = useEvidenceWords()
  const { say } = words
  const links = revisions
    .filter(one => one.aepId !== aepId)
    .map(one => ({
      href: `#/evidence/${one.aepId}`,
      main: say(one.sequence > anchor.sequence ? 'revision.newer' : 'revision.older', {
        value: readingValue(words, feed, one.value),
      }),
    }))
  return links.length === 0 ? null : (
    <Card title={say('changes.title')}>
      <Links links={links} />
    </Card>
  )
}

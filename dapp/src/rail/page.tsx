import { hasSystem } from '@nexus/chain/systems'
import { fund } from '@nexus/governance/rail/declared/treasury'
import { readFunded } from '@nexus/governance/rail/funded'
import { findRail } from '@nexus/governance/rail/read'
import { readRequestsOf } from '@nexus/governance/rail/roster'
import { printable } from '@nexus/kit/printable'
import { useState } from 'react'
import { zeroAddress } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import { useSuite } from '../chain/suite.tsx'
import { RailCharter } from '../clauses/rail-charter.tsx'
import { ProposalItem } from '../decision/rows.tsx'
import { RailSignals } from '../signal/lazy.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Loading } from '../ui/loading.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { Share } from '../ui/share.tsx'
import { Who } from '../ui/who.tsx'
import { exactDuration } from '../words/exact-duration.ts'
import * as formats from '../words/formats.ts'
import { Figures, Packs } from './figures.tsx'
import { AdoptedFile } from './file/lazy.tsx'
import { Members } from './members/card.tsx'
import { JoinButton, Standing } from './members/standing.tsx'
import { useMemberWords } from './members/words.ts'
import { Pools, poolIdsOf } from './pools.tsx'
import { type Charter, MAX_LISTED, type RailState, readRailState } from './read.ts'
import { Recovery, RecoveryRequest, useRecovery } from './recovery.tsx'
import { Rounds } from './rounds.tsx'
import { Sentence } from './sentences/sentences.tsx'
import { FirstSteps } from './start.tsx'
import { titlesOf } from './titles.ts'
import { Timelock, Treasury, useMovements } from './treasury.tsx'
import { useRailWords } from './words.ts'

/** The page is drawn once its lists are read, so that nothing moves. A list without items is left out. */
export function RailPage({ id }: { id: string }) {
  const first = useLive(`rail ${id}`, suite => readRailState(suite, id))
  const asking = useLive(`requests to rail ${id}`, async suite => readRequestsOf(suite, await findRail(suite, id)))
  return first.data ? <RailView id={id} state={first.data} again={first.again} asking={asking} /> : first.pending
}

interface RailViewProps {
  id: string
  state: RailState
  again(): void
  asking: ReturnType<typeof useLive<Awaited<ReturnType<typeof readRequestsOf>>>>
}

function RailView({ id, state, again, asking }: RailViewProps) {
  const { say, locale } = useRailWords()
  const words = useMemberWords()
  const { manifest } = useSuite()
  const [limit, setLimit] = useState(MAX_LISTED)
  const more = useLive(`rail ${id} ${limit}`, async suite =>
    limit > MAX_LISTED ? readRailState(suite, id, limit) : null,
  )
  const { rail, proposals, unreadable, proposalCount, treasury, charters } = more.data ?? state
  const hasCovers = !rail.isEarlierRelease && hasSystem(manifest, 'covers')
  const funded = useLive(`funded by ${rail.governor}`, async suite => (hasCovers ? readFunded(suite, rail) : null))
  const movements = useMovements(rail)
  const recovery = useRecovery(rail)
  const waiting = [asking, funded, movements, recovery].find(({ data, error }) => data === undefined && !error)
  if (waiting) return <Loading />
  function changed(): void {
    again()
    for (const read of [more, asking, funded, movements]) read.again()
  }
  const hasPools = funded.data ? poolIdsOf(rail, funded.data).length > 0 : rail.endorsements.length > 0
  const standing = { rail, requests: asking.data?.requests, changed }
  const { settings } = rail
  const name = printable(rail.name)
  const rules = [
    [say('rail.vote-takes'), exactDuration(locale, settings.votingPeriodSeconds)],
    [say('rail.then-waits'), exactDuration(locale, settings.timelockDelaySeconds)],
    [say('rail.quorum'), formats.percent(locale, BigInt(settings.quorumPercent) * 10n ** 16n)],
    settings.guardian !== zeroAddress &&
      ([say('rail.guardian'), <Who isFull key="guardian" address={settings.guardian} />] as const),
  ] as const
  return (
    <Page
      eyebrow={<a href="#/rails">{words.say('rails.title')}</a>}
      title={<bdi>{name}</bdi>}
      lead={say('rail.is')}
      actions={
        <>
          <a className="button main" href={`#/proposal/${rail.id}/new`}>
            {say('rail.propose')}
          </a>
          <ActionButton action={fund} given={{ rail: `${rail.id}` }} changed={changed} />
          <JoinButton {...standing} />
          <Share title={name} />
        </>
      }
    >
      <Recovery rail={rail} />
      <Figures rail={rail} treasury={treasury} />
      <Split
        aside={
          <>
            <Standing {...standing} />
            <Card title={say('rail.rules')}>
              <Facts isAmounts rows={rules} />
              {rail.page.packs.length > 0 && <Packs rail={rail} />}
              <details>
                <summary>{say('rail.account')}</summary>
                <Who isFull address={rail.treasury} />
              </details>
              <Timelock rail={rail} />
              <RecoveryRequest rail={rail} />
              {hasSystem(manifest, 'oracle') && <a href="#/stop">{say('stop.title')}</a>}
            </Card>
          </>
        }
      >
        <Card title={say('rail.proposals')}>
          {proposalCount === 0 ? (
            <FirstSteps rail={rail} />
          ) : (
            <Proposals rail={rail} proposals={proposals} unreadable={unreadable} />
          )}
          {limit > MAX_LISTED && !more.data && more.pending}
          {proposals.length + unreadable.length < proposalCount && (
            <button type="button" onClick={() => setLimit(proposalCount)}>
              {say('rail.older')}
            </button>
          )}
        </Card>
        {hasPools && hasSystem(manifest, 'oracle') && (
          <div className="rail-signals">
            <RailSignals rail={rail} />
          </div>
        )}
        {!rail.isEarlierRelease && rail.rounds.length > 0 && <Rounds rail={rail} changed={changed} />}
        {funded.error !== undefined && funded.pending}
        {funded.data && hasPools && <Pools rail={rail} funded={funded.data} changed={changed} />}
        <Treasury rail={rail} />
        <Members rail={rail} requests={standing.requests} pending={asking.pending} />
        <AdoptedFile rail={rail} />
      </Split>
      <Card title={say('rail.charter')}>
        {charters.length === 0 && <RailCharter rail={rail} />}
        {charters.map(charter => (
          <CharterView key={charter.name} charter={charter} />
        ))}
      </Card>
    </Page>
  )
}

function Proposals({ rail, proposals, unreadable }: Pick<RailState, 'rail' | 'proposals' | 'unreadable'>) {
  const words = useRailWords()
  const { say, locale } = words
  const consent = useSuite().manifest.governance ? 'proposal.consent' : 'consent.admin'
  function itemOf(proposal: RailState['proposals'][number]) {
    const { proposalId, calls, state, votingEndsAt, cited, needsConsent, untrusted } = proposal
    const described = calls.filter(({ sentence }) => sentence && sentence.key !== 'linkFeed')
    // Of several calls, a sentence would tell only one.
    const only = described.length === 1 && titlesOf(words, calls).length === 1 ? described[0] : undefined
    const notes = [
      state === 'active' && say('proposal.is-active', { until: formats.moment(locale, votingEndsAt) }),
      ...new Set(cited.map(evidence => say(`evidence.is-${evidence.state}`))),
      needsConsent && say(consent),
    ]
    return (
      <ProposalItem
        key={proposalId}
        railId={rail.id}
        proposalId={proposalId}
        calls={calls}
        rationale={untrusted.rationale}
        standing={proposal}
      >
        {only && (
          <span className="proposal-summary">
            <Sentence call={only} />
          </span>
        )}{' '}
        {notes.filter(Boolean).join(' ')}
      </ProposalItem>
    )
  }
  return (
    <Rows label={say('rail.proposals')}>
      {unreadable.map(id => (
        <Row key={id} href={`#/proposal/${rail.id}/${id}`} title={say('decision.unreadable')} />
      ))}
      {proposals.map(itemOf)}
    </Rows>
  )
}

/** The words of each clause, and what carries it out. */
function CharterView({ charter: { name, clauses } }: { charter: Charter }) {
  const { say } = useRailWords()
  return (
    <section dir="auto">
      <h3>{name}</h3>
      {clauses
        .filter(({ text }) => text !== null)
        .map(({ clauseId, label, text, carriers }) => (
          <details key={clauseId}>
            <summary>{label}</summary>
            <blockquote>{text}</blockquote>
            <p>{say(carriers.length > 0 ? 'rail.enforced' : 'rail.not-enforced')}</p>
            {carriers.length > 0 && <pre>{carriers.join('\n')}</pre>}
          </details>
        ))}
    </section>
  )
}

import { awaitsSeat } from '@nexus/governance/awaited-votes'
import { describeDecision, shownState } from '@nexus/governance/nvm/describe'
import { printable } from '@nexus/kit/printable'
import type { DecisionRow } from '@nexus/lib/directory/types'
import { Arbiters } from '../decision/arbiters.tsx'
import { type Dashboard, readDashboard, readRailProposals } from '../decision/dashboard-read.ts'
import { DecisionEvents } from '../decision/events.tsx'
import { SeatName } from '../decision/seats.tsx'
import { StateBadge, Tally } from '../decision/tally.tsx'
import { Listing } from '../lists/listing.tsx'
import { useListing } from '../lists/use-listing.ts'
import { readRails } from '../rail/opened.ts'
import { titleOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Badge } from '../ui/badge.tsx'
import { Card, Empty, Page, Split } from '../ui/layout.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Table } from '../ui/table.tsx'
import * as formats from '../words/formats.ts'

const MAX_EVENTS = 6

/** The governance dashboard. */
export function DecisionsPage() {
  const words = useRailWords()
  const { say } = words
  const { data, pending } = useLive('decisions', readDashboard)
  const past = useListing('past decisions', { orderBy: 'newest' }, (directory, query) =>
    directory.decisions({ ...query, isOpen: false }),
  )
  if (!data) return pending
  const { seats, open, unreadable } = data
  const decisions = [...open, ...(past.page?.rows ?? [])]
  const hasNvm = seats.length > 0
  const titles = new Map(decisions.map(({ id, calls }) => [id, titleOf(words, calls)]))
  return (
    <Page
      title={say('board.title')}
      lead={say(hasNvm ? 'board.lead' : 'board.no-nvm')}
      actions={
        <>
          {hasNvm && (
            <a className="button main" href="#/decision/new">
              {say('board.propose')}
            </a>
          )}
          <a className="button" href="#/stop">
            {say('stop.title')}
          </a>
        </>
      }
    >
      <Split
        aside={
          hasNvm && (
            <>
              <Seats seats={seats} open={open} />
              {decisions.length > 0 && <DecisionEvents max={MAX_EVENTS} titles={titles} />}
            </>
          )
        }
      >
        <h2 className="visually-hidden">{say('board.open')}</h2>
        {open.length + unreadable.length === 0 && <Empty>{say('home.no-decisions')}</Empty>}
        {unreadable.map(id => (
          <Card key={id} level={3} href={`#/decision/${id}`} title={say('decision.unreadable')} />
        ))}
        {open.map(decision => (
          <OpenDecision key={decision.id} decision={decision} seatCount={seats.length} />
        ))}
        <Rails />
        {past.page?.total !== 0 && (
          <Card title={say('board.past')}>
            <Listing list={past} route="decision">
              {rows => <PastDecisions past={rows} />}
            </Listing>
          </Card>
        )}
        {hasNvm && <Arbiters />}
      </Split>
    </Page>
  )
}

function OpenDecision({ decision, seatCount }: { decision: DecisionRow; seatCount: number }) {
  const words = useRailWords()
  const { say, locale } = words
  const { next, untrusted } = describeDecision({ ...decision, ballots: [] }, [])
  return (
    <Card
      level={3}
      href={`#/decision/${decision.id}`}
      title={titleOf(words, decision.calls)}
      side={<StateBadge state={shownState({ state: decision.state, next })} />}
    >
      {untrusted.rationale && (
        <p className="excerpt">
          <q dir="auto">{printable(untrusted.rationale.split('\n')[0] ?? '')}</q>
        </p>
      )}
      <Tally decision={decision} seatCount={seatCount} />
      <p className="source">
        {say(`class.${decision.class}`)} ·{' '}
        {next && `${say(`deadline.${next.kind}`)}: ${formats.moment(locale, next.endsAt)}`}
      </p>
    </Card>
  )
}

function PastDecisions({ past }: { past: readonly DecisionRow[] }) {
  const words = useRailWords()
  const { say, locale } = words
  const links = past.map(({ id, calls, state, openedAt, tally }) => ({
    href: `#/decision/${id}`,
    main: titleOf(words, calls),
    side: <StateBadge state={state} />,
    about: `${formats.day(locale, openedAt)} · ${say('board.result', { yes: tally.yes.length, vetoes: tally.veto.length })}`,
  }))
  return <Links links={links} />
}

function Seats({ seats, open }: Pick<Dashboard, 'seats' | 'open'>) {
  const { say, locale } = useRailWords()

  return (
    <Card title={say('board.seats')}>
      <Table
        label={say('board.seats')}
        rows={seats}
        rowKey={seat => seat.seatId}
        columns={[
          {
            title: say('board.institution'),
            cell: seat => (
              <SeatName seat={seat} note={say('board.term', { day: formats.day(locale, seat.termEndsAt) })} />
            ),
          },
          {
            title: say('board.awaited'),
            isNumeric: true,
            cell: seat =>
              seat.lapsed ? (
                <Badge tone="bad">{say('board.lapsed')}</Badge>
              ) : (
                formats.number(locale, `${open.filter(decision => awaitsSeat(decision, seat)).length}`)
              ),
          },
        ]}
      />
    </Card>
  )
}

function Rails() {
  const words = useRailWords()
  const { say } = words
  const { data, pending } = useLive('rails', suite => Promise.all([readRails(suite), readRailProposals(suite)]))
  if (!data) return pending
  const [rails, proposals] = data
  if (rails.length === 0) return null
  const links = proposals.map(({ rail, proposalId, calls }) => ({
    href: `#/proposal/${rail.id}/${proposalId}`,
    main: calls ? titleOf(words, calls) : say('decision.unreadable'),
    side: <bdi>{printable(rail.name)}</bdi>,
  }))
  return (
    <Card title={say('board.rails')}>
      <Links links={links} />
      <p className="actions">
        {rails.map(({ governor, name }) => (
          <a key={governor} className="button" href={`#/rail/${governor}`}>
            {say('rail.link', { rail: printable(name) })}
          </a>
        ))}
      </p>
    </Card>
  )
}

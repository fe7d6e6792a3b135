import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { listCommitteeHolds } from '@nexus/governance/disputes/committee-holds'
import { eventsNamed, readDisputeLog } from '@nexus/governance/disputes/log'
import { readStanding } from '@nexus/governance/disputes/standing'
import { readEvents } from '@nexus/runtime/events/read'
import { useState } from 'react'
import type { Hex } from 'viem'
import { atLeast } from '../chain/newest.ts'
import type { Suite } from '../chain/open.ts'
import { indexTitle } from '../index/phrases.ts'
import { Card, Page } from '../ui/layout.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { readingValue } from './reading-text.ts'
import { StateBadge } from './state-badge.tsx'
import { readReadingSummary } from './summary.ts'
import { nameWithoutFeed, useEvidenceWords } from './words.ts'

const PAGE_SIZE = 25

async function readRow(suite: Suite, aepId: Hex) {
  const [summary, standing] = await Promise.all([readReadingSummary(suite, aepId), readStanding(suite, aepId)])
  return { ...standing, ...summary }
}

type Row = Awaited<ReturnType<typeof readRow>>

async function readNewest(suite: Suite, count: number) {
  const filter = {
    address: suite.manifest.registry,
    abi: evidenceRegistryAbi,
    eventName: 'AepAnchored',
    strict: true,
  } as const
  const anchored = await atLeast(suite, { since: suite.chain.firstBlock, count: count + 1 }, fromBlock =>
    readEvents(suite.client, { ...filter, fromBlock }),
  )
  const newest = anchored.toReversed().slice(0, count)
  return {
    rows: await Promise.all(newest.map(({ args }) => readRow(suite, args.aepId))),
    hasMore: anchored.length > count,
  }
}

/** Those in dispute first, and then the newest. */
async function readContested(suite: Suite) {
  const [log, { timestamp }] = await Promise.all([readDisputeLog(suite), suite.client.getBlock()])
  const aepIds = new Set(eventsNamed(log, 'AepDisputed', 'HearingOpened').map(({ args }) => args.aepId))
  const [rows, holds] = await Promise.all([
    Promise.all([...aepIds].reverse().map(aepId => readRow(suite, aepId))),
    listCommitteeHolds(suite, Number(timestamp)),
  ])
  return {
    rows: [...rows.filter(({ isOpen }) => isOpen), ...rows.filter(({ isOpen }) => !isOpen).slice(0, PAGE_SIZE)],
    holds,
  }
}

function Rows({ rows, none }: { rows: readonly Row[]; none: string }) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const links = rows.map(({ aepId, feed, isVerdict, value, from, to, state, finalAt, isOpen }) => ({
    href: `#/evidence/${aepId}`,
    main: feed ? readingValue(words, feed, value) : nameWithoutFeed(words, isVerdict),
    side: <StateBadge state={state} />,
    about: [
      feed && indexTitle(words, feed),
      formats.period(locale, from, to),
      (isOpen || state === 'anchored') &&
        say(isOpen ? 'list.rule-by' : 'list.dispute-by', { time: formats.moment(locale, finalAt) }),
    ]
      .filter(Boolean)
      .join(' · '),
  }))
  return <Links links={links} none={none} />
}

/** The measurements that are contested, and the newest ones, which anybody can still dispute. */
export function ReadingsPage() {
  const { say, locale } = useEvidenceWords()
  const [count, setCount] = useState(PAGE_SIZE)
  const contested = useLive('contested readings', readContested)
  const newest = useLive(`newest readings ${count}`, suite => readNewest(suite, count))
  return (
    <Page title={say('home.measurements')} lead={say('list.lead')}>
      {contested.data?.holds.map(({ operator, configVersion, heldUntil }) => (
        <p key={`${configVersion} ${operator}`} className="notice tone-warm">
          <Who address={operator} />:{' '}
          {say('list.held', { committee: configVersion, time: formats.moment(locale, heldUntil) })}
        </p>
      ))}
      <Card title={say('list.contested')}>
        {contested.data ? <Rows rows={contested.data.rows} none={say('list.no-disputes')} /> : contested.pending}
      </Card>
      <Card title={say('list.newest')}>
        {newest.data ? <Rows rows={newest.data.rows} none={say('home.no-measurements')} /> : newest.pending}
        {newest.data?.hasMore && (
          <button type="button" onClick={() => setCount(2 * count)}>
            {say('list.older')}
          </button>
        )}
      </Card>
    </Page>
  )
}

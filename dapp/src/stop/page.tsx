import { FOR_EVER } from '@nexus/cover/onchain/brake'
import { endSalesAction, extendPauseAction } from '@nexus/governance/nvm/stops'
import { ActionButton } from '../actions/action-form.tsx'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { Badge } from '../ui/badge.tsx'
import { Card, Grid, Page } from '../ui/layout.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { type Part, readStops } from './read.ts'
import { ProposedStop, Stop } from './stop.tsx'

/** The parts that are stopped now and until when, and who can stop which. */
export function StopPage() {
  const { say, locale } = useRailWords()
  const { data, again, pending } = useLive('stops', readStops)
  if (!data) return pending
  const { parts, past } = data
  const links = past.map(({ decisionId, target, contract, pausedUntil, state }) => {
    const name = parts.find(({ address }) => address === target)?.name
    return {
      href: `#/decision/${decisionId}`,
      main: name ? say(`stop.${name}`) : (contract ?? target),
      about:
        pausedUntil === FOR_EVER
          ? say('stop.no-end')
          : say(state === 'paused' ? 'stop.is-until' : 'stop.was-until', {
              until: formats.moment(locale, pausedUntil),
            }),
    }
  })
  return (
    <Page eyebrow={<a href="#/decisions">{say('board.title')}</a>} title={say('stop.title')} lead={say('stop.text')}>
      <Grid columns={2}>
        {parts.map(part => (
          <PartView key={part.name} part={part} changed={again} />
        ))}
        <Card title={say('stop.past')}>
          <Links links={links} none={say('stop.none')} />
        </Card>
      </Grid>
    </Page>
  )
}

function PartView({ part, changed }: { part: Part; changed: () => void }) {
  const { say, locale } = useRailWords()
  const { name, pausedUntil, stoppedUntil, open } = part
  const hasNvm = useSuite().manifest.governance !== undefined
  const hasSales = name === 'pools' || name === 'facilities'
  return (
    <Card
      title={say(`stop.${name}`)}
      side={
        stoppedUntil === null ? (
          <Badge tone={open.length > 0 ? 'warm' : 'good'}>{say(open.length > 0 ? 'stop.asked' : 'stop.runs')}</Badge>
        ) : (
          <Badge tone="bad">
            {stoppedUntil === FOR_EVER
              ? say('stop.no-end')
              : say('stop.until', { until: formats.moment(locale, stoppedUntil) })}
          </Badge>
        )
      }
    >
      {stoppedUntil !== pausedUntil && <p>{say('stop.covered')}</p>}
      {open.map(stop => (
        <ProposedStop key={stop.view.id} stop={stop} />
      ))}
      {stoppedUntil !== FOR_EVER && (
        <div className="actions">
          <Stop part={part} changed={changed} />
          {hasNvm && pausedUntil !== null && (
            <>
              <ActionButton action={extendPauseAction} given={{ part: name }} only="wallets" />
              {hasSales && <ActionButton action={endSalesAction} given={{ part: name }} only="wallets" />}
            </>
          )}
        </div>
      )}
    </Card>
  )
}

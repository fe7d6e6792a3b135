import { collectPayouts, forfeitMilestones, releaseMilestone } from '@nexus/funding/actions/payouts'
import { listMilestones } from '@nexus/funding/chain/milestones'
import type { MoneyEntry } from '@nexus/funding/chain/money'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { Milestone } from 'lucide'
import { ActionButton } from '../actions/action-form.tsx'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { Row, Rows } from '../ui/row.tsx'
import * as formats from '../words/formats.ts'
import { type Named, Subject } from './application.tsx'
import { Decide } from './decide.tsx'
import { withNames } from './naming.ts'
import type { RoundState } from './read.ts'
import type { Way } from './roles.ts'
import { useRoundWords } from './words.ts'

const TONES = { waiting: 'neutral', released: 'warm', paid: 'good', forfeited: 'bad' } as const

interface MilestonesProps {
  state: RoundState
  project: ProjectOnChain
  /** The project's entries of the round's money. */
  money: readonly MoneyEntry[]
  named: Named
  reviews: Way
  changed(): void
}

/** The parts of a project's match. Until the match is final, their amounts are estimates. */
export function Milestones({
  state: { description, round, asset },
  project,
  money,
  named,
  reviews,
  changed,
}: MilestonesProps) {
  const { say, locale } = useRoundWords()
  const { projectId, released } = project
  const isFinal = round.status === 'matched'
  const matched = description.projects[projectId]?.matchedAssets ?? 0n
  const milestones = isFinal && matched === 0n ? [] : listMilestones(round.terms.milestoneBps, project, matched)
  const next = isFinal ? milestones.find(({ state }) => state === 'waiting') : undefined
  const isDue = money.some(({ kind }) => kind === 'due-to-projects')
  const given = { round: round.address, project: `${projectId}` }
  const form = { changed, children: <Subject {...named} /> }
  return (
    <Card id="milestones" title={say('milestones.title')}>
      {milestones.length === 1 && <p>{say('milestones.one')}</p>}
      {milestones.length > 1 && milestones.some(({ state }) => state === 'waiting') && (
        <p>{say('milestones.text', { time: formats.moment(locale, round.terms.payoutUntil) })}</p>
      )}
      {milestones.length === 0 && <p>{say('milestones.none')}</p>}
      <Rows>
        {milestones.map(({ number, assets, state }) => (
          <Row
            key={number}
            icon={Milestone}
            tone={TONES[state]}
            title={
              <span key={`${assets}`}>
                {say('milestones.number', { number })} {formats.about(locale, assets, asset)}
              </span>
            }
            detail={<Badge tone={TONES[state]}>{say(isFinal ? `milestones.${state}` : 'milestones.estimate')}</Badge>}
          >
            {number > 1 && (
              <Decide
                {...form}
                way={reviews}
                action={withNames(releaseMilestone, named.names)}
                given={{ ...given, milestone: `${number}` }}
                isOffered={number === next?.number}
                isMain
              />
            )}
          </Row>
        ))}
      </Rows>
      <div className="actions">
        <ActionButton
          {...form}
          occasion={released}
          isSameRequest={() => false}
          action={withNames(collectPayouts, named.names)}
          given={{ ...given, to: '' }}
          isOffered={isDue}
          isMain
        />
        <Decide
          {...form}
          way={reviews}
          action={withNames(forfeitMilestones, named.names)}
          given={given}
          isOffered={next !== undefined}
        />
      </div>
    </Card>
  )
}

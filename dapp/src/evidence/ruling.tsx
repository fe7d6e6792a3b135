import { collect, hear, hold } from '@nexus/governance/disputes/actions'
import { rulingTitle } from '@nexus/governance/disputes/history'
import { say as disputeSay } from '@nexus/governance/disputes/messages'
import { isRuler } from '@nexus/governance/disputes/ruler'
import { accuse } from '@nexus/staking/proofs/accuse'
import { Landmark } from 'lucide'
import { lazy, Suspense } from 'react'
import { ActionButton } from '../actions/action-form.tsx'
import { useSay } from '../actions/say.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { TimeLeft } from '../ui/time-left.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import { faultKey } from './fault.ts'
import type { Report, ReportProps } from './report.ts'
import { useEvidenceWords } from './words.ts'

export const RULING_CARD = 'ruling'

/** Rulings need the interfaces of all contracts, and few readers rule. */
const RulerButtons = lazy(async () => ({ default: (await import('./ruler-buttons.tsx')).RulerButtons }))

/** Where the case stands, until when, and what silence does. */
function useStandingText(report: Report): string {
  const { say, locale } = useEvidenceWords()
  const render = useSay()
  const { standing, view, stakes, isAtFault, needsCommittee } = report
  const { hearing } = view
  const isRunning = hearing?.state === 'drawing' || hearing?.state === 'sitting'
  const finding = hearing?.finding
  const sentences = [
    standing.isOpen && say(view.decidedBy === 'panel' ? 'ruling.panel' : 'ruling.seats'),
    standing.isOpen && render(disputeSay('upheldBySilence', { time: { at: standing.finalAt } })),
    stakes?.paysEarlyAt !== undefined && render(disputeSay('paysEarly', { time: { at: stakes.paysEarlyAt } })),
    hearing && say(isRunning ? 'hearing.open' : `hearing.${hearing.state as 'undecided'}`), // the others have texts too
    finding && say(`finding.${finding.state}`, { time: formats.moment(locale, finding.executableAt) }),
    hearing?.holdWarning && render(disputeSay('holdUsed')),
    standing.hasTimedOut && say('ruling.timed-out'),
    isAtFault && say(faultKey(report)),
    standing.isOpen && view.decidedBy === 'panel' && report.lacksArbiters && say('ruling.no-arbiters'),
    !isAtFault && report.isSuspect && report.isLiable && !finding && say('ruling.suspect'),
    needsCommittee && say('ruling.closed'),
  ]
  return sentences.filter(Boolean).join(' ') || say(stakes ? 'ruling.over' : 'ruling.none')
}

/** The ruling on a measurement, and every step that somebody can take towards it or after it. */
export function Ruling({ evidence, report, changed }: ReportProps) {
  const { say, locale } = useEvidenceWords()
  const render = useSay()
  const account = useOwnAccount()
  const ruler = useLive(`rules ${account}`, async suite => account !== null && isRuler(suite, account, report.now))
  const text = useStandingText(report)
  const { view, standing, decisions, stakes, canBeAccused, canBeCollected, canBeHeard } = report
  const { aepId, hearing, holdAssets, cost } = view
  const given = { aepId }
  if (!stakes && !canBeHeard && !report.isSuspect) return null
  const awaitsRuler = standing.isOpen || hearing?.finding?.state === 'waiting'
  return (
    <Card
      id={RULING_CARD}
      title={say(stakes ? 'ruling.title' : 'hearing.title')}
      side={standing.isOpen && <TimeLeft until={report.ruleBy ?? standing.finalAt} now={report.now} />}
    >
      <p key={text}>{text}</p>
      {report.timing && ruler.data && <p className="source">{render(report.timing)}</p>}
      <Rows>
        {decisions.map(({ id, kind, hasPassed }) => (
          <Row
            key={id}
            icon={Landmark}
            href={`#/decision/${id}`}
            title={render(rulingTitle(kind))}
            detail={say(hasPassed ? 'ruling.passed' : 'ruling.vote')}
          />
        ))}
      </Rows>
      {ruler.error !== undefined && ruler.pending}
      {awaitsRuler && !account && <p className="source">{say('ruling.sign-in')}</p>}
      <div className="actions">
        <Suspense>{ruler.data && <RulerButtons evidence={evidence} report={report} changed={changed} />}</Suspense>
        {stakes && (
          <>
            <ActionButton
              action={accuse}
              given={{ reading: aepId, proof: '' }}
              changed={changed}
              isOffered={canBeAccused}
            />
            <ActionButton action={collect} given={given} changed={changed} isOffered={canBeCollected} />
            <ActionButton action={hold} given={given} changed={changed} isOffered={holdAssets !== null && !ruler.data}>
              {cost && holdAssets !== null && (
                <p>{say('object.cost', { amount: formats.amount(locale, holdAssets, cost.asset) })}</p>
              )}
            </ActionButton>
          </>
        )}
        <ActionButton action={hear} given={given} changed={changed} isOffered={canBeHeard} />
      </div>
    </Card>
  )
}

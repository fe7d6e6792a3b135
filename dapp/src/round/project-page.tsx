/** An application, and the project that it becomes. */

import type { HistoryEntry } from '@nexus/actions/reasons'
import type { Applicant } from '@nexus/funding/chain/applicants'
import { parseDossier } from '@nexus/funding/chain/dossier'
import { isSettled } from '@nexus/funding/chain/money'
import { roundPage } from '@nexus/funding/chain/parts'
import { takesProgress } from '@nexus/funding/chain/progress'
import { inputError } from '@nexus/kit/errors'
import { dataText } from '@nexus/kit/published-text'
import type { Address } from 'viem'
import { History } from '../actions/history.tsx'
import type { Suite } from '../chain/open.ts'
import { Dock } from '../ui/dock.tsx'
import { Figure } from '../ui/figure.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { keepOnce } from '../ui/read.ts'
import { Share } from '../ui/share.tsx'
import { Stats } from '../ui/stats.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { Admission } from './admission.tsx'
import { Amounts } from './amounts.tsx'
import { ApplicationText, Namesakes, Status } from './application.tsx'
import { useBasket } from './basket.ts'
import { ProjectPicture } from './donor/picture.tsx'
import { EarlyNote, useEarlyThenWhole } from './donor/use-early.tsx'
import { Give, GiveDock, isBasketInUse } from './give.tsx'
import { readHistory } from './history.ts'
import { Milestones } from './milestones.tsx'
import { Money } from './money.tsx'
import { useApplicationText, useNames } from './names.ts'
import { phaseText } from './phase.ts'
import { Phases } from './phases.tsx'
import { ProjectSteps } from './project-steps.tsx'
import { findApplicant, type RoundView, readRoundView } from './read-page.ts'
import { RemovedNote } from './removed.tsx'
import { Reviewer } from './reviewer.tsx'
import { useRoles } from './roles.ts'
import { useRoundWords } from './words.ts'

interface ProjectView {
  view: RoundView
  applicant: Applicant
  history: HistoryEntry[]
  canReport: boolean
}

async function readProject(suite: Suite, address: Address, id: string): Promise<ProjectView> {
  const view = await readRoundView(suite, address)
  const applicant = findApplicant(view.applicants, id)
  if (!applicant) throw inputError('no-such-round', `the round ${address} has no such application or project`)
  const [history, canReport] = await Promise.all([
    readHistory(suite, view, applicant),
    keepOnce('takes progress', () => takesProgress(suite)),
  ])
  return { view, applicant, history, canReport }
}

/** @param id the account that applied, or the number of its project */
export function ProjectPage({ address, id }: { address: Address; id: string }) {
  const read = useEarlyThenWhole(`project ${address} ${id}`, address, suite => readProject(suite, address, id))
  const { early, error, again } = read
  const applicant = early && findApplicant(early.applicants, id)
  const data = read.data ?? (early && applicant && { view: early, applicant, history: [], canReport: false })
  if (!data) return read.pending
  return <ProjectScreen key={`${address} ${id}`} {...data} hasFailed={error !== undefined} changed={again} />
}

function ProjectScreen(props: ProjectView & { hasFailed: boolean; changed(): void }) {
  const { view, applicant, history, canReport, hasFailed, changed } = props
  const words = useRoundWords()
  const { say, locale } = words
  const { state } = view
  const { round, asset, description, isEarly } = state
  const { picture } = parseDossier(useApplicationText(applicant) ?? null)
  const names = useNames(view.applicants)
  const roles = useRoles(round.terms.reviewer)
  const named = { round: round.address, applicant, names }
  const { projectId, recipient, proposed, heldUntil, earlier, status } = applicant
  const project = status === 'accepted' && round.phase !== 'cancelled' ? round.projects[projectId ?? -1] : undefined
  const matched = description.projects[projectId ?? -1]?.matchedAssets ?? 0n
  const title = names.nameOf(applicant)
  const basket = useBasket(state, view.isOpen)
  const isOpen = view.isOpen && project !== undefined
  const money = view.money.filter(entry => entry.projectId === projectId)
  const isPaid = isSettled(round, money)
  function describeState(): string {
    if (status === 'rejected') return say('project.rejected')
    if (status === 'waiting' && round.phase !== 'application') return say('project.unreviewed')
    if (status === 'removed')
      return say(money.some(({ kind }) => kind === 'due-to-donors') ? 'project.out' : 'project.out-returned')
    return project && isPaid && !round.hasLapsed ? say('project.paid') : phaseText(words, round)
  }
  const giving = { state, basket, names, isOpen, changed }
  return (
    <Page
      className="round"
      eyebrow={
        <>
          <a href={roundPage(round.address)}>
            <bdi>{dataText(round.terms.metadataURI) || say('round.unnamed')}</bdi>
          </a>{' '}
          <Status applicant={applicant} phase={round.phase} />
        </>
      }
      title={<bdi>{title}</bdi>}
      lead={describeState()}
      figures={
        project && (
          <Stats
            items={[
              {
                label: say(description.isMatchFinal ? 'project.matched' : 'project.so-far'),
                value: isEarly ? '…' : <Figure>{formats.about(locale, matched, asset)}</Figure>,
              },
              {
                label: say('round.given'),
                value: <Figure>{formats.about(locale, project.contributed, asset)}</Figure>,
              },
              { label: say('round.gifts'), value: formats.number(locale, `${project.contributors}`) },
            ]}
          />
        )
      }
    >
      <Money state={state} entries={money} />
      <Phases round={round} isPaid={isSettled(round, project ? money : view.money)} />
      {project && <RemovedNote view={view} projectId={project.projectId} />}
      {isEarly && <EarlyNote hasFailed={hasFailed} />}
      <Namesakes {...named} />
      {heldUntil > round.timestamp && (
        <p role="note" className="warning">
          {say('project.held', { until: formats.moment(locale, heldUntil) })}
        </p>
      )}
      <Split
        aside={
          <>
            {(isOpen || isBasketInUse(state)) && <Give {...giving} />}
            {!isEarly && <History entries={history} />}
          </>
        }
      >
        {isOpen && <Admission view={view} />}
        {isOpen && (
          <Card id="amounts" title={say('give.title')}>
            <Amounts basket={basket} projectId={project.projectId} title={title} />
          </Card>
        )}
        <Card title={say('application.title')} side={<Share title={title} />}>
          {project && <ProjectPicture round={round.address} picture={picture} />}
          {!(isEarly && applicant.uri === '') && <ApplicationText application={applicant} />}
          {earlier.map((application, n) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the same text can be sent twice, and the order never changes
            <details key={n}>
              <summary>{say('application.earlier', { number: n + 1 })}</summary>
              <ApplicationText application={application} />
            </details>
          ))}
        </Card>
        <Card id="people" title={say('project.people-title')}>
          <Facts
            rows={[
              [say('project.recipient'), <Who isFull key="paid" address={recipient} />],
              proposed && [
                say('project.proposed', { time: formats.moment(locale, proposed.from) }),
                <Who isFull key="proposed" address={proposed.account} />,
              ],
              [say('run.reviewer'), <Reviewer key="reviewer" view={view} />],
            ]}
          />
          {roles.problem}
          {!isEarly && <ProjectSteps {...{ round, named, roles, canReport, isPaid, changed }} />}
        </Card>
        {project && !isEarly && <Milestones {...{ state, project, money, named, changed }} reviews={roles.reviews} />}
      </Split>
      {isOpen && <GiveDock {...giving} amountsId="amounts" />}
      {status === 'waiting' && round.phase === 'application' && roles.reviews && (
        <Dock title={say('status.waiting')} action={say('project.decide')} target="people" />
      )}
      {project && description.isMatchFinal && !isPaid && (
        <Dock
          title={formats.about(locale, matched, asset)}
          detail={say('card.final')}
          action={say('milestones.title')}
          target="milestones"
        />
      )}
    </Page>
  )
}

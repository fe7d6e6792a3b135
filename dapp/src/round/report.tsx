import { MAX_PROJECT_TEXT } from '@nexus/funding/chain/dossier'
import { planProgress, takesProgress } from '@nexus/funding/chain/progress'
import { type ProjectFigures, type ReportedProject, reportRound } from '@nexus/funding/chain/report'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Field } from '../ui/form.tsx'
import { useLive } from '../ui/live.tsx'
import { Table } from '../ui/table.tsx'
import { Action } from '../wallet/action.tsx'
import { Impossible } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { useTitle } from './project.tsx'
import { type RoundState, readRoundState } from './read.ts'
import { useRoundWords } from './words.ts'

const Name = ({ project }: { project: ProjectOnChain }) => <>{useTitle(project)}</>

export function Report({ state: { round, asset } }: { state: RoundState }) {
  const { say, locale } = useRoundWords()
  const { data, again, pending } = useLive(`report ${round.address}`, async suite => ({
    ...(await reportRound(suite, (await readRoundState(suite, round.address)).description)),
    canReport: await takesProgress(suite),
  }))
  if (!data) return pending
  type Row = ProjectFigures & { projectId?: number }
  function nameOf({ projectId }: Row) {
    if (projectId === undefined) return say('report.all')
    const project = round.projects[projectId]
    return project ? <Name project={project} /> : say('project.unnamed', { number: projectId })
  }
  const money = (title: string, field: Exclude<keyof ProjectFigures, 'donorCount'>) => ({
    title,
    cell: (row: Row) => formats.amount(locale, row[field], asset),
    isNumeric: true,
  })
  const rejected = data.applications.filter(({ status }) => status === 'rejected')
  const reporting = data.projects.filter(({ progress }) => progress.length > 0)
  return (
    <>
      <Table<Row>
        label={say('report.title')}
        rows={[...data.projects, data.total]}
        rowKey={({ projectId }) => projectId ?? 'all'}
        columns={[
          { title: say('projects.title'), cell: nameOf },
          { title: say('project.people'), cell: row => formats.number(locale, `${row.donorCount}`), isNumeric: true },
          money(say('project.given'), 'donatedAssets'),
          money(say(round.status === 'matched' ? 'project.matched' : 'project.estimate'), 'matchedAssets'),
          money('COCM', 'cocmAssets'),
          money(say('report.forfeited'), 'forfeitedAssets'),
          money(say('report.paid'), 'paidAssets'),
        ]}
      />
      <p>{say('report.cocm')}</p>
      {rejected.length > 0 && <h3>{say('report.rejected')}</h3>}
      {rejected.map(({ applicant, dossierHash, name }) => (
        <p key={applicant + dossierHash} dir="auto">
          {name ?? formats.short(applicant)}
        </p>
      ))}
      {reporting.map(project => (
        <section key={project.projectId}>
          <h3>{nameOf(project)}</h3>
          {project.progress.map(({ transaction, reportedAt, text }) => (
            <p key={transaction + text} className="project-text">
              <strong>{formats.day(locale, reportedAt)}</strong> <bdi>{text}</bdi>
            </p>
          ))}
        </section>
      ))}
      {data.canReport && <ProgressForm round={round} projects={data.projects} changed={again} />}
    </>
  )
}

interface ProgressProps {
  round: RoundState['round']
  projects: readonly ReportedProject[]
  changed(): void
}

function ProgressForm({ round, projects, changed }: ProgressProps) {
  const { say } = useRoundWords()
  const suite = useSuite()
  return (
    <Action
      changed={changed}
      plan={async (account, typed) => {
        const own = projects.find(({ recipient }) => isAddressEqual(recipient, account))
        if (!own) throw new Impossible(say('progress.text'))
        if (!typed('words')) throw new Impossible(say('apply.nothing'))
        return [await planProgress(suite, round.address, own.projectId, typed('words'))]
      }}
      name={`progress.${round.address}`}
      button={say('progress.title')}
      text={say('progress.text')}
      result={say('progress.done')}
    >
      <Field label={say('apply.words')} name="words" rows={6} maxLength={MAX_PROJECT_TEXT} />
    </Action>
  )
}

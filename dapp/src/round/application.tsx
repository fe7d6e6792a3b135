/** The parts by which every page shows an application: its state, its whole text, who is paid, and who else has its name. */

import type { Applicant } from '@nexus/funding/chain/applicants'
import { parseDossier } from '@nexus/funding/chain/dossier'
import { roundPage } from '@nexus/funding/chain/parts'
import type { Application, PhaseName } from '@nexus/funding/chain/round'
import { parsePictureUrl, withoutPictureLine } from '@nexus/funding/pictures/reference'
import type { Address } from 'viem'
import { Markdown } from '../actions/markdown.tsx'
import { Badge } from '../ui/badge.tsx'
import { Facts } from '../ui/lists.tsx'
import { Loading } from '../ui/loading.tsx'
import { Who } from '../ui/who.tsx'
import { type Names, useApplicationText } from './names.ts'
import { useRoundWords } from './words.ts'
import './round.css'

const TONES = { waiting: 'warm', unreviewed: 'neutral', rejected: 'bad', accepted: 'good', removed: 'bad' } as const

export function Status({ applicant: { status }, phase }: { applicant: Applicant; phase: PhaseName }) {
  const shown = status === 'waiting' && phase !== 'application' ? 'unreviewed' : status
  return <Badge tone={TONES[shown]}>{useRoundWords().say(`status.${shown}`)}</Badge>
}

export function ApplicationText({ application }: { application: Application }) {
  const { say } = useRoundWords()
  const text = useApplicationText(application)
  const { uri, dossierHash } = application
  if (text === undefined) return <Loading />
  const pictureUrl = parsePictureUrl(parseDossier(text).picture?.url ?? '')
  return (
    <>
      {text === null ? (
        <p role="note" className="warning">
          {say('application.unread')} <code>{dossierHash}</code>
        </p>
      ) : (
        <Markdown text={withoutPictureLine(text)} />
      )}
      {pictureUrl && (
        <p>
          <a href={pictureUrl} rel="noreferrer">
            {say('picture.link', { host: new URL(pictureUrl).host })}
          </a>
        </p>
      )}
      {uri.startsWith('https://') && (
        <p>
          <a href={uri} rel="noreferrer">
            {say('project.read')}
          </a>
        </p>
      )}
    </>
  )
}

export interface Named {
  round: Address
  applicant: Applicant
  names: Names
}

export function Namesakes({ round, applicant, names }: Named) {
  const { say } = useRoundWords()
  const namesakes = names.namesakesOf(applicant)
  if (namesakes.length === 0) return null
  return (
    <div role="note" className="warning">
      <p>{say('namesake.text')}</p>
      {namesakes.map(({ other, isEarlier }) => (
        <p key={other.applicant} className="said">
          <a href={roundPage(round, other.applicant)}>{say(isEarlier ? 'namesake.earlier' : 'namesake.later')}</a>{' '}
          <code>{other.recipient}</code>
        </p>
      ))}
    </div>
  )
}

/** Stands above each form about an application or a project. */
export function Subject(named: Named) {
  const { say } = useRoundWords()
  const { applicant, names } = named
  return (
    <>
      <Facts
        rows={[
          [say('project.title'), <bdi key="name">{names.nameOf(applicant)}</bdi>],
          [say('project.recipient'), <Who isFull key="account" address={applicant.recipient} />],
        ]}
      />
      <Namesakes {...named} />
    </>
  )
}

/** For a form on another page than the project's. */
export const WholeApplication = (named: Named) => (
  <div className="application">
    <Subject {...named} />
    <div className="reason">
      <ApplicationText application={named.applicant} />
    </div>
  </div>
)

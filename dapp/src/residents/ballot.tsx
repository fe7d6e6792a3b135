import { dossierOf } from '@nexus/funding/chain/dossier'
import { type ProjectOnChain, readRound } from '@nexus/funding/chain/round'
import { type CreditChoice, MAX_CHOICES, planBallot, readBallot } from '@nexus/funding/residents/ballot'
import type { Credits } from '@nexus/funding/residents/credits'
import { dataText } from '@nexus/kit/published-text'
import { useState } from 'react'
import { Paged } from '../lists/paged.tsx'
import { PAGE_SIZE } from '../lists/use-listing.ts'
import { useTitle } from '../round/project.tsx'
import { roundsOn } from '../round/read.ts'
import { Avatar } from '../ui/avatar.tsx'
import { useLive } from '../ui/live.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { asDecoded } from '../wallet/worded-call.ts'
import * as formats from '../words/formats.ts'
import { useResidentWords } from './words.ts'
import '../ui/pinned.css'
import './residents.css'

interface Props {
  credits: Credits
  /** Of the resident. */
  id: number
}

export function RoundBallot({ credits, id }: Props) {
  const { say, locale } = useResidentWords()
  const { round, terms, phase, isFunded } = credits
  function content() {
    if (phase === 'application') return <p>{say('not-yet', { time: formats.moment(locale, terms.contributeFrom) })}</p>
    return isFunded ? <Ballot credits={credits} id={id} /> : <p role="alert">{say('not-funded')}</p>
  }
  return (
    <section className="resident-ballot">
      <h2>
        <bdi>{dataText(terms.metadataURI) || say('round')}</bdi>
      </h2>
      {content()}
      <p>
        <a href={`#/round/${round}`}>{say('results')}</a>
      </p>
    </section>
  )
}

const sumOf = (choices: readonly CreditChoice[]) => choices.reduce((sum, { credits }) => sum + credits, 0)

function Ballot({ credits, id }: Props) {
  const { say, locale } = useResidentWords()
  const { round, creditsEach, terms } = credits
  const { data, again, pending } = useLive(`ballot ${round} ${id}`, suite =>
    Promise.all([readRound(roundsOn(suite), round), readBallot(suite, credits, id)]),
  )
  const [draft, setDraft] = useState<readonly CreditChoice[]>()
  if (!data) return pending
  const [{ projects }, cast] = data
  const isIn = ({ projectId }: { projectId: number }) => projects[projectId]?.status === 'accepted'
  const choices = (draft ?? cast.choices).filter(isIn).filter(one => one.credits > 0)
  const left = creditsEach - sumOf(choices)
  const until = formats.moment(locale, terms.contributeUntil)
  async function plan() {
    if (choices.length === 0 && !cast.isCounted) throw new Impossible(say('nothing'))
    if (choices.length > MAX_CHOICES) throw new Impossible(say('too-many', { max: MAX_CHOICES }))
    return asDecoded([planBallot(credits, choices)])
  }
  const counted = cast.isCounted ? sumOf(cast.choices.filter(isIn)) : 0
  return (
    <>
      <p>
        {say('offer', {
          count: creditsEach,
          worth: formats.amount(locale, credits.creditAssets, credits.asset),
          until,
        })}
      </p>
      {counted > 0 && <p key={counted}>{say('counted', { count: counted })}</p>}
      <Sending
        only="passkey"
        name={`ballot.${round}.${id}`}
        label={say('send')}
        isPinned
        beside={
          <strong role="status">
            <span key={left}>{say('left', { count: left })}</span>
          </strong>
        }
        plan={plan}
        isSameRequest={() => false}
        changed={again}
        result={say('done', { until })}
      >
        <Paged
          name={`ballot ${round}`}
          rows={projects.filter(isIn)}
          findBy={project => [dossierOf(project).name ?? '']}
        >
          {shown => (
            <ul className="credit-choices">
              {shown.map(project => {
                const { projectId } = project
                const others = choices.filter(one => one.projectId !== projectId)
                const set = (count: number) => setDraft([...others, { projectId, credits: count }])
                return (
                  <Choice
                    key={projectId}
                    project={project}
                    count={sumOf(choices) - sumOf(others)}
                    left={left}
                    set={set}
                  />
                )
              })}
            </ul>
          )}
        </Paged>
        {projects.filter(isIn).length > PAGE_SIZE && (
          <Rows>
            {projects.map(project => {
              const count = choices.find(one => one.projectId === project.projectId)?.credits
              return count && <Chosen key={project.projectId} project={project} count={count} />
            })}
          </Rows>
        )}
      </Sending>
      <p className="source">{say('privacy')}</p>
    </>
  )
}

/** A ballot with several pages repeats all choices above its button. */
const Chosen = ({ project, count }: { project: ProjectOnChain; count: number }) => (
  <Row address={project.recipient} title={<bdi>{useTitle(project)}</bdi>}>
    <strong key={count}>{count}</strong>
  </Row>
)

function Choice({
  project,
  count,
  left,
  set,
}: {
  project: ProjectOnChain
  count: number
  left: number
  set(count: number): void
}) {
  const { say } = useResidentWords()
  const title = useTitle(project)
  const { description } = dossierOf(project)
  return (
    <li className="card">
      <h3 translate="yes">
        <Avatar address={project.recipient} />
        {title}
      </h3>
      {description && (
        <p dir="auto" translate="yes">
          {description}
        </p>
      )}
      <div className="credit-stepper">
        <button
          type="button"
          aria-label={say('less', { project: title })}
          disabled={count === 0}
          onClick={() => set(count - 1)}
        >
          −
        </button>
        <output>{count}</output>
        <button
          type="button"
          aria-label={say('more', { project: title })}
          disabled={left <= 0}
          onClick={() => set(count + 1)}
        >
          +
        </button>
      </div>
    </li>
  )
}

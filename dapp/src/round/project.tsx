import { dossierOf } from '@nexus/funding/chain/dossier'
import { roundPage } from '@nexus/funding/chain/parts'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { printable } from '@nexus/kit/printable'
import { Markdown } from '../actions/markdown.tsx'
import { Avatar } from '../ui/avatar.tsx'
import { Badge } from '../ui/badge.tsx'
import { Bar } from '../ui/bar.tsx'
import { Figure } from '../ui/figure.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { Amounts } from './amounts.tsx'
import type { Named } from './application.tsx'
import { Art } from './art.tsx'
import type { Basket } from './basket.ts'
import { ProjectPicture } from './donor/picture.tsx'
import { readDossier } from './dossier.ts'
import type { RoundView } from './read-page.ts'
import { RemovedNote } from './removed.tsx'
import { useRoundWords } from './words.ts'

/** A text that is on chain is there at once. */
const useDossier = ({ uri, dossierHash }: ProjectOnChain) =>
  useRead(`dossier ${dossierHash} ${uri}`, () => readDossier(uri, dossierHash)).data ?? dossierOf({ uri, dossierHash })

/** As the project calls itself, in the document that was reviewed. */
export function useTitle(project: ProjectOnChain): string {
  const { say, language } = useRoundWords()
  const { name } = useDossier(project)
  if (!name) return say('project.unnamed', { number: project.projectId })
  const shown = printable(name)
  return language === 'ar' ? `\u2068${shown}\u2069` : shown // so that quotes and dots around it stay in their place
}

const MAX_EXCERPT = 140

/** The beginning of the first paragraph. The project's page has the whole text. */
function excerptOf(description: string): string {
  const letters = [...(description.split(/\n\s*\n/)[0] ?? '')]
  return letters.length > MAX_EXCERPT ? `${letters.slice(0, MAX_EXCERPT).join('')}…` : letters.join('')
}

interface ProjectProps {
  view: RoundView
  project: ProjectOnChain
  named: Named
  basket: Basket
  /** Gifts and match of the project that has most, which fill its bar. */
  mostAssets: bigint
}

export function Project({ view, project, named, basket, mostAssets }: ProjectProps) {
  const { round, asset, isEarly } = view.state
  const { say, locale } = useRoundWords()
  const title = useTitle(project)
  const { description, picture } = useDossier(project)
  const { projectId, recipient, status, contributed, contributors, heldUntil } = project
  const isFinal = round.status === 'matched'
  const isCancelled = round.status === 'cancelled'
  const matched = basket.estimates[projectId]?.matchedAssets ?? 0n
  const isUnmatched =
    round.terms.variant === 'cocm' &&
    matched === 0n &&
    contributors > 0 &&
    round.poolAssets > 0n &&
    !(isEarly || isCancelled || round.hasLapsed)
  const match = formats.about(locale, matched, asset)
  const kind = say(
    isFinal
      ? 'card.final'
      : basket.gifts.size > 0 && basket.donor !== 'unconfirmed'
        ? 'card.with-gifts'
        : 'card.so-far',
  )
  const given = say('card.given', { amount: formats.about(locale, contributed, asset), count: contributors })
  return (
    <li className={`card project ${basket.gifts.has(projectId) ? 'chosen' : ''}`}>
      <ProjectPicture round={round.address} picture={status === 'accepted' ? picture : undefined}>
        <Art address={recipient} />
      </ProjectPicture>
      <Avatar address={recipient} />
      <h3>
        <a href={roundPage(round.address, named.applicant.applicant)}>
          <bdi>{title}</bdi>
        </a>
      </h3>
      {named.names.namesakesOf(named.applicant).length > 0 && (
        <p className="said">
          <Badge tone="warm">{say('namesake.badge')}</Badge> <code>{recipient}</code>
        </p>
      )}
      {isEarly && project.uri === '' && (
        <p className="said">
          <code>{recipient}</code>
        </p>
      )}
      <div className="excerpt">{description && <Markdown text={excerptOf(description)} />}</div>
      {heldUntil > round.timestamp && <p>{say('project.held', { until: formats.day(locale, heldUntil) })}</p>}
      {status !== 'accepted' ? (
        <p>{say(contributors > 0 ? 'project.out' : 'project.out-returned')}</p>
      ) : (
        <>
          {!isEarly && !isCancelled && (
            <>
              <p className="match">
                <strong>
                  <Figure>{match}</Figure>
                </strong>{' '}
                <small key={kind}>{kind}</small>
              </p>
              <Bar
                label={`${given}; ${match} ${kind}`}
                segments={[
                  { value: Number(contributed), tone: 'accent' },
                  { value: Number(matched), tone: 'warm' },
                ]}
                max={Number(mostAssets)}
              />
            </>
          )}
          {!isCancelled && <small key={given}>{given}</small>}
          {isUnmatched && <p className="source">{say('cocm.zero')}</p>}
          <RemovedNote view={view} projectId={projectId} />
          {view.isOpen && <Amounts basket={basket} projectId={projectId} title={title} />}
        </>
      )}
    </li>
  )
}

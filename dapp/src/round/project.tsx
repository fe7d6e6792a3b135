import type { Asset } from '@nexus/actions/asset'
import type { ProjectEstimate } from '@nexus/funding/chain/estimate'
import { roundPage } from '@nexus/funding/chain/parts'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { Markdown } from '../actions/markdown.tsx'
import { AmountField } from '../ui/amount.tsx'
import { Badge } from '../ui/badge.tsx'
import { Bar } from '../ui/bar.tsx'
import { Facts } from '../ui/lists.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import type { Named } from './application.tsx'
import { readDossier } from './dossier.ts'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

const useDossier = ({ uri, dossierHash }: ProjectOnChain) =>
  useRead(`dossier ${dossierHash} ${uri}`, () => readDossier(uri, dossierHash)).data

/** As the project calls itself, in the document that was reviewed. */
export function useTitle(project: ProjectOnChain): string {
  const { say, language } = useRoundWords()
  const name = useDossier(project)?.name
  if (!name) return say('project.unnamed', { number: project.projectId })
  return language === 'ar' ? `\u2068${name}\u2069` : name // so that quotes and dots around it stay in their place
}

const MAX_EXCERPT = 280

/** The project's page has the whole text. */
function excerptOf(description: string): string {
  const letters = [...description]
  return letters.length > MAX_EXCERPT ? `${letters.slice(0, MAX_EXCERPT).join('')}…` : description
}

interface ProjectProps {
  state: RoundState
  project: ProjectOnChain
  named: Named
  /** With the donations that the reader typed. */
  estimate: ProjectEstimate | undefined
  typed?: string
  /** The token in which gifts are typed. */
  giftAsset: Asset
  /** Only while people can give. */
  type?: (text: string) => void
}

export function Project({
  state: { round, asset },
  project,
  named,
  estimate,
  typed = '',
  giftAsset,
  type,
}: ProjectProps) {
  const { say, locale } = useRoundWords()
  const title = useTitle(project)
  const description = useDossier(project)?.description
  const { status, contributed, contributors, heldUntil } = project
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const isFinal = round.status === 'matched'
  const { matchedAssets: matched = 0n, changeAssets = 0n } = estimate ?? {}
  return (
    <li className="card">
      <h3>
        <a href={roundPage(round.address, named.applicant.applicant)}>{title}</a>
      </h3>
      {named.names.namesakesOf(named.applicant).length > 0 && (
        <p className="said">
          <Badge tone="warm">{say('namesake.badge')}</Badge> <code>{project.recipient}</code>
        </p>
      )}
      {description && <Markdown text={excerptOf(description)} />}
      {status !== 'accepted' ? (
        <p>{say('project.out')}</p>
      ) : (
        <>
          <Facts
            key={`${matched} ${contributed}`}
            isAmounts
            rows={[
              [say('project.given'), amount(contributed)],
              [say('project.people'), formats.number(locale, `${contributors}`)],
              isFinal
                ? [say('project.matched'), amount(matched)]
                : [say('project.estimate'), formats.about(locale, matched, asset)],
            ]}
          />
          <Bar
            label={say('round.match')}
            segments={[{ value: Number(matched), tone: 'accent' }]}
            max={Number(round.poolAssets)}
          />
          {type && (
            <>
              <AmountField
                label={say('give.amount', { project: title })}
                asset={giftAsset}
                value={typed}
                changed={type}
              />
              <p role="status">
                {changeAssets > 0n && (
                  <span key={`${changeAssets}`}>
                    {say('project.through-you', { more: formats.about(locale, changeAssets, asset) })}
                  </span>
                )}
              </p>
            </>
          )}
        </>
      )}
      {heldUntil > round.timestamp && <p>{say('project.held', { until: formats.day(locale, heldUntil) })}</p>}
    </li>
  )
}

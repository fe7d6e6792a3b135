import type { Asset } from '@nexus/cover/onchain/asset'
import type { ProjectEstimate } from '@nexus/funding/chain/estimate'
import type { ProjectOnChain } from '@nexus/funding/chain/round'
import { AmountField } from '../ui/amount.tsx'
import { Bar } from '../ui/bar.tsx'
import { Facts } from '../ui/lists.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { readTitle } from './dossier.ts'
import type { RoundState } from './read.ts'
import { useRoundWords } from './words.ts'

/** As the project calls itself, in the document that was reviewed. */
export function useTitle({ projectId, uri, dossierHash }: ProjectOnChain): string {
  const { say, language } = useRoundWords()
  const { data } = useRead(`title ${dossierHash} ${uri}`, () => readTitle(uri, dossierHash))
  if (!data) return say('project.unnamed', { number: projectId })
  return language === 'ar' ? `\u2068${data}\u2069` : data // so that quotes and dots around it stay in their place
}

interface ProjectProps {
  state: RoundState
  project: ProjectOnChain
  /** With the donations that the reader typed. */
  estimate: ProjectEstimate | undefined
  typed?: string
  /** The token in which gifts are typed. */
  giftAsset: Asset
  /** Only while people can give. */
  type?: (text: string) => void
}

export function Project({ state: { round, asset }, project, estimate, typed = '', giftAsset, type }: ProjectProps) {
  const { say, locale } = useRoundWords()
  const title = useTitle(project)
  const { status, contributed, contributors, uri, heldUntil } = project
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const isFinal = round.status === 'matched'
  const { matchedAssets: matched = 0n, changeAssets = 0n } = estimate ?? {}
  return (
    <li className="card">
      <h3>{title}</h3>
      {uri.startsWith('https://') && (
        <a href={uri} rel="noreferrer">
          {say('project.read')}
        </a>
      )}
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

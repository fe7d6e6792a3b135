import { MOST_GIFT } from '@nexus/funding/chain/gift'
import { dataText } from '@nexus/governance/published-text'
import { estimateMatch } from '@nexus/lib/actions/estimate-match'
import { useDeferredValue, useMemo, useState } from 'react'
import type { Address } from 'viem'
import { assetsIn } from '../ui/amount.tsx'
import { Select } from '../ui/form.tsx'
import { Headline } from '../ui/headline.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { Apply } from './apply.tsx'
import { Computed } from './computed.tsx'
import { Give } from './give.tsx'
import { Mine } from './mine.tsx'
import { phaseText } from './phase.ts'
import { Project } from './project.tsx'
import { type RoundState, readRoundState } from './read.ts'
import { Run } from './run.tsx'
import { useRoundWords } from './words.ts'
import './round.css'

export function RoundPage({ address }: { address: Address }) {
  const { data, again, pending } = useLive(`round ${address}`, suite => readRoundState(suite, address))
  if (!data) return pending
  return <RoundScreen state={data} changed={again} />
}

/** By number of the project, as it is typed. */
type Typed = Readonly<Record<number, string>>

function RoundScreen({ state, changed }: { state: RoundState; changed: () => void }) {
  const words = useRoundWords()
  const { say, locale } = words
  const { description, round, asset, tokens } = state
  const { terms, projects, poolAssets, phase } = round
  const [token, setToken] = useState(0)
  const [typed, setTyped] = useState<Typed>({})
  const [account, setAccount] = useState<Address | null>(null)
  const gifts = useMemo(() => giftsIn(typed, state, token), [typed, state, token])
  const counted = useDeferredValue(gifts) // a large round takes longer to compute than a key press
  const estimates = useMemo(() => {
    // A project may have left the round since the amount was typed.
    const donations = [...counted]
      .filter(([projectId]) => description.projects[projectId]?.status === 'accepted')
      .map(([projectId, assets]) => ({ projectId, token, assets }))
    return estimateMatch({ round: description, donations, mode: 'add', account: account ?? undefined }).projects
  }, [counted, token, account, description])
  const title = formats.amount(locale, poolAssets, asset)
  const name = dataText(terms.metadataURI)
  const isOpen = phase === 'contribution'
  return (
    <article className="payout round">
      <Headline title={title} lead={say('round.pool')} />
      <p className="next">{phaseText(words, round)}</p>
      {name && (
        <p className="name" dir="auto">
          {name}
        </p>
      )}
      <p>
        {say('round.how')}{' '}
        {terms.metadataURI.startsWith('https://') && (
          <a href={terms.metadataURI} rel="noreferrer">
            {say('round.about')}
          </a>
        )}
      </p>
      <h2>{say('projects.title')}</h2>
      {projects.length === 0 && <p>{say('projects.none')}</p>}
      {round.phase === 'application' && round.timestamp < terms.applyUntil && (
        <div className="actions">
          <Apply round={round} changed={changed} />
        </div>
      )}
      {isOpen && projects.length > 0 && <p>{say('give.choose')}</p>}
      {isOpen && tokens.length > 1 && (
        <Select
          label={say('give.token')}
          options={[...tokens.keys()]}
          textOf={n => tokens[n]?.symbol ?? ''}
          value={token}
          changed={setToken}
        />
      )}
      <ul className="projects">
        {projects.map(project => (
          <Project
            key={project.projectId}
            state={state}
            project={project}
            estimate={estimates[project.projectId]}
            giftAsset={tokens[token] ?? asset}
            {...(isOpen && {
              typed: typed[project.projectId] ?? '',
              type: text => setTyped({ ...typed, [project.projectId]: text }),
            })}
          />
        ))}
      </ul>
      {isOpen && projects.length > 0 && (
        <>
          <h2>{say('give.title')}</h2>
          <Give state={state} token={token} gifts={gifts} changed={changed} done={() => setTyped({})} />
          <h2>{say('mine.title')}</h2>
          <Mine state={state} account={account} chosen={setAccount} changed={changed} />
        </>
      )}
      <Rules round={round} />
      <Computed state={state} />
      <Run state={state} changed={changed} />
      <p className="actions">
        <Share title={`${title} ${say('round.pool')}`} />
      </p>
    </article>
  )
}

function Rules({ round: { terms } }: { round: RoundState['round'] }) {
  const { say, locale } = useRoundWords()
  const time = (seconds: number) => formats.moment(locale, seconds)
  return (
    <>
      <h2>{say('rules.title')}</h2>
      <Facts
        isAmounts
        rows={[
          [say('rules.apply'), time(terms.applyUntil)],
          [say('rules.give'), `${time(terms.contributeFrom)} – ${time(terms.contributeUntil)}`],
          [say('rules.review'), time(terms.reviewUntil)],
          [say('rules.payout'), time(terms.payoutUntil)],
          [say('rules.cap'), formats.percent(locale, BigInt(terms.capBps) * 10n ** 14n)],
        ]}
      />
    </>
  )
}

/** Base units of the token that is given. */
function giftsIn(typed: Typed, { round, asset, tokens }: RoundState, token: number): ReadonlyMap<number, bigint> {
  return new Map(
    round.projects.flatMap(({ projectId, status }) => {
      const assets = assetsIn(typed[projectId] ?? '', tokens[token] ?? asset)
      return assets !== null && assets <= MOST_GIFT && status === 'accepted' ? [[projectId, assets] as const] : []
    }),
  )
}

import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { lineOf } from '@nexus/funding/chain/line'
import type { Application, ProjectOnChain, RoundOnChain } from '@nexus/funding/chain/round'
import { isPosted, tokensOf } from '@nexus/funding/chain/terms'
import { printable } from '@nexus/kit/printable'
import { lazy, Suspense, useState } from 'react'
import { type Address, zeroAddress } from 'viem'
import { sumOf, transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { useRead } from '../ui/read.ts'
import { Action } from '../wallet/action.tsx'
import { usePaying } from '../wallet/paying.ts'
import { type Call, isAccepted } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { Attest } from './attest.tsx'
import { readTitle } from './dossier.ts'
import { useTitle } from './project.tsx'
import type { RoundState } from './read.ts'
import { onRound, Review, useReviewingRail } from './review.tsx'
import { useRoundWords } from './words.ts'

/** Apart, because most rounds compute their shares on the chain. */
const Posts = lazy(() => import('../legacy/round/posts.tsx').then(({ Posts }) => ({ default: Posts })))

interface RunProps {
  state: RoundState
  changed: () => void
}

/** The steps of a city, its reviewer and its attester, and those that anybody can take for a round. */
export function Run({ state, hasCredits, changed }: RunProps & { hasCredits: boolean }) {
  const { say } = useRoundWords()
  const { round } = state
  const { phase, projects, applications } = round
  const rail = useReviewingRail(round)
  if (phase === 'cancelled') return null
  const isRunning = phase === 'application' || phase === 'contribution' || phase === 'review'
  const accepted = projects.filter(({ status }) => status === 'accepted')
  return (
    <details className="run">
      <summary>{say('run.title')}</summary>
      {rail && (
        <p>
          <a href={`#/proposal/${rail.railId}/new`}>{say('run.by-rail', { rail: printable(rail.name) })}</a>
        </p>
      )}
      <div className="actions">
        {isRunning && <Fund state={state} changed={changed} />}
        <Found round={round} changed={changed} />
        {isRunning && phase !== 'review' && !hasCredits && <Attest round={round} />}
        {phase === 'matching' && !isPosted(round.terms.variant) && (
          <Action
            changed={changed}
            name={`push.${round.address}`}
            button={say('run.push')}
            text={say('run.push-text')}
            plan={async () => [onRound(round, 'tally', [MOST_AT_ONCE])]}
            result={say('run.pushed')}
          />
        )}
        {phase === 'payout' && <Rest state={state} changed={changed} />}
      </div>
      {phase === 'matching' && isPosted(round.terms.variant) && (
        <Suspense>
          <Posts round={round} changed={changed} />
        </Suspense>
      )}
      {phase === 'application' && applications.length > 0 && (
        <>
          <h3>{say('run.applications')}</h3>
          <ul className="list">
            {applications.map(application => (
              <Applicant key={application.applicant} round={round} application={application} changed={changed} />
            ))}
          </ul>
        </>
      )}
      <ul className="list">
        {accepted.map(project =>
          phase === 'payout' ? (
            <Payout key={project.projectId} state={state} project={project} changed={changed} />
          ) : (
            isRunning && <Exclude key={project.projectId} round={round} project={project} changed={changed} />
          ),
        )}
      </ul>
    </details>
  )
}

/** Projects that one transaction looks at: about 8 million gas. */
const MOST_AT_ONCE = 1_000n

function Fund({ state: { round, asset }, changed }: RunProps) {
  const { say, locale } = useRoundWords()
  const money = useMoneyWords()
  const pay = usePaying()
  const [text, setText] = useState('')
  const token = round.terms.asset
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)

  async function plan(account: Address): Promise<Call[]> {
    const assets = assetsIn(text, asset)
    if (assets === null) throw new Impossible(money.say('pool.no-amount'))
    return pay(account, asset, assets, onRound(round, 'fundPool', [assets]))
  }
  return (
    <Action
      changed={changed}
      plan={plan}
      name={`fund.${round.address}`}
      button={say('run.fund')}
      text={say('run.fund-text')}
      result={logs => say('run.funded', { amount: amount(sumOf(transfersIn(logs, { token, to: [round.address] }))) })}
    >
      <AmountField label={money.say('pool.amount')} asset={asset} value={text} changed={setText} />
    </Action>
  )
}

/** Money that came by a plain transfer: for the pool until the review ends, then for the commons. */
function Found({ round, changed }: { round: RoundOnChain; changed: () => void }) {
  const { say } = useRoundWords()
  const suite = useSuite()
  const call = onRound(round, 'fundPool', [0n])
  const key = `found ${round.address} ${round.atBlock}`
  const { data: isThere } = useRead(key, () => isAccepted(suite, zeroAddress, call))
  if (!isThere) return null
  return (
    <Action
      changed={changed}
      name={`found.${round.address}`}
      button={say('run.found')}
      text={say('run.found-text')}
      plan={async () => [call]}
      result={say('run.found-done')}
    />
  )
}

interface ApplicantProps {
  round: RoundOnChain
  application: Application
  changed: () => void
}

function Applicant({ round, application: { applicant, dossierHash, uri }, changed }: ApplicantProps) {
  const { say } = useRoundWords()
  const { data } = useRead(`title ${dossierHash} ${uri}`, () => readTitle(uri, dossierHash))
  const review = (isAccepted: boolean) => (reasonHash: `0x${string}`) =>
    onRound(round, 'review', [applicant, dossierHash, isAccepted, reasonHash])
  return (
    <li>
      <strong>{data ?? applicant}</strong>{' '}
      {uri.startsWith('https://') && (
        <a href={uri} rel="noreferrer">
          {say('project.read')}
        </a>
      )}
      <div className="actions">
        {(['accept', 'reject'] as const).map(name => (
          <Review
            key={name}
            {...{ round, changed, name: `${name}.${applicant}` }}
            button={say(`run.${name}`)}
            text={say(`run.${name}-text`)}
            call={review(name === 'accept')}
          />
        ))}
      </div>
    </li>
  )
}

interface OfProject {
  round: RoundOnChain
  project: ProjectOnChain
  changed: () => void
}

function Exclude({ round, project, changed }: OfProject) {
  const { say } = useRoundWords()
  const { projectId } = project
  return (
    <li className="gift">
      <span>{useTitle(project)}</span>
      <Review
        {...{ round, changed, name: `exclude.${projectId}` }}
        button={say('run.exclude')}
        text={say('run.exclude-text')}
        call={reasonHash => onRound(round, 'disqualify', [projectId, reasonHash])}
      />
    </li>
  )
}

function Payout({ state: { round, tokens }, project, changed }: Omit<OfProject, 'round'> & RunProps) {
  const { say, locale } = useRoundWords()
  const suite = useSuite()
  const title = useTitle(project)
  const { projectId, recipient, released, forfeited } = project

  /** All that is due now: what people gave in each token, and the part of the pool. */
  async function plan(account: Address): Promise<Call[]> {
    const { leaf, path } = lineOf(round, projectId)
    const wanted = [
      ...tokensOf(round.terms).map((_, n) => onRound(round, 'collectContributed', [projectId, n, recipient])),
      onRound(round, 'collectMatch', [projectId, recipient, leaf, path]),
    ]
    const isDue = await Promise.all(wanted.map(call => isAccepted(suite, account, call)))
    const calls = wanted.filter((_, n) => isDue[n])
    if (calls.length === 0) throw new Impossible(say('run.nothing-due'))
    return calls
  }
  return (
    <li>
      <div className="actions">
        <Action
          changed={changed}
          plan={plan}
          name={`pay.${projectId}.${round.address}`}
          button={say('run.pay', { project: title })}
          text={say('run.pay-text')}
          result={logs => {
            const paid = tokensOf(round.terms).flatMap((token, n) => {
              const assets = sumOf(transfersIn(logs, { token, from: [round.address], to: [recipient] }))
              return tokens[n] && assets > 0n ? [formats.amount(locale, assets, tokens[n])] : []
            })
            return say('run.paid', { amount: new Intl.ListFormat(locale).format(paid) })
          }}
        />
        {released < round.terms.milestoneBps.length && !forfeited && !round.hasLapsed && (
          <>
            <Review
              {...{ round, changed, name: `release.${projectId}` }}
              button={say('run.release', { project: title })}
              text={say('run.release-text')}
              call={reasonHash => onRound(round, 'release', [projectId, reasonHash])}
            />
            <Review
              {...{ round, changed, name: `forfeit.${projectId}` }}
              button={say('run.forfeit', { project: title })}
              text={say('run.forfeit-text')}
              call={reasonHash => {
                const { leaf, path } = lineOf(round, projectId)
                return onRound(round, 'forfeit', [projectId, leaf, path, reasonHash])
              }}
            />
          </>
        )}
      </div>
    </li>
  )
}

/** The part of the pool that was not matched goes back to who paid it. */
function Rest({ state: { round, asset }, changed }: RunProps) {
  const { say, locale } = useRoundWords()
  const money = useMoneyWords()
  const { client } = useSuite()
  const token = round.terms.asset
  if (round.unmatchedAssets === null) return null // a round of the first release, which gives it to the commons
  async function plan(account: Address): Promise<Call[]> {
    const assets = await client.readContract({
      ...{ address: round.address, abi: quadraticRoundAbi, functionName: 'refundablePool', args: [account] },
    } as const)
    if (assets === 0n) throw new Impossible(say('run.no-rest'))
    return [onRound(round, 'refundPool', [account])]
  }
  return (
    <Action
      changed={changed}
      plan={plan}
      name={`rest.${round.address}`}
      button={say('run.rest')}
      text={say('run.rest-text')}
      result={logs =>
        money.say('pool.collected', {
          amount: formats.amount(locale, sumOf(transfersIn(logs, { token, from: [round.address] })), asset),
        })
      }
    />
  )
}

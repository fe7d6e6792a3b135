/** The calls that a wallet is asked for, in words. The review shows them first, and the form while they are on their way. */
import type { Message } from '@nexus/kit/message'
import type { Address } from 'viem'
import { Said } from '../actions/said.tsx'
import { useSuite } from '../chain/suite.tsx'
import { type ProgressStep, Steps } from '../ui/steps.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { findContractName } from './contract-name.ts'
import { Facts, FullAccount } from './facts.tsx'
import type { CallSummary, Summary } from './summary.ts'
import { useReviewWords } from './words.ts'

const STEPS = ['review', 'wallet', 'done'] as const

export function useSteps(current: (typeof STEPS)[number], { isPasskey = false, isSignature = false }): ProgressStep[] {
  const { say } = useReviewWords()
  const texts = {
    review: { title: say('review.step'), time: current === 'review' ? say('review.step-text') : undefined },
    wallet: { title: say(isPasskey ? 'review.passkey' : 'review.wallet'), time: say('review.wallet-text') },
    done: isSignature ? { title: say('review.signed') } : { title: say('review.done'), time: say('review.done-text') },
  }
  const now = STEPS.indexOf(current)
  return STEPS.map((step, n) => ({ ...texts[step], state: n < now ? 'done' : n === now ? 'current' : 'upcoming' }))
}

const accountsIn = ({ values }: Message): Address[] =>
  Object.values(values).flatMap(value => {
    if (typeof value !== 'object') return []
    return 'account' in value ? value.account : 'values' in value ? accountsIn(value) : []
  })

/** A sentence shortens the address of an account with a name, so each of its accounts stands below it in full. */
function Call({ call: { action, sentence, facts, details, to, functionName } }: { call: CallSummary }) {
  const { say } = useMoneyWords()
  const { manifest } = useSuite()
  const called = [to && findContractName(manifest, to), functionName].filter(Boolean).join('.')
  return (
    <li>
      {sentence ? <Said message={sentence} /> : <strong>{say(`confirm.${action}`)}</strong>}
      {[...new Set(sentence && accountsIn(sentence))].map(account => (
        <div key={account} className="call-account">
          <FullAccount address={account} />
        </div>
      ))}
      {facts.length > 0 && <Facts facts={facts} />}
      {details && (
        <details>
          <summary>
            {called ? say('confirm.details-of', { call: `\u2066${called}\u2069` }) : say('confirm.details')}
          </summary>
          <code translate="no">{details}</code>
        </details>
      )}
    </li>
  )
}

/** It never changes while it is shown. */
export const Calls = ({ summary: { account, calls } }: { summary: Summary }) => (
  <>
    <ol className="calls">
      {calls.map((call, n) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: calls can repeat, and keep their order
        <Call key={n} call={call} />
      ))}
    </ol>
    <Facts facts={[{ label: 'from', account }]} />
  </>
)

const reveal = (element: HTMLElement | null) => void element?.scrollIntoView({ block: 'nearest' })

interface ConfirmationProps {
  summary: Summary
  isPasskey: boolean
  /** Whether the wallet has no more to do. */
  isSent: boolean
}

/** What was reviewed, until the chain has it. It is shown again after a reload. */
export function Confirmation({ summary, isPasskey, isSent }: ConfirmationProps) {
  const { say } = useMoneyWords()
  const steps = useSteps(isSent ? 'done' : 'wallet', { isPasskey })
  return (
    <div className="call-summary" ref={reveal}>
      <strong>{say('confirm.title')}</strong>
      <Calls summary={summary} />
      <Steps steps={steps} />
    </div>
  )
}

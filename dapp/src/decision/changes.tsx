import type { RailAddresses } from '@nexus/governance/contracts'
import { callLines, type DecodedCall } from '@nexus/governance/decode'
import type { Transfer } from '@nexus/governance/money'
import { powersGiven } from '@nexus/governance/powers/given'
import { tryAsTimelock, tryCalls } from '@nexus/governance/try-calls'
import { lazy, Suspense } from 'react'
import type { Address, GetBalanceParameters } from 'viem'
import { getBalance } from 'viem/actions'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Loading } from '../ui/loading.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { summaryOf } from './summary.ts'

/** The effects of calls, in a sentence each, and the money that they move. */
export function Changes({ calls, money }: { calls: readonly DecodedCall[]; money: readonly Transfer[] }) {
  const words = useWords()
  const { say, locale } = words
  const [title = say('act.nothing'), ...others] = summaryOf(words, calls)
  return (
    <>
      <h1>{title}</h1>
      {others.map(sentence => (
        <p key={sentence}>{sentence}</p>
      ))}
      <Warnings calls={calls} />
      {money.map(({ to, assets, token, isAllowance }) => (
        <p key={`${to}${assets}`} className="money">
          <strong>{formats.amount(locale, assets, token)}</strong>{' '}
          {say(isAllowance ? 'decision.allowance' : 'decision.to')} <code>{to}</code>
        </p>
      ))}
    </>
  )
}

/** Apart, because few decisions give somebody a power. */
const PowerWarnings = lazy(() => import('./power-warnings.tsx').then(one => ({ default: one.PowerWarnings })))

/** A warning of each power that the calls give to somebody. */
export function Warnings({ calls }: { calls: readonly DecodedCall[] }) {
  const powers = powersGiven(calls)
  if (powers.length === 0) return null
  return (
    <Suspense fallback={<Loading />}>
      <PowerWarnings powers={powers} />
    </Suspense>
  )
}

type Caller = Address | RailAddresses

interface ExactProps {
  calls: readonly DecodedCall[]
  cited: readonly { aepId: string; state: string }[]
  /** The account or the rail that would make the calls; nothing is tried without. */
  by?: Caller | undefined
}

/** For who wants to know exactly. */
export function Exact({ calls, cited, by }: ExactProps) {
  const { say } = useWords()
  return (
    <details>
      <summary>{say('decision.calls')}</summary>
      <pre>{callLines(calls).join('\n')}</pre>
      {by && <Tried calls={calls} by={by} />}
      {cited.map(({ aepId, state }) => (
        <p key={aepId}>
          {say('decision.cites')} <code>{aepId}</code> ({state})
        </p>
      ))}
    </details>
  )
}

const TRY_EVERY_MS = 60_000

/** Whether the calls would work, on the state as it is now. Nothing is sent. */
function Tried({ calls, by }: { calls: readonly DecodedCall[]; by: Caller }) {
  const { say } = useWords()
  const suite = useSuite()
  const key = `tried ${calls.map(({ to, data }) => to + data).join()}`
  const { data: failing } = useRead(key, () => failingCalls(suite, calls, by), TRY_EVERY_MS)
  if (!failing) return null
  if (failing.length === 0) return <p>✓ {say('decision.works')}</p>
  return (
    <>
      <p>{say('decision.fails')}</p>
      <pre>{callLines(failing).join('\n')}</pre>
    </>
  )
}

/** @returns null if no call fails, but some could not be tried */
async function failingCalls(suite: Suite, calls: readonly DecodedCall[], by: Caller) {
  const client = {
    call: suite.client.call,
    getBalance: (parameters: GetBalanceParameters) => getBalance(suite.base, parameters),
  }
  const { reverts, notChecked } =
    typeof by === 'string'
      ? { reverts: await tryCalls(client, by, calls), notChecked: [] }
      : await tryAsTimelock({ client, manifest: suite.manifest }, by, calls)
  if (reverts.length === 0 && notChecked.length > 0) return null
  return calls.filter((_, n) => reverts.some(({ index }) => index === n))
}

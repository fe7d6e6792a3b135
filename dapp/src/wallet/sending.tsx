import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from 'react'
import type { Address, Hex, Log, TransactionReceipt } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import type { Typed } from '../ui/form.tsx'
import { Form, typedIn } from '../ui/form.tsx'
import { messageOf } from '../ui/message.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { WalletButtons } from './buttons.tsx'
import { DoneAt } from './done-at.tsx'
import { failureOf, failureText, WalletChainError } from './failure.ts'
import { outcomeOf, POLL_MS, traceOf } from './follow.ts'
import { hasPasskeys, PasskeyChoice } from './passkey-choice.tsx'
import { type Call, connect, isAccepted, send, switchTo } from './send.ts'
import { forget, remember, type Sent, type SentOrder, sentBefore } from './sent.ts'
import { useWallets, type Wallet } from './wallets.ts'

const Ordered = lazy(async () => ({ default: (await import('../passkeys/ordered.tsx')).Ordered }))

/** Why nothing can be sent, in the reader's language. */
export class Impossible extends Error {}

export interface SendingProps {
  /** Tells what is sent from everything else that this browser sends. */
  name: string
  /** The calls that a wallet sends for this account, in order. @throws Impossible */
  plan(account: Address, typed: Typed, wallet: Wallet): Promise<readonly Call[]>
  /** A warning for this account before the wallet is asked, such as that somebody else gets the payouts; null: nothing. */
  warning?(account: Address): string | null
  /** The result of the transactions, from their receipts; after a reload, only of the last one. */
  result?: string | ((logs: readonly Log[]) => ReactNode)
  /** Something has changed on the chain. */
  changed?(): void
  /** The last transaction has succeeded. */
  done?(): void
  /** The way to do it without a wallet. */
  without?: ReactNode
  /** Offers only the reader's passkey account, or only the wallets of the browser. */
  only?: 'passkey' | 'wallets'
  /** Of the passkey's button, where "Continue" could be misread. */
  label?: string
  /** Shown only while no wallet is asked and nothing is sent, such as the way back to a form. */
  idle?: ReactNode
  /** The fields. No wallet is asked before they are right. */
  children?: ReactNode
}

type Stage =
  | { kind: 'ready' }
  | { kind: 'warned'; text: string; answer(goesOn: boolean): void }
  | { kind: 'asking'; step: number; steps: number; isApproval?: boolean }
  /** The wallet was asked, and nobody knows whether it sent anything. */
  | { kind: 'unknown' }
  /** `isKnown`: the chain has it, so it can still be mined. */
  | { kind: 'sent'; hash: Hex; isLast: boolean; isKnown: boolean }
  /** `order` is null once it can no longer be executed. */
  | { kind: 'ordered'; order: SentOrder | null }
  | { kind: 'done' }

const stageOf = ({ hash, isLast, order }: Sent, isKnown: boolean): Stage =>
  order ? { kind: 'ordered', order } : hash ? { kind: 'sent', hash, isLast, isKnown } : { kind: 'unknown' }

/** Buttons of the reader's wallets, and then what became of the transactions: each is sent once, and found again after a reload. */
export function Sending(props: SendingProps) {
  const { name, plan, warning, result, changed, done, without, only, label, idle, children } = props
  const { say } = useMoneyWords()
  const suite = useSuite()
  const wallets = useWallets().filter(() => only !== 'passkey')
  const isPasskeyOffered = only !== 'wallets' && hasPasskeys(suite)
  const [asked, setAsked] = useState<Wallet>()
  const [stage, setStage] = useState<Stage>({ kind: 'ready' })
  const [problem, setProblem] = useState('')
  const form = useRef<HTMLFormElement>(null)
  const status = useRef<HTMLDivElement>(null)
  const isRunning = useRef(false)
  const logs = useRef<Log[]>([])
  /** The newest block that has something of ours. */
  const seen = useRef(0)
  /** Only the last one that waits for a transaction goes on. */
  const turns = useRef(0)

  /** Waits until it is mined, under whatever hash. @returns null if another transaction took its place, or the reader starts again */
  async function receiptOf(first: Sent): Promise<TransactionReceipt | null> {
    const turn = ++turns.current
    for (let sent = first; ; ) {
      const outcome = await outcomeOf(suite, sent).catch(() => null)
      if (turn !== turns.current) return null
      if (outcome?.kind === 'mined') return outcome.receipt
      if (outcome?.kind === 'replaced') {
        forget(suite, name)
        setProblem(sent.order ? '' : say('send.replaced'))
        setStage(sent.order ? { kind: 'ordered', order: null } : { kind: 'ready' })
        return null
      }
      if (outcome) {
        sent = outcome.sent
        remember(suite, name, sent)
        setStage(stageOf(sent, outcome.isKnown))
      }
      await new Promise(resolve => setTimeout(resolve, POLL_MS))
      if (turn !== turns.current) return null
    }
  }

  /** Whether it succeeded; the result of the last step is shown. */
  async function follow(sent: Sent): Promise<boolean> {
    const { isLast } = sent
    setStage(stageOf(sent, true))
    const receipt = await receiptOf(sent)
    if (!receipt) return false
    const isGood = receipt.status === 'success'
    seen.current = Number(receipt.blockNumber)
    logs.current.push(...receipt.logs)
    if (isLast && isGood) remember(suite, name, { hash: receipt.transactionHash, isLast })
    else forget(suite, name)
    setProblem(isGood ? '' : say('send.failed'))
    setStage(isLast && isGood ? { kind: 'done' } : { kind: 'ready' })
    if (isGood) changed?.()
    if (isGood && isLast) done?.()
    return isGood
  }

  /** Goes on with transactions that this browser sent before, here or in another window. */
  function resume(): boolean {
    const sent = sentBefore(suite, name)
    if (sent) void follow(sent)
    return sent !== null
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: `name` says what is sent
  useEffect(() => {
    if (!isRunning.current) resume()
    return () => void turns.current++
  }, [name])

  async function isAgreed(account: Address): Promise<boolean> {
    const text = warning?.(account)
    if (!text) return true
    const goesOn = await new Promise<boolean>(answer => setStage({ kind: 'warned', text, answer }))
    setStage(goesOn ? { kind: 'asking', step: 0, steps: 0 } : { kind: 'ready' })
    return goesOn
  }

  async function run(wallet: Wallet, typed: Typed): Promise<void> {
    const account = await connect(wallet)
    if (!account) return setProblem(say('send.refused'))
    await switchTo(suite, wallet)
    const calls = await plan(account, typed, wallet)
    if (!(await isAgreed(account))) return
    if (wallet.order) {
      const sent = { hash: null, isLast: true, order: await wallet.order(calls) }
      if (resume()) return // another window was faster
      remember(suite, name, sent)
      return void (await follow(sent))
    }
    for (const [n, call] of calls.entries()) {
      setStage({ kind: 'asking', step: n + 1, steps: calls.length, isApproval: call.functionName === 'approve' })
      if (n > 0) await switchTo(suite, wallet) // another page can have moved the wallet to its own chain
      if (!(await isAccepted(suite, account, call, seen.current))) return setProblem(say('send.not-accepted'))
      const sent = { isLast: n === calls.length - 1, call: await traceOf(suite, account, call, seen.current) }
      remember(suite, name, { ...sent, hash: null })
      const hash = await send(wallet, account, call)
      remember(suite, name, { ...sent, hash })
      if (!(await follow({ ...sent, hash }))) return
    }
  }

  async function start(wallet: Wallet): Promise<void> {
    setProblem('')
    if (isRunning.current || resume()) return
    const typed = typedIn(form.current)
    if (!typed) return
    isRunning.current = true
    setAsked(wallet)
    setStage({ kind: 'asking', step: 0, steps: 0 })
    try {
      await run(wallet, typed)
    } catch (error) {
      settle(error)
    }
    isRunning.current = false
    setStage(now => (now.kind === 'asking' ? { kind: 'ready' } : now))
  }

  /** Only a wallet that says why has surely sent nothing. */
  function settle(error: unknown): void {
    const failure = failureOf(error)
    if (failure !== 'other') forget(suite, name)
    if (error instanceof Impossible) setProblem(error.message)
    else if (error instanceof WalletChainError) setProblem(failureText(say, error))
    else if (failure === 'other') setProblem(say('send.broken', { message: `${messageOf(error).split('\n')[0]}` }))
    else setProblem(say(`send.${failure}`))
    resume() // it may have been sent all the same
  }

  const again = () => {
    turns.current++
    forget(suite, name)
    logs.current = []
    setProblem('')
    setStage({ kind: 'ready' })
    changed?.()
  }

  // The form and its button are gone then. People who went on to something else keep their place.
  useEffect(() => {
    if (asked && stage.kind === 'done' && !document.activeElement?.matches('a, button, input, textarea, select'))
      status.current?.focus()
  }, [asked, stage.kind])

  const isChoosing = stage.kind === 'ready' || stage.kind === 'asking'
  const outcome = stage.kind === 'done' && (typeof result === 'function' ? result(logs.current) : result)
  return (
    <div className="sending">
      <div hidden={stage.kind === 'done'}>{children && <Form form={form}>{children}</Form>}</div>
      {isChoosing && wallets.length > 0 && (
        <div className="actions">
          <WalletButtons
            wallets={wallets}
            label={wallet => say('send.with', { wallet })}
            chosen={start}
            isMain
            disabled={stage.kind === 'asking'}
          />
          <small>{say('send.fee')}</small>
        </div>
      )}
      {isChoosing && isPasskeyOffered && (
        <PasskeyChoice
          purpose={only === 'passkey' ? 'own' : 'send'}
          label={label}
          isMain={wallets.length === 0}
          disabled={stage.kind === 'asking'}
          chosen={start}
        />
      )}
      {stage.kind === 'ready' &&
        wallets.length === 0 &&
        (without === undefined ? !isPasskeyOffered && <p>{say('send.no-wallet')}</p> : without)}
      {stage.kind === 'ready' && idle}
      {stage.kind === 'warned' && (
        <div role="alert" className="warning">
          <p>{stage.text}</p>
          <div className="actions">
            <button type="button" className="main" onClick={() => stage.answer(true)}>
              {say('send.go-on')}
            </button>
            <button type="button" onClick={() => stage.answer(false)}>
              {say('send.more')}
            </button>
          </div>
        </div>
      )}
      <div role="status" ref={status} tabIndex={-1} className={outcome ? 'done' : ''}>
        {stage.kind === 'asking' && !asked?.order && (
          <p>
            {stage.steps > 1 ? say('send.step', { step: stage.step, steps: stage.steps }) : say('send.look')}{' '}
            {stage.isApproval && say('send.allow')}
          </p>
        )}
        {stage.kind === 'sent' && <Waiting suite={suite} {...stage} />}
        {stage.kind === 'ordered' && (
          <Suspense>
            <Ordered order={stage.order} again={again} />
          </Suspense>
        )}
        {typeof outcome === 'string' ? <p>{outcome}</p> : outcome}
        {outcome && <DoneAt block={seen.current} />}
      </div>
      {problem && <p role="alert">{problem}</p>}
      {(stage.kind === 'unknown' || stage.kind === 'sent') && (
        <details open={stage.kind === 'unknown'}>
          <summary>{say('send.nothing-happens')}</summary>
          {stage.kind === 'sent' && stage.isKnown ? (
            <p>{say('send.speed-up')}</p>
          ) : (
            <>
              <p>{say('send.unknown')}</p>
              <button type="button" onClick={again}>
                {say('send.start-again')}
              </button>
            </>
          )}
        </details>
      )}
      {stage.kind === 'done' && (
        <button type="button" onClick={again}>
          {say('send.more')}
        </button>
      )}
    </div>
  )
}

function Waiting({ suite: { config }, hash, isLast }: { suite: Suite; hash: Hex; isLast: boolean }) {
  const { say } = useMoneyWords()
  return (
    <p>
      {say(isLast ? 'send.sent' : 'send.stay')}{' '}
      {config.explorerUrl && (
        <a href={config.explorerUrl.replace('{tx}', hash)} rel="noreferrer">
          {say('send.explorer')}
        </a>
      )}
    </p>
  )
}

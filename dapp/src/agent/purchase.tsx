import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { delegationTypedData, managerAbi, redeemArgs } from '@nexus/governance/agents/delegation'
import { manager } from '@nexus/governance/agents/enforcers'
import type { AgentLink } from '@nexus/governance/agents/link'
import { answerRight, yesCalls } from '@nexus/governance/agents/rights'
import { amountValue } from '@nexus/kit/message'
import { Wallet as Purse } from 'lucide'
import type { ReactNode } from 'react'
import { type Address, isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { BackingNote } from '../pools/backing.tsx'
import { Findings, useFindings } from '../pools/findings.tsx'
import { UnknownToken } from '../pools/unknown-token.tsx'
import { usePoolsWords } from '../pools/words.ts'
import { Dock } from '../ui/dock.tsx'
import type { Typed } from '../ui/form.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { Pending } from '../ui/pending.tsx'
import { Change, Row, Rows } from '../ui/row.tsx'
import { TimeLeft } from '../ui/time-left.tsx'
import { Who } from '../ui/who.tsx'
import { Action } from '../wallet/action.tsx'
import { sentenceOf } from '../wallet/messages.ts'
import { type Call, signTyped } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import type { Wallet } from '../wallet/wallets.ts'
import * as formats from '../words/formats.ts'
import type { AgentState, Asked } from './read.ts'
import { Trigger } from './trigger.tsx'
import { useAgentWords } from './words.ts'
import '../decision/decision.css'

interface PurchaseProps {
  link: AgentLink
  wanted: NonNullable<AgentLink['asked']>
  state: AgentState
  asked: Asked
  changed: () => void
  /** Stands below the answer. */
  children: ReactNode
}

/** A purchase that the agent may not make: its owner says yes or no, once. */
export function Purchase({ link: { mandate }, wanted, state, asked, changed, children }: PurchaseProps) {
  const { say, locale } = useAgentWords()
  const pools = usePoolsWords()
  const suite = useSuite()
  const { owner, isStopped } = state
  const { cover, premium, balance, allowance, doesAgentGain, isYes } = asked
  const { pool } = cover
  const { holder, coverAssets, draft } = wanted
  const { data: findings, error, again } = useFindings(cover, coverAssets)
  const amount = (assets: bigint) => formats.amount(locale, assets, pool.asset)

  const planOf = (answer: boolean) => async (account: Address, _: Typed, wallet: Wallet) => {
    if (!isAddressEqual(account, owner)) throw new Impossible(say('agent.owner', { owner }))
    if (answer && balance < premium) throw new Impossible(say('agent.too-little'))
    const right = answerRight(owner, mandate.purse, draft, answer)
    const signature = await signTyped(wallet, account, delegationTypedData(suite.chain.chainId, right))
    const market = { asset: pool.asset.address, pools: coverPoolsOf(suite.manifest).address }
    const calls = answer
      ? yesCalls(market, wanted, { premium, allowance, held: { purse: mandate.purse, balance } })
      : []
    const args = redeemArgs(right, signature, calls)
    const [price, sum] = [amountValue(premium, pool.asset), amountValue(coverAssets, pool.asset)]
    const sentence = answer
      ? sentenceOf('agreeToAgent', { price, sum, holder: { account: holder } })
      : sentenceOf('refuseAgent')
    return [{ address: manager, abi: managerAbi, functionName: 'redeemDelegations', args, sentence }] satisfies Call[]
  }
  const form = (answer: boolean) => (
    <Action
      button={say(answer ? 'agent.yes' : 'agent.no')}
      isMain={answer && !doesAgentGain}
      text={say('agent.twice')}
      name={`agent.${answer}.${draft}`}
      preview={
        <p>
          {say('agent.insure', { amount: amount(coverAssets), holder })}{' '}
          {answer && say('agent.price', { price: amount(premium), balance: amount(balance) })}
        </p>
      }
      plan={planOf(answer)}
      changed={changed}
      result={say(answer ? 'agent.was-yes' : 'agent.was-no')}
    />
  )
  const isOpen = isYes === null && !isStopped
  const hasTime = pool.readAt < cover.saleEndsAt
  const most = say('home.up-to', { amount: amount(payoutOf(coverAssets, cover.maxPayoutWad)) })
  const answer = isOpen && (
    <Card
      id="answer"
      title={say('agent.your-answer')}
      side={hasTime && <TimeLeft until={cover.saleEndsAt} now={pool.readAt} />}
    >
      {findings ? <Findings findings={findings} /> : <Pending error={error} retry={again} />}
      <p>{say('agent.silent', { time: formats.moment(locale, cover.saleEndsAt) })}</p>
      <div className="actions">
        {findings && form(true)}
        {form(false)}
      </div>
    </Card>
  )
  return (
    <Page
      eyebrow={say('agent.title')}
      title={say('agent.insure-sum', { amount: amount(coverAssets) })}
      lead={isOpen && say('agent.asks')}
    >
      {isYes !== null && (
        <p role="status" className={`notice tone-${isYes ? 'good' : 'neutral'}`}>
          {say(isYes ? 'agent.was-yes' : 'agent.was-no')}
        </p>
      )}
      {doesAgentGain && (
        <p role="note">
          <strong>{say('agent.gains')}</strong>
        </p>
      )}
      <UnknownToken pool={pool} />
      <Split
        aside={
          <>
            {answer}
            {children}
          </>
        }
      >
        <Card title={say('agent.if-yes')} className="effects">
          <Rows>
            <Row
              icon={Purse}
              tone="bad"
              title={say('agent.purse')}
              detail={say('agent.price', { price: amount(premium), balance: amount(balance) })}
            >
              <Change isGain={false}>{amount(premium)}</Change>
            </Row>
            <Row title={<Who isFull address={holder} />} detail={say('agent.holder')}>
              <span className="change tone-good">{most}</span>
            </Row>
          </Rows>
        </Card>
        <Card title={say('agent.when')} side={<a href={`#/cover/${wanted.cover}`}>{say('agent.cover')}</a>}>
          <Trigger cover={cover} />
          <BackingNote pool={pool} offers={[cover]} />
          <p className="source">
            {pool.seller ? say('agent.seller', { seller: pool.seller }) : pools.say('pool.no-seller')}
          </p>
        </Card>
      </Split>
      {isOpen && (
        <Dock
          title={amount(premium)}
          detail={hasTime && say('time.left', { time: formats.duration(locale, cover.saleEndsAt - pool.readAt) })}
          action={say('agent.answer')}
          target="answer"
        />
      )}
    </Page>
  )
}

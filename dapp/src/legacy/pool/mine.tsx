import { leaveCalls, sharesFor, withdrawCalls } from '@nexus/cover/legacy/pool/calls'
import { type Holding, holdingsOf, type PoolView, readyAssets } from '@nexus/cover/legacy/pool/read'
import { sumAssets } from '@nexus/kit/bigint'
import { amountValue } from '@nexus/kit/message'
import { useState } from 'react'
import type { Address } from 'viem'
import { transfersIn } from '../../chain/moved.ts'
import { useSuite } from '../../chain/suite.tsx'
import { AmountField, assetsIn } from '../../ui/amount.tsx'
import { useLive } from '../../ui/live.tsx'
import { Own } from '../../wallet/choose-account.tsx'
import { sentenceOf } from '../../wallet/messages.ts'
import { Impossible, Sending } from '../../wallet/sending.tsx'
import { sentBefore } from '../../wallet/sent.ts'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'

interface MineProps {
  pool: PoolView
  /** Something of the pool has changed. */
  changed: () => void
}

/** The account's shares of a pool. Only a wallet knows the account, and it is asked for nothing else here. */
export const Mine = (props: MineProps) => <Own>{account => <Holdings {...props} account={account} />}</Own>

function Holdings({ pool, changed, account }: MineProps & { account: Address }) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const { asset } = pool
  const name = `holdings ${pool.address} ${account}`
  const { data, again, pending } = useLive(name, suite => holdingsOf(suite, pool, account))
  if (!data) return pending
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const moved = () => {
    again()
    changed()
  }
  const arrived = (logs: Parameters<typeof transfersIn>[0]) =>
    amount(sumAssets(transfersIn(logs, { token: pool.asset.address, from: [pool.address], to: [account] })))
  const ready = data.reduce((sum, holding) => sum + readyAssets(holding), 0n)
  const leaving = data.flatMap(holding => holding.leaving)
  const collecting = `collect.${pool.address}`
  // what was just sent stays, with its result
  const isSent = (what: string) => sentBefore(suite, what) !== null
  const held = data.filter(holding => holding.shares > 0n || isSent(leaveName(holding)))
  return (
    <>
      {held.length + leaving.length === 0 && ready === 0n && <p>{say('pool.nothing')}</p>}
      {leaving.map(({ assets, from }) => (
        <p key={`${from}${assets}`}>
          {say('pool.is-leaving', { amount: amount(assets), day: formats.day(locale, from) })}
        </p>
      ))}
      {(ready > 0n || isSent(collecting)) && (
        <section>
          {ready > 0n && <p>{say('pool.collect-text', { amount: amount(ready) })}</p>}
          <Sending
            name={collecting}
            plan={async who => {
              const calls = withdrawCalls(await holdingsOf(suite, pool, who), who)
              if (calls.length === 0) throw new Impossible(say('pool.nothing'))
              return calls.map(call => ({
                ...call,
                sentence: sentenceOf(call.functionName === 'redeem' ? 'withdraw' : 'collectHeldBack'),
              }))
            }}
            changed={moved}
            result={logs => say('pool.collected', { amount: arrived(logs) })}
          />
        </section>
      )}
      {held.map(holding => (
        <Leave key={holding.contract} pool={pool} holding={holding} changed={moved} arrived={arrived} />
      ))}
    </>
  )
}

const leaveName = ({ contract }: Holding) => `leave.${contract}`

interface LeaveProps extends MineProps {
  holding: Holding
  arrived(logs: Parameters<typeof transfersIn>[0]): string
}

/** Between seasons the money comes at once; else it is asked for, and collected later. */
function Leave({ pool, holding, changed, arrived }: LeaveProps) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const [text, setText] = useState('')
  const { asset } = pool
  const isAtOnce = pool.kind === 'seasons' && pool.phase === 'open'
  const from = pool.kind === 'seasons' ? pool.paysOutAt : pool.now + pool.noticeSeconds
  return (
    <section>
      <h3>
        {say(holding.layer ? `pool.has-${holding.layer}` : 'pool.has', {
          amount: formats.amount(locale, holding.assets, asset),
        })}
      </h3>
      <AmountField label={say('pool.back')} asset={asset} value={text} changed={setText} />
      <p>{say(isAtOnce ? 'pool.back-now' : 'pool.back-later', { day: formats.day(locale, from) })}</p>
      <Sending
        name={leaveName(holding)}
        plan={async who => {
          const its = (await holdingsOf(suite, pool, who)).find(({ contract }) => contract === holding.contract)
          const wanted = text === '' ? its?.assets : assetsIn(text, asset)
          if (!wanted) throw new Impossible(say('pool.no-amount'))
          if (!its || wanted > its.assets) throw new Impossible(say('pool.not-so-much'))
          const shares = wanted === its.assets ? its.shares : await sharesFor(suite, its, wanted)
          const asking = sentenceOf('askToLeave', { amount: amountValue(wanted, asset) })
          return leaveCalls(pool, its, shares, who).map(call => ({
            ...call,
            sentence: call.functionName === 'redeem' ? sentenceOf('withdraw') : asking,
          }))
        }}
        changed={changed}
        result={logs =>
          isAtOnce
            ? say('pool.collected', { amount: arrived(logs) })
            : say('pool.asked', { day: formats.day(locale, from) })
        }
      />
    </section>
  )
}

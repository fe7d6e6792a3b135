import { amountValue } from '@nexus/actions/message'
import { depositCall } from '@nexus/cover/legacy/pool/calls'
import type { PoolView } from '@nexus/cover/legacy/pool/read'
import { DepositForm } from '../../pools/deposit-form.tsx'
import { sentenceOf } from '../../wallet/messages.ts'
import { usePaying } from '../../wallet/paying.ts'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'

/** Puts money into a pool. Its risk and its end are said before any wallet opens. */
export function Deposit({ pool, changed }: { pool: PoolView; changed: () => void }) {
  const { say, locale } = useMoneyWords()
  const pay = usePaying()
  const day = (seconds: number) => formats.day(locale, seconds)
  if (pool.kind === 'seasons' && pool.phase !== 'open') return <p>{say('pool.closed', { day: day(pool.paysOutAt) })}</p>
  return (
    <>
      <p>{say('pool.risk')}</p>
      <p>
        {pool.kind === 'seasons'
          ? say('pool.until-season', { start: day(pool.startsAt), end: day(pool.paysOutAt) })
          : say('pool.until-notice', { notice: formats.duration(locale, pool.noticeSeconds) })}
      </p>
      <DepositForm
        name={`deposit.${pool.address}`}
        asset={pool.asset}
        pool={pool.address}
        layer="senior"
        hasLayers={pool.kind === 'seasons'}
        plan={(layer, assets, account) =>
          pay(account, pool.asset, assets, {
            ...depositCall(pool.kind === 'seasons' ? pool.layers[layer].shares : pool.address, assets, account),
            sentence: sentenceOf('deposit', { amount: amountValue(assets, pool.asset) }),
          })
        }
        changed={changed}
      />
    </>
  )
}

import { collectCall } from '@nexus/cover/onchain/pools/calls'
import { coverPoolsOf, type OfferPool, type PoolHolding, poolHoldings } from '@nexus/cover/onchain/pools/read'
import type { Address } from 'viem'
import { sumOf, transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'

interface CollectProps {
  pool: OfferPool
  account: Address
  /** Of this account. */
  holdings: readonly PoolHolding[]
  changed: () => void
}

/** Money that is ready for an account: a payout, a price that went back, or capital. */
export function Collect({ pool, account, holdings, changed }: CollectProps) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const { asset } = pool
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const ready = holdings.reduce((sum, { collectableAssets }) => sum + collectableAssets, 0n)
  const name = `collect.${holdings[0]?.id}.${account}`
  if (ready === 0n && !sentBefore(suite, name)) return null // what was just sent stays, with its result
  return (
    <section>
      {ready > 0n && <p>{say('pool.collect-text', { amount: amount(ready) })}</p>}
      <Sending
        name={name}
        plan={async () => {
          const ids = holdings.map(({ id }) => id)
          const now = (await poolHoldings(suite, account, ids)).filter(one => one.collectableAssets > 0n)
          if (now.length === 0) throw new Impossible(say('pool.nothing'))
          return now.map(({ id }) => collectCall(suite.manifest, id, account)) // whoever sends it, the account gets it
        }}
        changed={changed}
        result={logs => {
          const from = [coverPoolsOf(suite.manifest).address]
          const arrived = sumOf(transfersIn(logs, { token: asset.address, from, to: [account] }))
          return say('pool.collected', { amount: amount(arrived) })
        }}
      />
    </section>
  )
}

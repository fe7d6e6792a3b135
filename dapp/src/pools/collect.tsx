import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { coverPoolsOf, type PoolHolding, premiumSharesId } from '@nexus/cover/onchain/pools/read'
import { sumAssets } from '@nexus/kit/bigint'
import type { Address, Hex } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { usePrepare } from './prepare.ts'

interface CollectProps {
  pool: Pick<PoolDescription, 'poolId' | 'asset'>
  account: Address
  /** The cover that this page is about; without one, the pool's capital. */
  coverId?: Hex | undefined
  /** Of this account. */
  holdings: readonly PoolHolding[]
  changed: () => void
}

/** Money that is ready for an account: a payout, a price that went back, or capital. */
export function Collect({ pool, coverId, account, holdings, changed }: CollectProps) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const prepare = usePrepare()
  const { asset, poolId } = pool
  const amount = (assets: bigint) => formats.about(locale, assets, asset)
  const ready = holdings.reduce((sum, { collectableAssets }) => sum + collectableAssets, 0n)
  const name = `collect.${coverId ?? poolId}.${account}`
  if (ready === 0n && !sentBefore(suite, name)) return null // what was just sent stays, with its result
  return (
    <section>
      {ready > 0n && <p key={`${ready}`}>{say('pool.collect-text', { amount: amount(ready) })}</p>}
      <Sending
        name={name}
        plan={async () => {
          const { prepareCollect } = await import('@nexus/lib/actions/collect')
          const source = coverId
            ? { coverId }
            : { poolId, capitalOnly: holdings.every(({ id }) => id !== premiumSharesId(poolId)) }
          const calls = await prepare(() =>
            prepareCollect(suite.base, { manifest: suite.manifest, owner: account, ...source }),
          )
          if (calls.length === 0) throw new Impossible(say('pool.nothing'))
          return calls
        }}
        changed={changed}
        result={logs => {
          const from = [coverPoolsOf(suite.manifest).address]
          const arrived = sumAssets(transfersIn(logs, { token: asset.address, from, to: [account] }))
          return say('pool.collected', { amount: amount(arrived) })
        }}
      />
    </section>
  )
}

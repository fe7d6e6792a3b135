import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { coverPoolsOf, type PoolHolding, refundOf } from '@nexus/cover/onchain/pools/read'
import { sumAssets } from '@nexus/kit/bigint'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { Action } from '../wallet/action.tsx'
import { Impossible } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { usePrepare } from './prepare.ts'
import { usePoolsWords } from './words.ts'

export const cancelName = (coverId: Hex, account: Address): string => `cancel.${coverId}.${account}`

interface CancelProps {
  cover: OfferDescription
  holding: PoolHolding
  account: Address
  changed: () => void
}

/** Gives a cover back while it is still sold. */
export function Cancel({ cover, holding: { units }, account, changed }: CancelProps) {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const { base, manifest } = useSuite()
  const prepare = usePrepare()
  const { pool, coverId } = cover
  const amount = (assets: bigint) => formats.about(locale, assets, pool.asset)
  return (
    <Action
      button={money.say('cancel.title')}
      text={
        units > 0n &&
        say('mine.cancel', { refund: amount(refundOf({ ...cover, soldAssets: cover.sumInsuredAssets }, units)) })
      }
      name={cancelName(coverId, account)}
      plan={async who => {
        if (!isAddressEqual(who, account)) throw new Impossible(money.say('cancel.not-yours'))
        const { prepareCancelCover } = await import('@nexus/lib/actions/cancel-cover')
        return prepare(() => prepareCancelCover(base, { manifest, account, coverId, sumInsuredAssets: units }))
      }}
      changed={changed}
      result={logs => {
        const from = [coverPoolsOf(manifest).address]
        const refund = sumAssets(transfersIn(logs, { token: pool.asset.address, from, to: [account] }))
        return money.say('cancel.done', { refund: amount(refund) })
      }}
    />
  )
}

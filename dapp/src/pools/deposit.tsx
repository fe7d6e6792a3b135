import type { LayerName } from '@nexus/cover/legacy/pool/read'
import { depositCapitalCall } from '@nexus/cover/onchain/pools/calls'
import { capitalIdsOf, coverPoolsOf, type OfferPool } from '@nexus/cover/onchain/pools/read'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { DepositForm } from './deposit-form.tsx'
import { usePoolsWords } from './words.ts'

/** Puts money into a pool that has not started. Its risk and its end are said before any wallet opens. */
export function Deposit({ pool, changed }: { pool: OfferPool; changed: () => void }) {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const { manifest } = useSuite()
  const { asset, seniorRoomAssets } = pool

  function call(layer: LayerName, assets: bigint, account: Address): Call {
    if (layer === 'senior' && assets > seniorRoomAssets)
      throw new Impossible(say('pool.no-senior', { most: formats.amount(locale, seniorRoomAssets, asset) }))
    return depositCapitalCall(manifest, capitalIdsOf(pool.poolId)[layer], assets, account)
  }
  return (
    <section>
      <h2>{money.say('pool.give')}</h2>
      <p>{money.say('pool.risk')}</p>
      <p>{say('pool.stays', { end: formats.day(locale, pool.endsAt) })}</p>
      <DepositForm
        name={`deposit.${pool.poolId}`}
        asset={asset}
        pool={coverPoolsOf(manifest).address}
        layer="junior"
        hasLayers={seniorRoomAssets > 0n}
        call={call}
        changed={changed}
      />
    </section>
  )
}

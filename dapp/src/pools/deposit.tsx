import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import type { Maturity } from '@nexus/cover/onchain/pools/maturity'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import type { WordedCall } from '../wallet/worded-call.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { DepositForm, depositName, type PriceRisk } from './deposit-form.tsx'
import { detailAssets, usePrepare } from './prepare.ts'
import { usePoolsWords } from './words.ts'

interface DepositProps {
  pool: PoolDescription
  maturity: Maturity | null
  changed: () => void
}

/** Puts money into a pool that has not started. Its risk and its end are said before any wallet opens. */
export function Deposit({ pool, maturity, changed }: DepositProps) {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const { base, manifest } = useSuite()
  const prepare = usePrepare()
  const { poolId, asset, seniorRoomAssets } = pool
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)

  async function plan(
    layer: Layer,
    assets: bigint,
    account: Address,
    { allowUnderpriced, underpriced }: PriceRisk,
  ): Promise<readonly WordedCall[]> {
    const { prepareDeposit } = await import('@nexus/lib/actions/deposit')
    const tooMuchSenior = () => say('pool.no-senior', { most: amount(seniorRoomAssets) })
    return prepare(() => prepareDeposit(base, { manifest, account, poolId, assets, layer, allowUnderpriced }), {
      underpriced,
      Pools_TooMuchSenior: tooMuchSenior,
      'bad-amount': () => money.say('pool.no-amount'),
      'insufficient-balance': ({ balanceAssets }) =>
        money.say('pool.too-little', { balance: amount(detailAssets(balanceAssets)) }),
    })
  }
  return (
    <section>
      <h2>{money.say('pool.give')}</h2>
      <p>{money.say('pool.risk')}</p>
      <p className="next">{say('pool.stays', { end: formats.day(locale, maturity?.earliestAt ?? pool.endsAt) })}</p>
      {pool.isBondLimitZero && <p role="alert">{say('pool.bond-limit-zero')}</p>}
      <DepositForm
        name={depositName(poolId)}
        asset={asset}
        pool={coverPoolsOf(manifest).address}
        layer="junior"
        hasLayers={seniorRoomAssets > 0n}
        plan={plan}
        changed={changed}
      />
    </section>
  )
}

import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { premiumOf, subsidyOf } from '@nexus/cover/onchain/pools/shares'
import { sumAssets, WAD } from '@nexus/kit/bigint'
import { useState } from 'react'
import { type Address, type Hex, isAddressEqual, type Log, parseEventLogs } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { ArbiterShortage } from '../pools/arbiter-shortage.tsx'
import { BeyondBonds } from '../pools/beyond-bonds.tsx'
import { useOverrides } from '../pools/overrides.tsx'
import { detailAssets, usePrepare } from '../pools/prepare.ts'
import { SellerBond } from '../pools/seller-bond.tsx'
import { usePoolsWords } from '../pools/words.ts'
import { AddressField, addressIn } from '../ui/address.tsx'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { Share } from '../ui/share.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import type { WordedCall } from '../wallet/worded-call.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { useLocalMoney } from './local-money.ts'
import { LocalSumField } from './local-sum.tsx'

const ALL_BPS = 10_000

/** Opens this page with a sum and a holder, for whoever pays. */
const linkFor = (coverId: Hex, amount: string, holder: string): string =>
  new URL(`#/cover/${coverId}?${new URLSearchParams({ amount, for: holder })}`, window.location.href).href

export interface BuyProps {
  cover: OfferDescription
  /** Values that a link proposes. */
  proposed: { amount: string; holder: string }
  allowUnmeasured?: boolean
  changed: () => void
}

/** The browser keeps one purchase for each household's link. */
export const purchaseName = ({ cover, proposed }: Omit<BuyProps, 'changed'>): string =>
  proposed.holder ? `buy.${cover.coverId}.${proposed.holder.toLowerCase()}` : `buy.${cover.coverId}`

/** Insures a sum at the price of the pool. The price, and who gets the payouts, are said before any wallet opens. */
export function BuyWithTokens({ cover, proposed, allowUnmeasured, changed }: BuyProps) {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const [text, setText] = useState(proposed.amount)
  const [holder, setHolder] = useState(proposed.holder)
  const prepare = usePrepare()
  const { overrides, offerBox, boxes } = useOverrides()
  const { coverId, pool, capacityAssets, premiumPpm, cancelFeeBps, cancellationEndsAt, subsidy } = cover
  const { asset, manager, isManagerSeller } = pool
  const { address, abi } = coverPoolsOf(suite.manifest)
  const local = useLocalMoney(asset, coverId)
  const amount = (assets: bigint) => local?.text(assets) ?? formats.about(locale, assets, asset)
  const exact = (assets: bigint) => formats.amount(locale, assets, asset)
  const insured = assetsIn(text, asset)
  const premium = insured === null ? null : premiumOf(insured, BigInt(premiumPpm))
  const price = premium === null ? null : premium - subsidyOf(premium, subsidy?.bps ?? 0)
  const sponsored =
    subsidy?.seller &&
    say('buy.subsidy', { share: formats.percent(locale, BigInt(subsidy.bps) * 10n ** 14n), seller: subsidy.seller })
  const other = addressIn(holder)

  async function plan(account: Address): Promise<readonly WordedCall[]> {
    if (insured === null) throw new Impossible(money.say('pool.no-amount'))
    if (holder && !other) throw new Impossible(say('buy.no-account'))
    if (sponsored && subsidy?.seller && !isAddressEqual(account, subsidy.seller)) throw new Impossible(sponsored)
    const { preparePurchase } = await import('@nexus/lib/purchase')
    const purchase = { coverId, sumInsuredAssets: insured, holder: other ?? account, allowUnmeasured, ...overrides }
    const notManager = () => say('buy.manager', { manager })
    const soldOut = () => say('buy.left', { left: exact(capacityAssets) })
    return prepare(() => preparePurchase(suite.base, { manifest: suite.manifest, account, ...purchase }), {
      Pools_NotManager: notManager,
      Pools_SoldOut: soldOut,
      'bad-amount': soldOut,
      'pack-suspended': () => money.say('buy.not-now'),
      'author-unpaid': () => money.say('buy.not-now'),
      'member-absent': () => say('sale.member-absent'),
      'before-notice': () => say('sale.before-notice'),
      'not-measured': () => say('sale.not-measured'),
      'measurement-unchecked': () => say('sale.measurement-unchecked'),
      'feed-capped': () => say('sale.feed-capped'),
      recalled: () => say('sale.recalled'),
      'weak-certificate': () => say('sale.weak-certificate'),
      'never-pays': () => say('sale.never-pays'),
      'pays-token': () => say('buy.token-account'),
      'bad-address': () => say('buy.no-account'),
      'insufficient-balance': ({ balanceAssets, neededAssets }) =>
        money.say('buy.too-little', {
          balance: exact(detailAssets(balanceAssets)),
          price: exact(detailAssets(neededAssets)),
        }),
      'plans-exceed-bonds': details => {
        offerBox(details)
        return say('plan.bonds', {
          most: amount(detailAssets(details['openAssets']) + insured),
          bonds: amount(detailAssets(details['bondAssets'])),
        })
      },
    })
  }

  const isSameRequest = (logs: readonly Log[]) =>
    parseEventLogs({ abi, eventName: 'CoverBought', logs: [...logs] }).some(
      ({ args }) =>
        (!proposed.holder || args.holder === addressIn(proposed.holder)) &&
        (!proposed.amount || args.coverAssets === assetsIn(proposed.amount, asset)),
    )

  return (
    <>
      {isManagerSeller && <p>{say('buy.manager', { manager })}</p>}
      {sponsored && <p>{sponsored}</p>}
      <Sending
        name={purchaseName({ cover, proposed })}
        isSameRequest={isSameRequest}
        plan={plan}
        warning={account =>
          other && !isAddressEqual(other, account) ? money.say('buy.for-other', { holder: other }) : null
        }
        changed={changed}
        result={logs => {
          const paid = sumAssets(transfersIn(logs, { token: asset.address, to: [address] }))
          return money.say('buy.done', { price: amount(paid) })
        }}
        without={
          <>
            <p>{say('buy.send')}</p>
            <Share url={linkFor(coverId, text, holder)} />
          </>
        }
      >
        {local && <LocalSumField local={local} asset={asset} value={text} changed={setText} />}
        <AmountField
          label={local ? money.say('local.tokens', { token: asset.symbol }) : say('buy.sum')}
          asset={asset}
          value={text}
          changed={setText}
          most={capacityAssets}
          required
        />
        <details open={proposed.holder !== ''}>
          <summary>{say('buy.for-others')}</summary>
          <AddressField label={say('buy.account')} name="holder" initial={proposed.holder} changed={setHolder} />
        </details>
        {insured !== null && price !== null && (
          <p className="price">
            {say('buy.price', { price: amount(price), most: amount((insured * cover.maxPayoutWad) / WAD) })}
          </p>
        )}
        <div translate="yes">
          <p>
            {cancellationEndsAt !== null
              ? say('buy.cancel', {
                  day: formats.moment(locale, cancellationEndsAt),
                  part: formats.percent(locale, BigInt(ALL_BPS - cancelFeeBps) * 10n ** 14n),
                })
              : say('buy.no-cancel')}
          </p>
          <SellerBond coverId={coverId} />
          <ArbiterShortage />
          <BeyondBonds />
          {boxes}
        </div>
      </Sending>
    </>
  )
}

import { type FacilityDescription, facilitiesContract, readSeasons } from '@nexus/cover/onchain/facilities/read'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import { sumAssets } from '@nexus/kit/bigint'
import type { Address } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import { useSuite } from '../chain/suite.tsx'
import { DepositForm, depositName, type PriceRisk } from '../pools/deposit-form.tsx'
import { detailAssets, usePrepare } from '../pools/prepare.ts'
import { usePoolsWords } from '../pools/words.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import { forget, sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { useFacilityWords } from './words.ts'

interface Props {
  facility: FacilityDescription
  changed: () => void
}

export function Deposit({ facility: { facility, asset, maxSeniorPercent }, changed }: Props) {
  const { say, locale } = useFacilityWords()
  const money = useMoneyWords()
  const { base, manifest } = useSuite()
  const prepare = usePrepare()
  const amount = (detail: unknown) => formats.amount(locale, detailAssets(detail), asset)
  async function plan(layer: Layer, assets: bigint, account: Address, { allowUnderpriced, underpriced }: PriceRisk) {
    const { prepareDepositToFacility } = await import('@nexus/lib/actions/deposit-to-facility')
    return prepare(
      () => prepareDepositToFacility(base, { manifest, account, facility, assets, layer, allowUnderpriced }),
      {
        underpriced,
        'facility-full': ({ roomAssets }) => say('full', { room: amount(roomAssets) }),
        'bad-amount': () => money.say('pool.no-amount'),
        'insufficient-balance': ({ balanceAssets }) => money.say('pool.too-little', { balance: amount(balanceAssets) }),
      },
    )
  }
  return (
    <Card id="deposit" title={money.say('pool.give')}>
      <p>{money.say('pool.risk')}</p>
      <p>{say('dilution')}</p>
      <p>{say('backing')}</p>
      <DepositForm
        name={depositName(facility)}
        asset={asset}
        pool={facilitiesContract(manifest).address}
        layer="junior"
        hasLayers={maxSeniorPercent > 0}
        plan={plan}
        changed={changed}
      />
    </Card>
  )
}

/** An account's capital, what it can collect here and in later seasons, and its standing order. */
export function Holding({ facility: shown, account, changed }: Props & { account: Address }) {
  const { say, locale } = useFacilityWords()
  const [money, pools] = [useMoneyWords(), usePoolsWords()]
  const suite = useSuite()
  const prepare = usePrepare()
  const { facility, asset, curator } = shown
  const key = `seasons ${facility} ${account} ${shown.juniorAssets + shown.seniorAssets}`
  const { data: seasons, again, pending } = useLive(key, suite => readSeasons(suite, facility, account))
  if (!seasons) return pending
  const { positions } = seasons[0].holding
  if (positions.length === 0) return <p>{pools.say('mine.none')}</p>

  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const hasOrder = seasons.some(({ holding }) => holding.hasStandingOrder)
  const ready = seasons
    .flatMap(({ holding }) => holding.positions)
    .reduce((sum, one) => sum + one.collectableAssets, 0n)
  const collection = `collect.${facility}.${account}`
  const order = `order.${facility}.${account}`
  const { base, manifest } = suite
  const moved = () => {
    again()
    changed()
  }
  async function planCollection(sender: Address) {
    const { prepareCollectFromFacility } = await import('@nexus/lib/actions/collect-from-facility')
    const calls = await prepare(() =>
      prepareCollectFromFacility(base, { manifest, account: sender, facility, owner: account }),
    )
    if (calls.length === 0) throw new Impossible(money.say('pool.nothing'))
    return calls
  }
  async function planOrder(sender: Address) {
    const { prepareSetStandingOrder } = await import('@nexus/lib/actions/set-standing-order')
    const calls = await prepare(() => prepareSetStandingOrder(base, { manifest, account, facility, roll: !hasOrder }))
    if (sender !== account || calls.length === 0) throw new Impossible(money.say('send.not-accepted'))
    return calls
  }
  return (
    <>
      {positions.map(({ layer, depositedAssets, paidAssets }) => (
        <div key={`${layer} ${paidAssets}`}>
          <p>{pools.say(`mine.${layer}`, { amount: amount(depositedAssets) })}</p>
          {paidAssets > 0n && <p>{say('paid', { amount: amount(paidAssets) })}</p>}
        </div>
      ))}
      {ready > 0n && <p key={`${ready}`}>{money.say('pool.collect-text', { amount: amount(ready) })}</p>}
      {(ready > 0n || sentBefore(suite, collection)) && (
        <Sending
          name={collection}
          plan={planCollection}
          changed={moved}
          result={logs =>
            money.say('pool.collected', {
              amount: amount(sumAssets(transfersIn(logs, { token: asset.address, to: [account] }))),
            })
          }
        />
      )}
      {curator && (
        <section key={`${hasOrder}`}>
          <p>{say(hasOrder ? 'order.on' : 'order.off')}</p>
          <details>
            <summary>{money.say(hasOrder ? 'confirm.stop-order' : 'confirm.order')}</summary>
            <p>{say('order.trust')}</p>
            <Sending name={order} done={() => forget(suite, order)} plan={planOrder} changed={moved} />
          </details>
        </section>
      )}
    </>
  )
}

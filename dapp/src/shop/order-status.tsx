import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { type ShopLeaf, type ShopSale, shopSale } from '@nexus/payments/policies/premiums/shop-api'
import { useEffect, useState } from 'react'
import { type Address, getAddress } from 'viem'
import { useLive } from '../ui/live.tsx'
import { Facts } from '../wallet/facts.tsx'
import { POLL_MS } from '../wallet/follow.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { askShop } from './client.ts'
import type { Order } from './orders.ts'
import { useShopWords } from './words.ts'

const isOver = (answer: ShopSale) =>
  answer.kind === 'refused' || ['covered', 'declined', 'refunded', 'closed'].includes(answer.state)

/** Repeats an order until the shop has it, and then follows its sale. After a reload it only follows: no phone rings unexpectedly. */
function useSale({ shop, request }: Order, isNew: boolean) {
  const [answer, setAnswer] = useState<ShopSale>()
  const [isUnreachable, setUnreachable] = useState(false)
  useEffect(() => {
    let isCurrent = true
    async function poll(isPlaced: boolean): Promise<void> {
      if (!isCurrent) return
      const asking = isPlaced ? askShop(shop, 'status', { ticket: request.ticket }) : askShop(shop, 'orders', request)
      const next = await asking.then(shopSale.parse).catch(() => null)
      setUnreachable(next === null)
      if (next) setAnswer(next)
      if (!next || !isOver(next)) setTimeout(() => poll(isPlaced || next !== null), POLL_MS)
    }
    void poll(!isNew)
    return () => {
      isCurrent = false
    }
  }, [shop, request, isNew])
  return { answer, isUnreachable }
}

const STATE_TEXTS = {
  new: 'shop.waiting',
  asked: 'shop.asked',
  paid: 'shop.paid',
  buying: 'shop.paid',
  covered: 'shop.paid',
  declined: 'shop.declined',
  refunding: 'shop.refunding',
  refunded: 'shop.refunded',
  unclear: 'shop.unclear',
  closed: 'shop.unclear',
} as const

interface OrderStatusProps {
  cover: OfferDescription
  order: Order
  isNew: boolean
  back(): void
}

export function OrderStatus({ cover, order, isNew, back }: OrderStatusProps) {
  const { say } = useShopWords()
  const money = useMoneyWords()
  const { answer, isUnreachable } = useSale(order, isNew)
  const { seller, contact } = order.shop
  const sale = answer?.kind === 'sale' ? answer : null
  const stateKey = sale?.awaitsBatch ? 'shop.batch' : STATE_TEXTS[sale?.state ?? 'new']
  const key = answer?.kind === 'refused' ? (`shop.${answer.reason}` as const) : stateKey
  // Leaving is safe: a number has one sale of a cover.
  const canLeave =
    isUnreachable || sale?.awaitsBatch || sale?.state === 'unclear' || (answer !== undefined && isOver(answer))
  return (
    <>
      <div role="status" tabIndex={-1} ref={isNew ? focus : null}>
        {sale?.state === 'covered' ? (
          <Covered cover={cover} holder={getAddress(sale.holder)} leaf={sale.leaf} />
        ) : (
          <p key={key}>{say(key, { seller, contact })}</p>
        )}
        {isUnreachable && <p>{say('shop.no-answer', { seller, contact })}</p>}
      </div>
      {sale && (
        <p>
          <small>{say('shop.reference', { sale: sale.sale, contact })}</small>
        </p>
      )}
      {canLeave && (
        <button type="button" onClick={back}>
          {money.say('send.more')}
        </button>
      )}
    </>
  )
}

/** Moves to a step, with room for its buttons below it. */
export function focus(element: HTMLElement | null): void {
  element?.focus()
  element?.scrollIntoView({ block: 'center' })
}

/** The seller's word is not enough for a tick: the chain must have the cover. */
function Covered({
  cover: { coverId, pool },
  holder,
  leaf,
}: {
  cover: OfferDescription
  holder: Address
  leaf: ShopLeaf | undefined
}) {
  const { say } = useShopWords()
  const { data: units } = useLive(`units ${coverId} ${leaf?.member ?? holder}`, async ({ client, manifest }) =>
    leaf
      ? (await import('./insured.ts')).readInsured({ client, manifest }, coverId, leaf)
      : client.readContract({ ...coverPoolsOf(manifest), functionName: 'balanceOf', args: [holder, BigInt(coverId)] }),
  )
  if (units === undefined) return <p key="reading">{say('shop.paid')}</p>
  if (units === 0n) return <p key="missing">{say('shop.not-on-chain')}</p>
  return (
    <div className="done">
      <p>{say('shop.covered')}</p>
      <Facts
        facts={[
          { label: 'holder', account: holder },
          { label: 'sum', assets: `${units}`, unit: pool.asset },
        ]}
      />
      {!leaf && <a href={`#/account/${holder}`}>{say('shop.follow')}</a>}
    </div>
  )
}

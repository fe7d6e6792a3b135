import { assetAt } from '@nexus/cover/onchain/asset'
import { NexusError } from '@nexus/kit/errors'
import { planApproval } from '@nexus/payments/fiat-bridge/approve-orders'
import { currencyCode } from '@nexus/payments/fiat-bridge/order'
import { type OrderFile, readOrderFile } from '@nexus/payments/fiat-bridge/order-file'
import { useState } from 'react'
import { type Address, getAddress, isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Facts } from '../ui/lists.tsx'
import { OpenFile } from '../ui/open-file.tsx'
import { useRead } from '../ui/read.ts'
import { sentenceOf } from '../wallet/messages.ts'
import { Impossible, Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import type { NameOf } from './names.ts'
import { RateReview } from './rate.tsx'
import { sumsText } from './sums.ts'
import { usePaymentWords } from './words.ts'

const MAX_SHOWN = 500

interface ApproveProps {
  nameOf: NameOf | null
  changed(): void
}

/** The second person looks at orders that a colleague signed, and sends them. */
export function Approve({ nameOf, changed }: ApproveProps) {
  const { say } = usePaymentWords()
  const suite = useSuite()
  const [file, setFile] = useState<OrderFile | null>(null)

  function open(text: string) {
    setFile(null)
    const read = readOrderFile(say('approve.file'), JSON.parse(text))
    const { chainId, fiatOrders } = suite.manifest
    const isHere = read.chainId === chainId && fiatOrders && isAddressEqual(read.contract, fiatOrders)
    if (!isHere) throw new Impossible(say('approve.elsewhere'))
    if (read.orders.length === 0) throw new Impossible(say('approve.bad'))
    setFile(read)
  }
  const explain = (error: unknown) => (error instanceof Impossible ? error.message : say('approve.bad'))
  return (
    <details className="approve" open={file !== null || undefined}>
      <summary>{say('approve.title')}</summary>
      <p>{say('approve.intro')}</p>
      <OpenFile label={say('approve.file')} opened={open} explain={explain} />
      {file && <Orders key={file.orders[0]?.orderId} {...{ file, nameOf, changed }} />}
    </details>
  )
}

function Orders({ file, nameOf, changed }: ApproveProps & { file: OrderFile }) {
  const { say, locale } = usePaymentWords()
  const suite = useSuite()
  const { names } = suite.config
  const { orders } = file
  const [first] = orders
  if (!first) throw new Error('no orders')
  const { asset: token, provider } = first.order
  const { data: asset } = useRead(`asset ${token}`, () => assetAt(suite, token))
  const isSame = orders.every(({ order }) => order.asset === token && order.provider === provider)
  if (!isSame) return <p role="alert">{say('approve.bad')}</p>
  const assets = orders.reduce((sum, { order }) => sum + order.assets, 0n)
  const byCurrency = Map.groupBy(
    orders.map(({ order }) => order),
    order => currencyCode(order.currency),
  )
  const unknown = nameOf ? orders.filter(one => !nameOf(one)).length : 0
  const who = (account: Address) => names[account.toLowerCase()] ?? account

  async function plan(account: Address) {
    const approval = { name: say('approve.file'), file, approver: getAddress(account) }
    const { calls } = await planApproval(suite, approval).catch(error => {
      if (!(error instanceof NexusError) || error.code !== 'not-approver') throw error
      throw new Impossible(say('approve.not-yours', { account: `${error.details['approver']}` }))
    })
    if (calls.length === 0) throw new Impossible(say('approve.all-done'))
    // Each is a multicall with one entry for each order.
    const countOf = ([data]: readonly unknown[]) => (data as readonly unknown[]).length
    return calls.map(call => ({ ...call, sentence: sentenceOf('approvePayments', { count: countOf(call.args) }) }))
  }
  return (
    <>
      <Facts
        rows={[
          [say('approve.people'), formats.number(locale, `${orders.length}`)],
          [say('approve.money'), sumsText(locale, orders)],
          [say('approve.for'), asset && formats.amount(locale, assets, asset)],
          [say('approve.provider'), who(provider)],
          [say('approve.signed'), who(first.recipient.initiator)],
          [say('approve.by'), who(first.recipient.approver)],
        ]}
      />
      {asset &&
        [...byCurrency].map(([currency, same]) => (
          <RateReview key={currency} orders={same} asset={asset} currency={currency} />
        ))}
      <ul className="list">
        {orders.slice(0, MAX_SHOWN).map(one => (
          <li key={one.orderId}>
            <strong>{sumsText(locale, [one])}</strong> <bdi>{nameOf?.(one) ?? formats.short(one.recipient.id)}</bdi>
          </li>
        ))}
      </ul>
      {orders.length > MAX_SHOWN && <p>{say('payments.more', { shown: MAX_SHOWN })}</p>}
      {unknown > 0 && <p role="alert">{say('approve.unknown', { count: unknown })}</p>}
      <Sending
        name={`approve.${first.orderId.slice(2, 34)}`}
        plan={plan}
        result={say('approve.done')}
        changed={changed}
      />
    </>
  )
}

import { Buffer } from '@nexus/lib/browser/buffer'
import { decodeOrder } from '@nexus/payments/payouts/passkeys/order'
import { type Hex, hexToBytes } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { useRead } from '../ui/read.ts'
import { Share } from '../ui/share.tsx'
import { describeRefusal } from '../wallet/refusals/refused.ts'
import type { SentOrder } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import type { Words } from '../words/words.tsx'
import { findOrderRefusal } from './refusal.ts'
import { linkTo, readAccount } from './state.ts'
import { usePasskeyWords } from './words.ts'

const OFFER_EVERY_MS = 15_000
const TIMEOUT_MS = 15_000

/** The gas payers that will never take an order, by that order. They are not asked again. */
const refusers = new Map<Hex, readonly string[]>()

/** Whether a gas payer says that it sends the order. Safe to repeat: the chain executes an order once. */
async function offer(gasPayers: readonly string[], data: Hex): Promise<'taken' | 'not-yet' | 'never'> {
  const listWilling = () => gasPayers.filter(url => !refusers.get(data)?.includes(url))
  for (const url of listWilling()) {
    const asked = { method: 'POST', body: data, signal: AbortSignal.timeout(TIMEOUT_MS) }
    const response = await fetch(`${url.replace(/\/+$/, '')}/orders`, asked).catch(() => null)
    if (response?.status === 202) return 'taken'
    const said = await response?.json().catch(() => null)
    if (said?.code === 'not-paid-for') refusers.set(data, [...(refusers.get(data) ?? []), url])
  }
  return listWilling().length > 0 ? 'not-yet' : 'never'
}

/** Why the chain refuses an order that it took when it was signed; null if it does not. */
async function explainOrder(suite: Suite, words: Words, data: Hex): Promise<string | null> {
  const refusal = await findOrderRefusal(suite, data)
  if (!refusal) return null
  // An order that somebody has just executed is refused too.
  const { account, nonce } = decodeOrder(data).order
  return (await readAccount(suite, account)).nonce > nonce ? null : describeRefusal(suite, words, refusal)
}

/** An order that is signed and not executed. @param order null once it can no longer be */
export function Ordered({ order, again }: { order: SentOrder | null; again(): void }) {
  const { say } = usePasskeyWords()
  if (order) return <Waiting data={order.data} />
  return (
    <>
      <p>{say('order.over')}</p>
      <button type="button" onClick={again}>
        {say('order.again')}
      </button>
    </>
  )
}

/** Offers the order to the gas payers. Its link lets any wallet do the same. */
function Waiting({ data }: { data: Hex }) {
  const words = usePasskeyWords()
  const { say, locale } = words
  const suite = useSuite()
  const gasPayers = suite.config.passkeys?.gasPayers ?? []
  const { data: answer } = useRead(`order ${data}`, () => offer(gasPayers, data), OFFER_EVERY_MS)
  const isTaken = answer && answer === 'taken'
  const { data: reason } = useRead(
    `order's refusal ${data} ${isTaken} ${locale}`,
    async () => (isTaken === false ? explainOrder(suite, words, data) : null),
    OFFER_EVERY_MS,
  )
  const link = linkTo(`send/${Buffer.from(hexToBytes(data)).toString('base64url')}`)
  const time = formats.moment(locale, Number(decodeOrder(data).order.deadline))
  return (
    <>
      {reason ? (
        <p role="alert" key={reason}>
          {say('order.refused', { reason, time })}
        </p>
      ) : (
        <p key={answer}>
          {say(answer === 'never' ? 'order.not-paid' : isTaken === false ? 'order.no-payer' : 'order.waits')}
        </p>
      )}
      <details open={isTaken === false && !reason}>
        <summary>{say('order.other-way')}</summary>
        <p>{say('order.link', { time })}</p>
        <div className="actions">
          <Share title={say('carry.title')} url={link} />
          <a href={link}>{say('order.own-wallet')}</a>
        </div>
      </details>
    </>
  )
}

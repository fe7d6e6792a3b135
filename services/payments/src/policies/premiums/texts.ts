import { setAlarm } from '@nexus/runtime/alarms/alarms'
import { httpGateway, readGateway } from '@nexus/runtime/notify/sms'
import type { Agenda } from '@nexus/runtime/service/agenda'
import type { Frame } from '@nexus/runtime/service/frame'
import { errorFields } from '@nexus/runtime/service/log'
import { type Sent, sendAll } from '../../store/outbox.ts'
import type { Complaints } from '../complaints/complaints.ts'
import { type NewsDeps, queueApplicationNews, queueOrderNews, queueResultNews, queueSaleNews } from '../farmer/news.ts'
import { queueNumberNews } from '../farmer/number-news.ts'
import { pruneTexts, sendQueued } from '../farmer/text-queue.ts'
import { adoptOrderOutbox } from '../sms/order-outbox.ts'
import type { SellerDeps } from './deps.ts'

/**
 * Starts the seller's loops that text farmers.
 * @returns a function for the clock of a practice world, which writes and sends what is due. @throws NexusError for a gateway that cannot be used
 */
export function startTexts(repeat: Frame['repeat'], deps: SellerDeps, complaints: Complaints): () => Promise<Agenda> {
  const { store, buyers: vault, provider, clock, log } = deps
  const { sms, confirmMs, lateMs } = deps.config
  const gateway = readGateway(sms.gateway)
  let problem = 'it does not answer'
  const deliver = httpGateway(gateway, process.env, found => {
    problem = found
  })
  adoptOrderOutbox(store, vault.keyFile)
  const waiting = new Set<string>()
  const repeatSending = (name: string, send: () => Promise<Sent>) =>
    repeat(name, confirmMs, async () => {
      const { sent, left, refused, unknown } = await send()
      if (refused + unknown > 0) log.warn({ refused, unknown }, 'the gateway did not confirm some SMS')
      if (left > 0) waiting.add(name)
      else waiting.delete(name)
      setAlarm(deps, 'premium-texts', waiting.size > 0 ? `buyers wait for their SMS: ${problem}` : null)
      return sent > 0 && left + unknown === 0 ? 0 : undefined
    })
  const texts = repeatSending('texts', () => sendQueued({ store, vault }, deliver, gateway.knowsCopies))
  repeatSending('replies', () => {
    const open = complaints.countOpen()
    setAlarm(deps, 'complaints-open', open > 0 ? `${open} without an answer: see Complaints on the desk` : null)
    return sendAll(store, complaints.messages(), deliver, gateway.knowsCopies)
  })

  const onError = (error: unknown) => log.warn(errorFields(error), 'a text cannot be written yet')
  const repeatNews = (name: string, everyMs: number, queue: (news: NewsDeps) => Promise<void>) =>
    repeat(name, everyMs, async () => {
      await queue({ store, vault, provider, sms, lateMs, onError, nowMs: clock.nowMs() })
      texts.wake()
      return undefined
    })
  const toldResults = new Set<string>()
  const seenPayees = { row: 0 }
  const writers = [
    repeatNews('numbers', confirmMs, async news => queueNumberNews(news, seenPayees)),
    repeatNews('sale-news', confirmMs, queueSaleNews),
    repeatNews('results', confirmMs, news => queueResultNews(news, toldResults)),
    repeatNews('paid', confirmMs, queueOrderNews),
  ]
  repeatNews('refusals', Math.ceil(lateMs / 4), queueApplicationNews)
  repeat('retention', Math.ceil(lateMs / 4), async () => {
    complaints.prune()
    pruneTexts({ store, vault })
    return undefined
  })

  const count = (where: string) => store.get(`SELECT count(*) AS count FROM farmer_texts WHERE ${where}`)?.['count']
  return async () => {
    const before = count('1')
    for (const writer of writers) await writer.runOnce()
    await texts.runOnce()
    // A pass writes and sends only so many. Texts that the gateway does not take hold up no clock.
    const isBusy = count('1') !== before || (!waiting.has('texts') && count("state = 'waiting'") !== 0)
    return {
      pending: isBusy ? [`texts are being sent (${count("state = 'sent'")} so far)`] : [],
      deadlines: [],
      notes: waiting.has('texts') ? [`buyers wait for their SMS: ${problem}`] : [],
    }
  }
}

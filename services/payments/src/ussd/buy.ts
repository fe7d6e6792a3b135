import { WAD } from '@nexus/cover/onchain/pools/shares'
import type { Hex } from 'viem'
import { parseMoney } from '../currency.ts'
import { listSold } from '../premiums/catalogue.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import { type Offer, whyNotAsk } from '../premiums/offer.ts'
import { isRegistered, phoneKeyOf } from '../premiums/person.ts'
import type { Enqueue } from '../premiums/routes.ts'
import { isEnded } from '../premiums/sales.ts'
import { quoteOrder, startOrder } from '../premiums/shop.ts'
import { subsidyLeft } from '../premiums/subsidy.ts'
import { describeTriggers } from '../sms/cover.ts'
import type { Voice } from '../sms/phrases.ts'
import { findOwnSales, showCovers } from './account.ts'
import { ask, choose, type Dialogue } from './screens.ts'

/** A screen is due within seconds, which suffice to read the sales of so many offers. */
const MAX_READ = 8

/** The offers of large pools by their fixed terms, or null outside the dates of their sale. Only the one that she chooses is read. */
async function listByDates({ config, offers }: SellerDeps, onUnreadable: (error: unknown) => void) {
  const listed = new Map<Hex, Offer | null>()
  async function addPool(pool: Hex): Promise<void> {
    const all = await offers.listPool(pool)
    if (!all[0] || all.length <= MAX_READ) return
    const { readAt, startsAt, endsAt } = (await offers.recent(all[0].coverId)).pool
    for (const one of all)
      listed.set(one.coverId, startsAt <= readAt && readAt < Math.min(endsAt, one.saleEndsAt) ? one : null)
  }
  await Promise.all(config.offers.map(({ pool }) => pool && addPool(pool).catch(onUnreadable)))
  return listed
}

/** One offer that cannot be read hides no other. */
async function listOffers(deps: SellerDeps) {
  const { offers, account } = deps
  const failures: unknown[] = []
  const sold = await listSold(deps, error => void failures.push(error))
  const byDates = await listByDates(deps, error => void failures.push(error))
  async function findOpen(cover: Hex): Promise<Offer | null | undefined> {
    if (byDates.has(cover)) return byDates.get(cover)
    const offer = await offers.recent(cover)
    return whyNotAsk(offer, account) ? null : offer
  }
  const results = await Promise.allSettled(
    sold.map(async ({ cover, name }) => {
      const offer = await findOpen(cover)
      return offer ? [{ cover, name, offer }] : []
    }),
  )
  const open = results.flatMap(one => (one.status === 'fulfilled' ? one.value : []))
  failures.push(...results.flatMap(one => (one.status === 'rejected' ? [one.reason] : [])))
  if (failures.length > 0 && open.length === 0) throw failures[0]
  return open
}

/** It ends with a request for her PIN, which her phone company makes. @returns the last text */
export async function* buy(deps: SellerDeps & { enqueue: Enqueue }, voice: Voice, phone: string): Dialogue<string> {
  const { buyers, config, currency } = deps
  const { say } = voice
  const members = buyers.peopleAt(phone).filter(isRegistered)
  // Of several members with one phone, we cannot tell who dials.
  const person = (members.length === 1 && members[0]) || `ussd-${phoneKeyOf(buyers, phone).slice(2, 26)}`
  const left = (await subsidyLeft(deps, person, phone)) ?? 0n
  const open = (await listOffers(deps)).filter(({ offer }) => !offer.subsidy || left > 0n)
  if (open.length === 0) return say('noOffers')
  const { cover, offer } = yield* choose(
    voice,
    say('choose'),
    open.map(one => [one.name, one] as const),
  )
  const earlier = findOwnSales(deps, phone).filter(sale => sale.cover === cover && !isEnded(sale))
  if (earlier.length > 0) return showCovers(deps, voice, earlier)
  if (whyNotAsk(await deps.offers.recent(cover), deps.account)) return say('noOffers')

  const notBought = say('notBought', { ask: config.sms.ask })
  const confirm = (text: string, yes: string) =>
    choose(voice, text, [
      [yes, true],
      [say('cancel'), false],
    ])
  if (!(yield* confirm(`${describeTriggers(voice, offer)} ${say('notLoss')}`, say('next')))) return notBought
  const limit = offer.subsidy ? say('atMost', { sum: voice.money(left, currency) }) : ''
  for (let hint = limit; ; ) {
    const typed = yield* ask(voice, `${hint} ${say('askSum', { currency })}`.trim())
    const sumAmount = /^\d{1,12}$/.test(typed) ? parseMoney(typed, currency) : 0n
    hint = limit
    if (sumAmount === 0n || (offer.subsidy && sumAmount > left)) continue
    const quoted = await quoteOrder(deps, { cover, phone, sumAmount })
    if (quoted.kind === 'refused') {
      if (quoted.reason !== 'too-small' && quoted.reason !== 'too-large') return say('noOffers')
      hint = say(quoted.reason === 'too-small' ? 'tooSmall' : 'tooLarge')
      continue
    }
    const priceAmount = BigInt(quoted.priceAmount)
    const sum = voice.money((sumAmount * offer.maxPayoutWad) / WAD, currency)
    if (!(yield* confirm(say('price', { price: voice.money(priceAmount, currency), sum }), say('pay'))))
      return notBought
    const order = { cover, phone, sumAmount, priceAmount, language: voice.language }
    const placed = await deps.enqueue(() =>
      startOrder(deps, order, { person, consent: 'agreed in the USSD menu', by: 'ussd' }),
    )
    if (placed.kind === 'refused') return notBought
    return placed.state === 'new' || placed.state === 'asked'
      ? say('enterPin')
      : showCovers(deps, voice, findOwnSales(deps, phone))
  }
}

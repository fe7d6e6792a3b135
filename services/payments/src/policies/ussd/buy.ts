import type { Hex } from 'viem'
import { parseMoney } from '../../formats/currency.ts'
import type { Voice } from '../../formats/sms/phrases.ts'
import { openOtherBooks } from '../../people/other-books/open.ts'
import { findDeath } from '../../people/payees/deaths.ts'
import { whyNotAdmit } from '../admission.ts'
import { saleCauses } from '../farmer/causes.ts'
import { manualPinText } from '../farmer/sentence.ts'
import { payoutAmount } from '../local-currency/amounts.ts'
import { getPolicy, type Policy, policiesOf } from '../policies.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import type { Enqueue } from '../premiums/enqueue.ts'
import { type Offer, whyNotAsk } from '../premiums/offer.ts'
import { isRegistered, ussdId } from '../premiums/person.ts'
import { findSales, policySales } from '../premiums/sales.ts'
import { quoteOrder, startOrder } from '../premiums/shop.ts'
import { subsidyLeft } from '../premiums/subsidy.ts'
import type { Reason } from '../reasons.ts'
import { describeTriggers } from '../sms/cover.ts'
import { isDoubtful, isPending } from '../status.ts'
import { choosePolicy, findOwnPolicies, showStanding } from './account.ts'
import { listOpenOffers } from './offers.ts'
import { ask, choose, type Dialogue } from './screens.ts'

type BuyDeps = SellerDeps & { enqueue: Enqueue }

interface Wish {
  person: string
  phone: string
  cover: Hex
  offer: Offer
  /** What a sponsor still helps her to insure. */
  left: bigint
  /** The policy that she adds to. */
  insured: Policy | undefined
}

const confirm = (voice: Voice, text: string, yes: string) =>
  choose(voice, text, [
    [yes, true],
    [voice.say('cancel'), false],
  ])

function refuse({ config }: SellerDeps, { say }: Voice, reason: Reason): string {
  const [why, remedy] = saleCauses[reason]
  return `${say('cannotBuy', { why: say(why) })} ${say(remedy, { ask: config.sms.ask })}`
}

/** A member of another generation's book keeps her ID. @returns undefined if several have this number */
function identifyNewcomer(buyers: SellerDeps['buyers'], phone: string): string | undefined {
  const listed = openOtherBooks(buyers).flatMap(other => other.buyers.peopleAt(phone).filter(isRegistered))
  const [first, second] = new Set(listed.filter(person => buyers.entries(buyers.spelling(person)).length === 0))
  return second === undefined ? (first ?? ussdId(buyers, phone)) : undefined
}

/** Of several members with one phone, she says by her policy number who she is. @returns undefined if we cannot tell */
async function* identify({ store, buyers }: SellerDeps, voice: Voice, phone: string): Dialogue<string | undefined> {
  const listed = buyers.peopleAt(phone).filter(isRegistered)
  const living = listed.filter(person => !findDeath(store, buyers, person))
  if (living.length < 2) return living[0] ?? listed[0] ?? identifyNewcomer(buyers, phone)
  const newest = living
    .flatMap(person => policiesOf(store, person).slice(-1))
    .sort((a, b) => a.number.localeCompare(b.number))
  return newest.length < living.length ? undefined : (yield* choosePolicy(voice, newest))?.person
}

async function showOrdered(deps: SellerDeps, voice: Voice, id: string): Promise<string> {
  const [sale] = findSales(deps.store, 'id = ?', id)
  const policy = getPolicy(deps.store, sale?.policy ?? '')
  if (policy && sale?.state !== 'new' && sale?.state !== 'asked') return showStanding(deps, voice, policy)
  // Her order stands without this answer, and an SMS repeats the code.
  const prompt = sale && (await deps.provider.pinPrompt?.(sale.network).catch(() => null))
  return prompt?.isManual ? manualPinText(voice, { ...prompt, steps: {} }) : voice.say('enterPin')
}

/** Asks for a sum until it has a price. @returns the last text, or null if nothing was bought */
async function* order(
  deps: BuyDeps,
  voice: Voice,
  { person, phone, cover, offer, left, insured }: Wish,
): Dialogue<string | null> {
  const { currency } = deps
  const { say } = voice
  const limit = offer.subsidy ? say('atMost', { sum: voice.money(left, currency) }) : ''
  for (let hint = limit; ;) {
    const typed = yield* ask(voice, `${hint} ${say(insured ? 'askTopUp' : 'askSum', { currency })}`.trim())
    const sumAmount = /^\d{1,12}$/.test(typed) ? parseMoney(typed, currency) : 0n
    hint = limit
    if (sumAmount === 0n || (offer.subsidy && sumAmount > left)) continue
    const quoted = await quoteOrder(deps, { cover, phone, sumAmount })
    if (quoted.kind === 'refused') {
      if (quoted.reason === 'busy') return refuse(deps, voice, 'network-down')
      if (quoted.reason !== 'too-small' && quoted.reason !== 'too-large') return say('noOffers')
      hint = say(quoted.reason === 'too-small' ? 'tooSmall' : 'tooLarge')
      continue
    }
    const priceAmount = BigInt(quoted.priceAmount)
    const price = voice.money(priceAmount, currency)
    const money = voice.money(payoutAmount(sumAmount + (insured?.sumAmount ?? 0n), offer.maxPayoutWad), currency)
    const terms =
      insured?.rate === null
        ? `${say('price', { price, sum: say('about', { money }) })} ${say('dayRate', { currency })}`
        : say('price', { price, sum: money })
    if (!(yield* confirm(voice, terms, say('pay')))) return null
    const ordered = { cover, phone, sumAmount, priceAmount, language: voice.language }
    const placed = await deps.enqueue(async () => {
      // A list or another call may have insured her meanwhile, and she has not agreed to add to that.
      const bought = policiesOf(deps.store, person).find(one => one.cover === cover)?.sumAmount ?? 0n
      if (bought !== (insured?.sumAmount ?? 0n)) return null
      return startOrder(deps, ordered, { person, consent: 'agreed in the USSD menu', by: 'ussd' })
    })
    return placed?.kind === 'sale' ? showOrdered(deps, voice, placed.sale) : null
  }
}

/** A first purchase or a top-up. It ends with a request for her PIN, which her phone company makes. @returns the last text */
export async function* buy(deps: BuyDeps, voice: Voice, phone: string): Dialogue<string> {
  const { say } = voice
  const caller = yield* identify(deps, voice, phone)
  if (caller === undefined) return refuse(deps, voice, 'shared-phone')
  const left = (await subsidyLeft(deps, caller, phone)) ?? 0n
  const open = (await listOpenOffers(deps)).filter(({ offer }) => !offer.subsidy || left > 0n)
  if (open.length === 0) return say('noOffers')
  const { cover, offer } = yield* choose(
    voice,
    say('choose'),
    open.map(one => [one.name, one] as const),
  )
  // She may have bought it on the web, under another ID.
  const own = findOwnPolicies(deps, phone).filter(
    one => one.cover === cover && (one.person === caller || !isRegistered(one.person)),
  )
  const unsettled = own.find(({ number }) =>
    policySales(deps.store, number).some(sale => isPending(sale) || isDoubtful(sale)),
  )
  if (unsettled) return showStanding(deps, voice, unsettled)
  const recent = await deps.offers.recent(cover)
  if (whyNotAsk(recent, deps.account)) return say('noOffers')
  const insured = own.find(({ status }) => status === 'insured')
  const person = insured?.person ?? caller
  const reason = await whyNotAdmit(deps, { person, phone }, cover)
  if (reason) return refuse(deps, voice, reason)

  const notBought = say('notBought', { ask: deps.config.sms.ask })
  if (insured && !(yield* confirm(voice, showStanding(deps, voice, insured), say('topUp')))) return notBought
  const risks = recent.hasOneSigner ? `${say('notLoss')} ${say('oneSigner')}` : say('notLoss')
  if (!(yield* confirm(voice, `${describeTriggers(voice, offer)} ${risks}`, say('next')))) return notBought
  return (yield* order(deps, voice, { person, phone, cover, offer, left, insured })) ?? notBought
}

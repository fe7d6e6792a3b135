import { createHash } from 'node:crypto'
import { maxOf } from '@nexus/cover/onchain/pools/shares'
import { requireNoRefusal } from '@nexus/cover/sale/findings'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import type { Address, Hex } from 'viem'
import { moneyText } from '../currency.ts'
import type { Limits, Wallet } from '../deposits.ts'
import { readPhone } from '../destination.ts'
import { readInboxes } from '../fiat-bridge/contract.ts'
import { inTurns } from '../name-check.ts'
import { hasCollision, isOtherName, isStranger, knownName, OWN_IDS, STRANGER } from '../register/identity.ts'
import { chooseOffer, listSoldWith, placeKey, readPlace, type SoldOffer } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import { findUnminedSales } from './funds.ts'
import { type Offer, whyNotAsk } from './offer.ts'
import { deriveRecipientId, findPersonSales, isPhoneId, phoneKeyOf } from './person.ts'
import { quote } from './price.ts'
import { addSale, changeSale, findSales, isEnded, type Sale, type SaleState, total } from './sales.ts'
import { subsidyLeft } from './subsidy.ts'

export interface Buyer {
  /** A permanent ID, such as a member number. */
  person: string
  phone: string
  /** Tells her from a stranger with the same ID. */
  name?: string | undefined
  /** The phone company, for a ported number. */
  network?: string | undefined
  language?: string | undefined
  /** Chooses her offer among those of a pool. */
  place?: string | undefined
  /** The sum insured, in the currency's smallest unit. */
  sumAmount: bigint
}

export interface SalesRequest {
  /** May be left out if the seller has only one offer, or the buyers have places. */
  cover?: Hex | undefined
  buyers: readonly Buyer[]
  consent: string
  by: string
  /** Asks those again whose sale was declined or refunded. */
  retry?: boolean | undefined
  /** Who has paid the seller for these people, such as their cooperative. No phone is asked. */
  payer?: string | undefined
  /** Prices, and keeps nothing. */
  isTrial?: boolean | undefined
}

/** It names nobody. `unknown`: the provider or the chain gave no answer, so repeat the request. */
export type Started =
  | { kind: 'started' | 'known' | 'corrected'; sale: string; state: SaleState; holder: Address; priceAmount: bigint }
  | { kind: 'refused' | 'unknown'; problem: string }

const refused = (problem: string): Started => ({ kind: 'refused', problem })
const outcome = (kind: 'started' | 'known' | 'corrected', { id, state, holder, priceAmount }: Sale): Started => ({
  kind,
  sale: id,
  state,
  holder,
  priceAmount,
})

/** A sale that only lacks its entry in the vault. */
type Draft = Omit<Sale, 'payee'> & { phone: string }

/**
 * Starts one sale for each buyer, and fixes its price. The seller's loops do the rest. A buyer has one sale of a cover, so a request can
 * be repeated at any time. Calls must not overlap.
 * @returns an outcome for each buyer, in their order
 * @throws NexusError `which-cover`, a finding's code, and retryable ones of the chain
 */
export async function startSales(deps: SellerDeps, request: SalesRequest): Promise<Started[]> {
  const { cover } = request
  const catalogue = await listSoldWith(deps, cover)
  deps.buyers.refresh()
  const choices = new Map<string, SoldOffer | string>()
  for (const { place = '' } of request.buyers)
    if (!choices.has(place)) choices.set(place, await chooseOffer(deps, catalogue, cover, place))
  const outcomes: Started[] = []
  for (const [sold = '', group] of Map.groupBy(request.buyers.entries(), ([, { place = '' }]) => choices.get(place))) {
    const buyers = group.map(([, buyer]) => buyer)
    const started =
      typeof sold === 'string'
        ? buyers.map(() => refused(sold))
        : await sellOffer(deps, { ...request, buyers }, sold).catch((error): Started[] => {
            if (cover || !sold.place || !(error instanceof NexusError)) throw error
            // One place holds up no other.
            const kind = error.exitCode === ExitCode.tryAgain ? 'unknown' : 'refused'
            return buyers.map(() => ({ kind, problem: error.message }))
          })
    for (const [n, [index]] of group.entries()) outcomes[index] = started[n] as Started // each has one
  }
  return outcomes
}

async function sellOffer(deps: SellerDeps, request: SalesRequest, sold: SoldOffer): Promise<Started[]> {
  const { buyers } = deps
  let described: Promise<Offer> | undefined
  const readOffer = () => (described ??= deps.offers.read(sold.cover))

  const drafts: (Draft | Started)[] = []
  const people = request.buyers.map(buyer => ({ ...buyer, person: buyers.spelling(buyer.person) }))
  for (const [n, buyer] of request.payer ? people.entries() : []) {
    const corrected = await correctNumber(deps, request, buyer, sold.cover)
    if (corrected) drafts[n] = corrected
  }
  let inboxes: Promise<Address[]> | undefined
  async function readHolder(n: number): Promise<Address> {
    inboxes ??= readInboxes(
      deps.network,
      people.map(({ person }) => deriveRecipientId(deps, person)),
    )
    return (await inboxes)[n] as Address // each has one
  }
  await inTurns([...people.entries()], async ([n, buyer]) => {
    drafts[n] ??= await draftSale(deps, request, buyer, sold, readOffer, () => readHolder(n)).catch(error => {
      if (!(error instanceof NexusError)) throw error
      return { kind: 'unknown', problem: error.message } as const
    })
  })
  await described // An offer that cannot be read fails the whole request.
  const sumAssets = drafts.reduce((sum, draft) => sum + ('kind' in draft ? 0n : draft.sumAssets), 0n)
  if (sumAssets > 0n) await requireSellable(deps, sold.cover, sumAssets)

  const outcomes: Started[] = []
  for (const [n, buyer] of people.entries()) {
    const draft = drafts[n] as Draft | Started // each has one
    outcomes.push('kind' in draft ? draft : await keepSale(deps, request, buyer, draft, sold))
  }
  return outcomes
}

/** The chain does not know the sales that are under way, so their sums are added. */
async function requireSellable(deps: SellerDeps, cover: Hex, sumAssets: bigint): Promise<void> {
  const underWay = [
    ...findSales(deps.store, "state IN ('new', 'asked', 'paid') AND cover = ?", cover),
    ...findUnminedSales(deps),
  ]
  const promised = underWay.filter(sale => sale.cover === cover)
  const findings = await deps.offers.check(cover, sumAssets + total(promised, 'sumAssets'))
  requireNoRefusal(findings)
  for (const { code, message } of findings) deps.log.warn({ cover, code }, message)
}

/** INV-PREM-4: a corrected place looks like a new buyer of another offer. @returns the place where her ID or number is insured for this season */
async function findOtherPlace(
  { store, offers }: SellerDeps,
  { cover, recipientId, phoneKey }: Draft,
): Promise<string | undefined> {
  const wanted = await offers.recent(cover)
  for (const sale of findSales(store, 'recipientId = ? OR phoneKey = ?', recipientId, phoneKey)) {
    if (isEnded(sale)) continue
    const held = await offers.recent(sale.cover)
    const overlaps = held.windowStartsAt < wanted.windowEndsAt && wanted.windowStartsAt < held.windowEndsAt
    const isSameSeason = overlaps || held.pool.poolId === wanted.pool.poolId
    if (isSameSeason && placeKey(readPlace(held)) !== placeKey(readPlace(wanted))) return readPlace(held)
  }
  return undefined
}

async function keepSale(
  deps: SellerDeps,
  request: SalesRequest,
  given: Buyer,
  draft: Draft,
  sold: SoldOffer,
): Promise<Started> {
  const { phone, ...fields } = draft
  const buyer = { ...given, phone }
  // The request itself can name a person or a number twice.
  const earlier = compare(deps, request, buyer, draft.cover)
  if ('kind' in earlier) return earlier
  const { cover, currency, sumAmount } = draft
  const otherPlace = buyer.place ? await findOtherPlace(deps, draft) : undefined
  if (otherPlace !== undefined)
    return refused(
      `this ID or number has a cover for ${otherPlace} this season, which cannot be moved. For a second one, sell with --id and --cover ${cover}`,
    )
  const left = (await deps.offers.recent(cover)).subsidy && (await subsidyLeft(deps, buyer.person, phone))
  if (left !== null && sumAmount > left)
    return refused(
      `this person can insure only ${moneyText(left, currency)} more with a sponsor: see premiums.maxSubsidised`,
    )
  const saleRate = `${sold.rate} ${currency}`
  const sale: Sale = { ...fields, payee: request.isTrial ? '0x' : await keepBuyer(deps, request, buyer, saleRate) }
  if (!request.isTrial) addSale(deps.store, sale)
  return outcome('started', sale)
}

/** Puts a buyer into the vault. What it already knows of her at this number stays. @returns her entry */
async function keepBuyer(
  { buyers, clock }: SellerDeps,
  { consent, by }: SalesRequest,
  buyer: Buyer,
  rate?: string,
): Promise<Hex> {
  const { person, phone } = buyer
  const newest = buyers.entries(person).at(-1)
  const known = newest?.to === phone ? buyers.get(newest.payee) : null
  const language = buyer.language ?? known?.language ?? newest?.language
  const listedName = buyer.name ?? newest?.listedName
  const at = new Date(clock.nowMs()).toISOString()
  return buyers.add({
    ...(known ?? { person, name: '', to: phone, town: '', country: '', consent, by }),
    bank: buyer.network ?? known?.bank ?? '',
    ...(language && { language }),
    ...(listedName && { listedName }),
    ...(rate && { saleRate: rate, soldAt: at }),
    at,
  })
}

/**
 * No PIN has proved a prepaid member's number, so her list may correct it if it is clearly about her. An older list brings no old number
 * back. The approver of her payout sees the change.
 */
async function correctNumber(
  deps: SellerDeps,
  request: SalesRequest,
  buyer: Buyer,
  cover: Hex,
): Promise<Started | null> {
  const { store, buyers, provider, clock } = deps
  const entries = buyers.entries(buyer.person)
  const newest = entries.at(-1)
  const number = readPhone(buyer.phone, deps.country)
  if (!newest || 'problem' in number || entries.some(({ to }) => to === number.to)) return null
  const own = findPersonSales(deps, buyer.person).filter(sale => !isEnded(sale))
  const sale = own.find(one => one.cover === cover && one.sumAmount === buyer.sumAmount)
  const isSamePerson =
    buyer.name && knownName(newest) ? !isOtherName(buyer.name, knownName(newest)) : isPhoneId(buyer.person)
  if (!sale || !isSamePerson || own.some(({ payer }) => !payer)) return null
  if (buyers.peopleAt(number.to).length > 0) return refused('the new number belongs to another ID')
  const wallet = await provider.findWallet(number.to, buyer.network ?? '')
  if (typeof wallet === 'string') return refused(wallet)
  if (!request.isTrial) {
    const payee = await keepBuyer(deps, request, { ...buyer, phone: number.to })
    store.atomically(() => {
      for (const one of findPersonSales(deps, buyer.person).filter(other => !isEnded(other))) {
        changeSale(store, one, { payee, phoneKey: phoneKeyOf(buyers, number.to), told: '' }, clock.nowMs())
      }
    })
  }
  return outcome('corrected', sale)
}

export { phoneKeyOf }

/** Compares a buyer with the earlier sales. @returns the outcome if they settle it, or else what identifies a new sale */
function compare(deps: SellerDeps, { retry, payer = '' }: SalesRequest, buyer: Buyer, cover: Hex) {
  const { store, buyers } = deps
  const entries = buyers.entries(buyer.person)
  const newest = entries.at(-1)
  if (newest && isStranger(newest, { name: buyer.name ?? '', to: buyer.phone }))
    return refused(`${STRANGER}. ${OWN_IDS}`)
  if (hasCollision(entries))
    return refused('the vault has two people under this ID: say whose it is with nexus fiat import')
  const recipientId = deriveRecipientId(deps, buyer.person)
  const phoneKey = phoneKeyOf(buyers, buyer.phone)
  const own = findSales(store, 'recipientId = ? ORDER BY attempt', recipientId)
  const attempts = own.filter(sale => sale.cover === cover)
  const same = attempts.findLast(
    sale =>
      (sale.phoneKey === phoneKey || (newest?.to === buyer.phone && !isEnded(sale))) &&
      sale.sumAmount === buyer.sumAmount,
  )
  if (same && !(isEnded(same) && (retry || (payer && !same.payer)))) return outcome('known', same)
  if (newest && buyers.get(newest.payee)?.isExcluded)
    return refused(
      'the register leaves this person out, so she would get no payout: an officer can end that on the desk',
    )
  const open = attempts.find(sale => !isEnded(sale))
  if (open)
    return refused(
      `this ID has sale ${open.id} of this cover (${open.state}), which cannot be changed. For a new number, use nexus fiat import`,
    )
  const shared = findSales(store, 'phoneKey = ? AND cover = ?', phoneKey, cover).find(sale => !isEnded(sale))
  const holder =
    shared ??
    buyers
      .peopleAt(buyer.phone)
      .flatMap(other => findPersonSales(deps, other))
      .find(sale => sale.cover === cover && !isEnded(sale))
  if (holder) return refused(`this number has sale ${holder.id} of this cover, under another ID`)

  // INV-PREM-4: payouts go to a person's newest number. A sale replaces only one that was mistyped, and has never paid.
  const isMistyped =
    own.every(({ state }) => state === 'declined') &&
    entries.every(({ payee }) => own.some(sale => sale.payee === payee))
  if (entries.length > 0 && entries.at(-1)?.to !== buyer.phone && !isMistyped)
    return refused(
      'the vault has another number for this ID. If the person has changed it, import the new one with nexus fiat import',
    )
  return { recipientId, phoneKey, attempt: attempts.length }
}

async function draftSale(
  deps: SellerDeps,
  request: SalesRequest,
  buyer: Buyer,
  { cover, name, rate }: SoldOffer,
  readOffer: () => Promise<Offer>,
  readHolder: () => Promise<Address>,
): Promise<Draft | Started> {
  const { provider, network, currency, clock } = deps
  const number = readPhone(buyer.phone, deps.country)
  if ('problem' in number) return refused(number.problem)
  const phone = number.to
  const identity = compare(deps, request, { ...buyer, phone }, cover)
  if ('kind' in identity) return identity

  const offer = await readOffer()
  const closed = whyNotAsk(offer, deps.account)
  if (closed) return refused(closed)
  const wallet = await provider.findWallet(phone, buyer.network ?? '')
  if (typeof wallet === 'string') return refused(wallet)
  if (wallet.isOffline && !request.payer) return refused(`${wallet.network} is offline: try again later`)
  const { asset } = offer.pool
  const { sumAmount } = buyer
  const step = maxOf(wallet.deposit.step, wallet.refund.step)
  const price = quote(offer, sumAmount, { currency, rate, assetDecimals: asset.decimals, step })
  const problem = checkLimits(wallet, sumAmount, request.payer ? null : price.priceAmount, currency)
  if (problem) return refused(problem)
  if (price.sumAssets > offer.capacityAssets) return refused('the offer has less left than this sum insured')

  const holder = await readHolder()
  const origin = `${network.manifest.chainId} ${cover} ${holder.toLowerCase()} ${identity.attempt}`
  const id = `S${createHash('sha256').update(origin).digest('hex').slice(0, 19).toUpperCase()}`
  // The ID follows from the sale, so the provider still knows it after our database was lost or replaced by an older copy.
  const isKnown = (await provider.checkDeposit(id)).status !== 'not-found'
  const nowMs = clock.nowMs()
  return {
    ...identity,
    ...price,
    id,
    cover,
    holder,
    phone,
    network: wallet.network,
    name,
    currency,
    asset: asset.address,
    sumAmount,
    paidAmount: 0n,
    state: isKnown ? 'unclear' : 'new',
    reason: isKnown
      ? 'the provider knows this deposit, and this database does not: look whether she holds the cover before you refund'
      : '',
    sinceMs: nowMs,
    dueMs: isKnown ? null : nowMs,
    heard: '',
    purchase: '',
    failedPurchases: 0,
    failedRefunds: 0,
    told: '',
    payer: request.payer ?? '',
  }
}

/** The money must be able to come, to go back, and to be paid out. */
function checkLimits(wallet: Wallet, sumAmount: bigint, priceAmount: bigint | null, currency: string): string | null {
  const text = (amount: bigint) => moneyText(amount, currency)
  const outside = ({ min, max }: Limits, verb: string) =>
    priceAmount === null || (priceAmount > 0n && priceAmount >= min && priceAmount <= max)
      ? null
      : `the price is ${text(priceAmount)}, and the phone company ${verb} ${text(min)} to ${text(max)}: change the sum insured`
  const { max } = wallet.payout
  return (
    outside(wallet.deposit, 'collects') ??
    outside(wallet.refund, 'refunds') ??
    (sumAmount > max ? `the phone company pays out at most ${text(max)} at once: lower the sum insured` : null)
  )
}

/** Prices one sale, and asks the provider whether it can take place. It writes nothing. */
import { createHash } from 'node:crypto'
import { max } from '@nexus/kit/bigint'
import { moneyText } from '../../formats/currency.ts'
import type { Limits, Wallet } from '../../transfers/connections/deposits.ts'
import type { NewSale, Row } from '../plan.ts'
import { splitPremium } from '../premium.ts'
import type { Objection } from '../reasons.ts'
import type { SoldOffer } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import { type Offer, whyNotAsk } from './offer.ts'
import { deriveRecipientId, phoneKeyOf } from './person.ts'
import { quote } from './price.ts'
import { buyerKey, type Sale } from './sale-types.ts'

/** A ported number keeps the phone company that an officer has named. */
export async function findBuyerWallet({ provider, buyers }: SellerDeps, { buyer }: Row): Promise<Wallet | Objection> {
  const known = buyers.entries(buyer.person).at(-1)
  const wallet = await provider.findWallet(buyer.phone, buyer.network ?? (known?.to === buyer.phone ? known.bank : ''))
  return typeof wallet === 'string' ? { reason: 'bad-number', problem: wallet } : wallet
}

/** @returns a sale that only lacks its policy and its entry in the vault */
export async function draftSale(
  deps: SellerDeps,
  row: Row,
  { addedAmount: sumAmount, totalAmount, attempt }: NewSale,
  { cover, name, rate, offer }: SoldOffer & { offer: Offer },
  readHolder: () => Promise<Pick<Sale, 'holder' | 'groupId'>>,
): Promise<Sale | Objection> {
  const { provider, network, buyers, currency, clock } = deps
  const { buyer, request } = row
  const closed = whyNotAsk(offer, deps.account)
  if (closed) return closed
  const wallet = await findBuyerWallet(deps, row)
  if ('problem' in wallet) return wallet
  if (wallet.isOffline && !request.payer)
    return { reason: 'network-down', problem: `${wallet.network} is offline: try again later` }
  const { asset } = offer.pool
  const step = max(wallet.deposit.step, wallet.refund.step)
  const price = quote(offer, sumAmount, { currency, rate, assetDecimals: asset.decimals, step })
  const problem = checkLimits(wallet, totalAmount, request.payer ? null : price.priceAmount, currency)
  if (problem) return { reason: 'bad-sum', problem }
  if (price.sumAssets > offer.capacityAssets)
    return { reason: 'sold-out', problem: 'the offer has less left than this sum insured' }

  const { holder, groupId = '' } = await readHolder()
  const recipientId = deriveRecipientId(deps, buyer.person)
  const origin = `${network.manifest.chainId} ${cover} ${buyerKey({ holder, groupId, recipientId }).toLowerCase()} ${attempt}`
  const id = `S${createHash('sha256').update(origin).digest('hex').slice(0, 19).toUpperCase()}`
  // The ID follows from the sale, so the provider still knows it after our database was lost or replaced by an older copy.
  const isKnown = (await provider.checkDeposit(id)).status !== 'not-found'
  const nowMs = clock.nowMs()
  return {
    ...splitPremium(offer, { sumAmount, ...price }),
    ...price,
    id,
    cover,
    holder,
    groupId,
    member: groupId && buyers.recipientKey(buyer.person),
    recipientId,
    attempt,
    payee: '0x',
    phoneKey: phoneKeyOf(buyers, buyer.phone),
    network: wallet.network,
    name,
    currency,
    asset: asset.address,
    sumAmount,
    totalAmount,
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
    soldBy: request.by,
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

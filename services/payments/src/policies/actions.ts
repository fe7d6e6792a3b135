/** What an officer does with one policy or application. Each is safe to repeat, runs in the bridge, and must not overlap with a sale. */
import { poolIdOf } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { insuredName, ownEntries } from '../people/register/identity.ts'
import { bookNowMs } from '../store/calendar.ts'
import { type Application, findApplications, removeApplication } from './applications.ts'
import { BEING_BOUGHT, revokeSales } from './cancel.ts'
import { addEvent } from './events.ts'
import { parsePolicyNumber } from './number.ts'
import { getPolicy, type Policy, policiesOf } from './policies.ts'
import { isOfRail, listSoldWith, namesCover, placeKey, sellsPools } from './premiums/catalogue.ts'
import type { SellerDeps } from './premiums/deps.ts'
import { policySales, total } from './premiums/sales.ts'
import type { Buyer, SalesRequest, Started } from './premiums/sales-request.ts'
import { startSales } from './premiums/start.ts'
import { findMatch, keepIdentity } from './same-person.ts'
import { settleRow } from './settled-rows.ts'
import { isDoubtful, isPending } from './status.ts'

export type PolicyAction = 'correct' | 'top-up' | 'cancel' | 'ask-again'

/** What the policy's state allows. The bridge still checks the offer and the person. */
export function policyActions(store: Store, policy: Policy): PolicyAction[] {
  const sales = policySales(store, policy.number)
  if (policy.person === '' || sales.some(sale => sale.state === 'buying' || isDoubtful(sale))) return []
  const isWanting = policy.wantedAmount > policy.sumAmount
  const actions: PolicyAction[] = [policy.status === 'insured' ? 'top-up' : 'correct']
  if (isWanting) actions.push('cancel')
  if (!sales.some(isPending) && (isWanting || policy.reason === 'cancelled')) actions.push('ask-again')
  return actions
}

/** @throws NexusError `no-such-policy` */
export function requirePolicy(store: Store, typed: string): Policy {
  const number = parsePolicyNumber(typed)
  const policy = number && getPolicy(store, number)
  if (policy) return policy
  const problem = number ? `there is no policy ${number}` : 'this policy number has a typing error'
  throw inputError('no-such-policy', `${problem}: copy it from her SMS or from the list of policies`)
}

/** What is left out stays as it is. `sumAmount` is her whole sum. */
export interface Correction extends Pick<Buyer, 'name' | 'place' | 'network' | 'language' | 'isConfirmed'> {
  policy: string
  by: string
  sumAmount?: bigint | undefined
  phone?: string | undefined
  /** By default, whoever paid for her last sale. Empty to ask her phone. */
  payer?: string | undefined
  isTrial?: boolean | undefined
  /** Asks again, although nothing has changed. */
  retry?: boolean | undefined
}

const NAME_STAYS =
  'her cover is bought, so it cannot pass to another name. To correct a spelling, import a row with her ID, her number and the right name with nexus fiat import. If she has died, name an heir'

const startOne = async (deps: SellerDeps, request: SalesRequest) => (await startSales(deps, request))[0] as Started // each buyer has one

/** Where rails' pools are sold, a policy that moves stays in its pool, and so keeps its peril. Undefined: the place alone chooses. */
async function findNewPool(deps: SellerDeps, { cover }: Policy, place: string | undefined): Promise<Hex | undefined> {
  if (!deps.config.offers.some(({ ofRail }) => ofRail)) return undefined
  const pool = poolIdOf(cover)
  const own = (await listSoldWith(deps, pool)).filter(one => namesCover(pool, one.cover))
  return isOfRail(deps, cover) || own.some(one => placeKey(one.place) === placeKey(place)) ? pool : undefined
}

/** Corrects a policy, tops it up, or asks for its premium again. @throws NexusError `no-such-policy`, `bad-option` */
export async function correctPolicy(deps: SellerDeps, correction: Correction): Promise<Started> {
  const { store, buyers } = deps
  const { policy: number, by, payer, isTrial, retry, place, ...changes } = correction
  const policy = requirePolicy(store, number)
  const newest = ownEntries(buyers.entries(policy.person)).at(-1)
  const entry = newest && buyers.get(newest.payee)
  const last = policySales(store, policy.number).at(-1)
  if (!entry || !last) throw inputError('no-such-policy', `the person of ${policy.number} was erased: enrol her again`)
  const name = insuredName(buyers.entries(policy.person))
  if (policy.status === 'insured' && name && changes.name && changes.name !== name)
    return { kind: 'refused', reason: 'already-insured', problem: NAME_STAYS }
  const isMoved = Boolean(place) && placeKey(place) !== placeKey(policy.place)
  if (isMoved && !sellsPools(deps))
    throw inputError('bad-option', 'this seller sells no pool by places: cancel the policy, and sell the right cover')
  // A top-up that has failed is asked for again only on request.
  const isSettled = policy.status === 'insured' && !retry && !isPending(last)
  const buyer = {
    ...changes,
    person: policy.person,
    phone: changes.phone ?? entry.to,
    place: isMoved ? place : undefined,
    sumAmount: changes.sumAmount ?? (isSettled ? policy.sumAmount : policy.wantedAmount || last.sumAmount),
  }
  const outcome = await startOne(deps, {
    channel: 'policy',
    cover: isMoved ? await findNewPool(deps, policy, place) : policy.cover,
    buyers: [buyer],
    consent: entry.consent,
    by,
    payer: (payer ?? last.payer) || undefined,
    retry: retry || (!isSettled && changes.name !== undefined) || changes.sumAmount !== undefined,
    isTrial,
    isSumKept: changes.sumAmount === undefined,
    isByPlace: true,
  })
  // Her cooperative's list still has the row as it was.
  const sumAmount = last.totalAmount ?? last.sumAmount
  if (!isTrial && !('problem' in outcome))
    settleRow(deps, { person: policy.person, phone: entry.to, sumAmount, cover: policy.cover })
  return outcome
}

export interface Cancelled {
  /** Goes back to her phone. */
  refundAmount: bigint
  /** The seller returns this to whoever paid for her. */
  prepaidAmount: bigint
}

/** Cancels a policy, or a top-up, that is not bought. @throws NexusError `no-such-policy`, `cover-bought`, `cover-being-bought`, `sale-unclear` */
export function cancelPolicy(deps: SellerDeps, typed: string, by: string): Cancelled {
  const { store } = deps
  const { revoked, unclear } = store.atomically(() => {
    const { number, sumAmount, wantedAmount } = requirePolicy(store, typed)
    const sales = policySales(store, number)
    if (sales.some(({ state }) => state === 'buying')) throw inputError('cover-being-bought', BEING_BOUGHT)
    if (sales.some(isDoubtful)) return { revoked: [], unclear: sales.filter(isDoubtful) }
    if (wantedAmount > sumAmount) return revokeSales(deps, number, 'cancelled', by)
    if (sumAmount === 0n || sales.at(-1)?.cause === 'cancelled') return { revoked: [], unclear: [] }
    throw inputError('cover-bought', `the cover of ${number} is bought and cannot be cancelled: its sum can only rise`)
  })
  if (unclear[0])
    throw inputError(
      'sale-unclear',
      `sale ${unclear[0].id} may be bought, so nothing goes back: an officer must check it`,
    )
  const prepaid = revoked.filter(({ payer }) => payer)
  return { refundAmount: total(revoked, 'paidAmount'), prepaidAmount: total(prepaid, 'priceAmount') }
}

function requireHeld(store: Store, id: string): Application {
  const [row] = findApplications(store, "id = ? AND status = 'held'", id)
  if (!row) throw inputError('not-held', 'this row is not held any more: look the person up')
  return row
}

function toRequest(row: Application, by: string, changes: Partial<Buyer>): SalesRequest {
  const { person, phone, sumAmount, consent } = row
  const buyer: Buyer = { person, phone, sumAmount, ...changes }
  for (const field of ['name', 'nationalId', 'network', 'language', 'place'] as const)
    buyer[field] = row[field] || undefined
  const [cover, payer] = [row.cover || undefined, row.payer || undefined]
  return { channel: 'list', cover, buyers: [buyer], consent, by, payer, isByPlace: true }
}

/** Forgets a row that got no sale. If it was held, the same row of a later list is not held again. */
export function dismissApplication(deps: SellerDeps, id: string): void {
  const { store } = deps
  store.atomically(() => {
    for (const row of findApplications(store, "id = ? AND status = 'held'", id)) settleRow(deps, row)
    removeApplication(store, id)
  })
}

/** Sells a held row as it was listed. @throws NexusError `not-held` */
export const confirmApplication = async (deps: SellerDeps, id: string, by: string): Promise<Started> =>
  startOne(deps, { ...toRequest(requireHeld(deps.store, id), by, { isConfirmed: true }), retry: true })

/** Takes a held row for the person whom the book has at its number. Only what differs from her policy is sold. @throws NexusError `not-held` */
export async function identifyApplication(deps: SellerDeps, id: string, by: string): Promise<Started> {
  const { store, buyers, clock } = deps
  const row = requireHeld(store, id)
  const match = findMatch(buyers, row)
  if (!match) throw inputError('not-held', 'nobody else at this number can be this person any more: look her up')
  const { person } = match
  // Without an answer the row stays held, so the officer can repeat this.
  const outcome = await startOne(deps, toRequest(row, by, { person }))
  if (outcome.kind === 'unknown') return outcome
  store.atomically(() => {
    keepIdentity(buyers, person, row)
    removeApplication(store, id)
    for (const { number } of policiesOf(store, person))
      addEvent(store, { policy: number, kind: 'corrected', officer: by, atMs: bookNowMs(store, clock.nowMs()) })
  })
  return outcome
}

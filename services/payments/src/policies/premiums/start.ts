import { isPoolId } from '@nexus/cover/onchain/pools/read'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { personKey } from '../../formats/same-person.ts'
import { readNationalId } from '../../people/register/identity.ts'
import type { Objection } from '../reasons.ts'
import { keepRefusal } from '../refusals.ts'
import { refuse, sellOffer } from '../sell-offer.ts'
import { chooseOffer, findChoiceWarning, listSoldWith, type SoldOffer } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import type { Buyer, SalesRequest, Started } from './sales-request.ts'

const TWICE: Objection = {
  reason: 'bad-row',
  problem: 'an earlier buyer of this request has the same ID, with other data',
}

/** @returns the buyers as the book spells them, and those who contradict an earlier one */
function normalise(deps: SellerDeps, given: readonly Buyer[]): { buyers: Buyer[]; doubled: Set<Buyer> } {
  const firsts = new Map<string, Buyer>()
  const doubled = new Set<Buyer>()
  const buyers = given.map(one => {
    const spelled = deps.buyers.spelling(one.person)
    const first = firsts.get(personKey(spelled))
    const person = first?.person ?? spelled
    const buyer = { ...one, person, nationalId: readNationalId(one.nationalId ?? '') || undefined }
    if (!first) firsts.set(personKey(person), buyer)
    else if ((['phone', 'sumAmount', 'place'] as const).some(field => first[field] !== one[field])) doubled.add(buyer)
    return buyer
  })
  return { buyers, doubled }
}

/**
 * Brings each buyer's policy to her sum, by a first sale, a correction or a top-up, and fixes the price. The seller's loops do the rest.
 * An officer's request can be repeated at any time. Calls must not overlap.
 * @returns an outcome for each buyer, in their order
 * @throws NexusError `which-cover`, a finding's code, and retryable ones of the chain
 */
export async function startSales(seller: SellerDeps, request: SalesRequest): Promise<Started[]> {
  const { cover, part, isTrial } = request
  const { arriving } = seller
  const deps = part && arriving ? { ...seller, offers: arriving.offersFor(part.index) } : seller
  const catalogue = await listSoldWith(deps, cover)
  const { buyers: all, doubled } = normalise(deps, request.buyers)
  const choices = new Map<string, SoldOffer | Objection>()
  for (const { place = '' } of all)
    if (!choices.has(place)) choices.set(place, await chooseOffer(deps, catalogue, cover, place, request.isByPlace))
  const choose = (buyer: Buyer) => (doubled.has(buyer) ? TWICE : choices.get(buyer.place ?? ''))
  const outcomes: Started[] = []
  for (const [sold = TWICE, group] of Map.groupBy(all.entries(), ([, buyer]) => choose(buyer))) {
    const buyers = group.map(([, buyer]) => buyer)
    if (part && !isTrial && !('problem' in sold)) arriving?.expect(sold.cover)
    const started =
      'problem' in sold
        ? buyers.map(() => refuse(sold))
        : await sellOffer(deps, { ...request, buyers }, sold, catalogue).catch((error): Started[] => {
            if ((cover && !isPoolId(cover)) || !sold.place || !(error instanceof NexusError)) throw error
            // One place holds up no other.
            const kind = error.exitCode === ExitCode.tryAgain ? 'unknown' : 'refused'
            return buyers.map(() => ({ kind, reason: 'not-bought', problem: error.message }))
          })
    const first = started.find(one => one.kind === 'started')
    if (first?.kind === 'started' && !cover && !('problem' in sold) && sold.place) {
      const found = await findChoiceWarning(deps, catalogue, sold).catch(() => ({
        warning: `this place gets "${sold.name}"`,
        remedy: undefined,
      }))
      if (found) first.warning = first.warning ? `${first.warning}; ${found.warning}` : found.warning
      if (found?.remedy) first.remedies = [found.remedy]
    }
    for (const [n, [index]] of group.entries()) outcomes[index] = started[n] as Started // each has one
    keepRefusals(deps, { ...request, buyers, cover: 'problem' in sold ? cover : sold.cover }, started)
  }
  if (part?.isLast && !isTrial) arriving?.expect(undefined)
  return outcomes
}

/** Whoever orders for herself, or corrects one policy, sees a refusal at once. */
function keepRefusals(deps: SellerDeps, request: SalesRequest, outcomes: readonly Started[]): void {
  if (request.isTrial || request.channel === 'self') return
  deps.store.atomically(() => {
    for (const [n, buyer] of request.buyers.entries()) {
      const outcome = outcomes[n]
      if (outcome?.kind === 'refused' && (outcome.isHeld || request.channel !== 'policy'))
        keepRefusal(deps, request, { ...buyer, reason: 'not-bought', ...outcome }, request.channel === 'list')
    }
  })
}

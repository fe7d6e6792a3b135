/** What a seller sells, and which of it a buyer means. */

import { isPoolId, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Remedy } from '@nexus/kit/remedies'
import type { Hex } from 'viem'
import { MAX_NAME } from '../../formats/config/premiums.ts'
import { plainWords } from '../../formats/letters.ts'
import { toListField } from '../../people/lists/columns.ts'
import type { Objection } from '../reasons.ts'
import type { SellerDeps } from './deps.ts'
import type { Offer } from './offer.ts'

export interface SoldOffer {
  cover: Hex
  name: string
  rate: string
  /** Only the offers of a pool's entry have one. */
  place?: string
}

type CatalogueDeps = Pick<SellerDeps, 'config' | 'offers' | 'rates'>

export const sellsPools = ({ config }: CatalogueDeps): boolean => config.offers.some(({ pool }) => pool)

export const isOfRail = ({ config }: CatalogueDeps, cover: Hex): boolean =>
  config.offers.some(({ pool, ofRail }) => ofRail && pool === poolIdOf(cover))

/** @param id of a cover, or of a pool, which names all its covers */
export const namesCover = (id: Hex, cover: Hex): boolean =>
  id.toLowerCase() === (isPoolId(id) ? poolIdOf(cover) : cover)

export const readPlace = ({ untrustedDocument, parts }: Offer): string =>
  printable(untrustedDocument?.place.name ?? parts[0].untrusted?.place ?? '')

export const placeKey = (place = ''): string => plainWords(place).replaceAll(' ', '')

/** Each peril can divide a town in its own way. One that is unknown may be the same. */
export function isOtherPeril(a: Offer, b: Offer): boolean {
  if (a.pool.poolId === b.pool.poolId) return false
  return a.parts.every(({ untrusted: one }) =>
    b.parts.every(({ untrusted: other }) => one && other && one.peril !== other.peril),
  )
}

/** One that is unknown may be another. */
function isSamePeril(a: Offer, b: Offer): boolean {
  const isWithin = (some: Offer, all: Offer) =>
    some.parts.every(({ untrusted: one }) => one && all.parts.some(({ untrusted }) => untrusted?.peril === one.peril))
  return isWithin(a, b) && isWithin(b, a)
}

/** The place tells a pool's offers apart, so the rest is shortened first. */
function nameOffer(offer: Offer, given: string | undefined, ofRail = false): string {
  const place = readPlace(offer).slice(0, MAX_NAME - 12)
  const name = given ?? printable(offer.untrustedDocument?.name ?? offer.parts[0].untrusted?.peril ?? 'Cover')
  if (name.length <= MAX_NAME && placeKey(name).includes(placeKey(place))) return name
  const room = MAX_NAME - place.length - 2
  // A rail's covers differ only at the end of their names, and a menu must tell them apart.
  const peril = ofRail && !given && name.length > room && offer.parts[0].untrusted?.peril
  return `${(peril ? printable(peril) : name).slice(0, room).trim()}, ${place}`
}

/**
 * A cover's own entry outranks that of its pool.
 * @param onUnreadable hears of a pool that is then left out. Without it, the error is thrown
 */
export async function listSold(
  { config, offers, rates }: CatalogueDeps,
  onUnreadable?: (error: unknown) => void,
): Promise<SoldOffer[]> {
  const sold = new Map<Hex, SoldOffer>()
  for (const { cover, pool, name, ofRail, rate } of config.offers) {
    if (cover && name) sold.set(cover, { ...sold.get(cover), cover, name, rate })
    if (!pool) continue
    for (const offer of (await offers.listPool(pool).catch(onUnreadable)) ?? []) {
      const { coverId } = offer
      sold.set(coverId, {
        cover: coverId,
        name: nameOffer(offer, name, ofRail),
        rate,
        ...sold.get(coverId),
        place: readPlace(offer),
      })
    }
  }
  return [...sold.values()].map(one => ({ ...one, rate: rates?.rateFor(one.cover, one.rate) ?? one.rate }))
}

/** All offers that can be read. A pool that cannot is an error only if the wanted cover may be in it. */
export async function listSoldWith(deps: CatalogueDeps, cover: Hex | undefined): Promise<SoldOffer[]> {
  const failures: unknown[] = []
  const sold = await listSold(deps, error => void failures.push(error))
  if (failures.length > 0 && !sold.some(one => cover && namesCover(cover, one.cover))) throw failures[0]
  return sold
}

/** @throws NexusError `which-cover` */
function chooseCover(sold: readonly SoldOffer[], cover: Hex | undefined): SoldOffer {
  const [only, other] = sold.filter(offer => cover === undefined || namesCover(cover, offer.cover))
  if (only && !other) return only
  const known = sold.map(offer => `${offer.cover} (${offer.name})`).join(', ') || 'none'
  throw inputError('which-cover', `name one of the covers in premiums.offers of the bridge: ${known}`)
}

/** Of one place's offers, those whose sale is running. Between seasons it is the last one, whose list can still correct numbers. */
async function keepCurrent({ offers }: CatalogueDeps, sold: SoldOffer[]): Promise<SoldOffer[]> {
  if (sold.length < 2) return sold
  const read = await Promise.all(sold.map(async one => ({ one, ...(await offers.read(one.cover)) })))
  const begun = read.filter(({ sale }) => sale !== 'upcoming')
  const running = begun.filter(({ sale }) => sale !== 'closed')
  const lastEnd = Math.max(...begun.map(({ saleEndsAt }) => saleEndsAt))
  const current = running.length > 0 ? running : begun.filter(({ saleEndsAt }) => saleEndsAt === lastEnd)
  return current.length > 0 ? current.map(({ one }) => one) : sold
}

/** The offers that a list's places can choose now. */
export async function listCurrent(deps: CatalogueDeps): Promise<SoldOffer[]> {
  const current: SoldOffer[] = []
  for (const some of Map.groupBy(await listSold(deps), ({ place }) => placeKey(place)).values())
    current.push(...(await keepCurrent(deps, some)))
  return current
}

/** A place has chosen this offer. The officer may have meant another peril, which is sold for a wider area. */
export async function findChoiceWarning(
  { offers }: CatalogueDeps,
  sold: readonly SoldOffer[],
  chosen: SoldOffer,
): Promise<{ warning: string; remedy?: Remedy } | undefined> {
  for (const { cover, name } of sold.filter(one => poolIdOf(one.cover) !== poolIdOf(chosen.cover))) {
    const other = await offers.recent(cover)
    if (other.sale === 'on-sale' && isOtherPeril(other, await offers.recent(chosen.cover)))
      return {
        warning: `the people of ${chosen.place} get "${chosen.name}"`,
        remedy: { name: 'sellOffer', value: cover, when: `you mean "${name}"` },
      }
  }
  return undefined
}

/**
 * An offer of each pool that the officer may have meant in place of the chosen one, even if that is paused or sold out.
 * If she has asked to sell by place, it counts only where one of the two pools is a rail's.
 */
async function listRivals(
  deps: CatalogueDeps,
  sold: readonly SoldOffer[],
  chosen: SoldOffer,
  isByPlace: boolean,
): Promise<SoldOffer[]> {
  const rivals = new Map<Hex, SoldOffer>()
  for (const one of sold) {
    const pool = poolIdOf(one.cover)
    if (pool === poolIdOf(chosen.cover) || rivals.has(pool)) continue
    if (isByPlace && !isOfRail(deps, chosen.cover) && !isOfRail(deps, one.cover)) continue
    const other = await deps.offers.read(one.cover)
    const isRunning = other.sale !== 'upcoming' && other.sale !== 'closed'
    if (isRunning && !isSamePeril(other, await deps.offers.read(chosen.cover))) rivals.set(pool, one)
  }
  return [...rivals.values()]
}

/** A pool's ID serves a list with several places, so it is named where it tells the choices apart. */
function askForChoice(problem: string, choices: readonly SoldOffer[]): Objection {
  const byPool = Map.groupBy(choices, ({ cover }) => poolIdOf(cover))
  const value = choices.map(({ cover, name, place }) => ({
    name,
    id: place && byPool.size === choices.length ? poolIdOf(cover) : cover,
  }))
  return noOffer(problem, { name: 'chooseOffer', value })
}

const noOffer = (problem: string, remedy: Remedy): Objection => ({ reason: 'no-offer', problem, remedies: [remedy] })

/**
 * @param cover with a pool's ID, the place chooses among that pool's offers
 * @returns the offer for the buyers of a place, or why they get none
 * @throws NexusError `which-cover`
 */
export async function chooseOffer(
  deps: CatalogueDeps,
  sold: SoldOffer[],
  cover: Hex | undefined,
  place: string,
  isByPlace = false,
): Promise<SoldOffer | Objection> {
  const local = sold.filter(one => one.place && placeKey(one.place) === placeKey(place))
  const meant = sold.filter(one => !cover || namesCover(cover, one.cover))
  if ((cover && meant.length < 2) || !sellsPools(deps)) {
    const named = chooseCover(sold, cover)
    const isElsewhere = named.place && local.length > 0 && !local.includes(named)
    for (const own of isElsewhere ? local : [])
      if (!isOtherPeril(await deps.offers.read(named.cover), await deps.offers.read(own.cover)))
        return noOffer(`this cover is for ${named.place}, and this person's place has its own`, {
          name: 'sellOffer',
          value: isOfRail(deps, own.cover) ? poolIdOf(own.cover) : null,
        })
    return named
  }
  const places = [...new Set(meant.map(one => one.place))]
  const current = await keepCurrent(
    deps,
    place === '' && places.length === 1 ? meant : local.filter(one => meant.includes(one)),
  )
  const [only, other] = current
  if (other) return askForChoice('this place has several offers', current)
  const rivals = only ? await listRivals(deps, meant, only, isByPlace) : []
  if (rivals.length > 0) return askForChoice('several perils are on sale', [...current, ...rivals])
  const problem = place === '' ? 'the place is missing' : 'no offer is for this place'
  return (
    only ??
    noOffer(`${problem}: use one of ${places.filter(Boolean).join(', ')}`, {
      name: 'chooseColumn',
      value: toListField('place'),
      when: 'another column has it',
    })
  )
}

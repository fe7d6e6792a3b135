/** The weights of Gitcoin's connection-oriented cluster match (COCM), in integers. `standards/cocm.md` fixes the rounding. */
import { root } from '../root.ts'

/** For each project, what each donor gave to it in base units. A donor has the same number in every project. */
export type GiftsByProject = readonly ReadonlyMap<number, bigint>[]

/** Fractions have 60 binary places, so each fits one machine word, and rounding is a shift. */
const PLACES = 60n
const ONE = 1n << PLACES

interface Gift {
  project: number
  assets: bigint
  /** w: this gift's fraction of all that its donor gave. */
  part: bigint
}
type Donor = readonly Gift[]

function listDonors(byProject: GiftsByProject): Donor[] {
  const donors = new Map<number, Omit<Gift, 'part'>[]>()
  for (const [project, gifts] of byProject.entries())
    for (const [donor, assets] of gifts) {
      if (assets === 0n) continue
      const own = donors.get(donor) ?? []
      donors.set(donor, own)
      own.push({ project, assets })
    }
  return [...donors.values()].map(gifts => {
    const total = gifts.reduce((sum, { assets }) => sum + assets, 0n)
    return gifts.map(gift => ({ ...gift, part: (gift.assets << PLACES) / total }))
  })
}

/** L(g, h) for one project g, by h. A link that is missing is 0. */
function computeLinks(project: number, donors: readonly Donor[]): Map<number, bigint> {
  const links = new Map<number, bigint>()
  let total = 0n
  for (const gifts of donors) {
    const assets = assetsTo(project, gifts)
    total += assets
    for (const { project: other, part } of gifts) links.set(other, (links.get(other) ?? 0n) + assets * part)
  }
  for (const [other, sum] of links) links.set(other, sum / total)
  return links
}

const assetsTo = (project: number, gifts: Donor): bigint => gifts.find(gift => gift.project === project)?.assets ?? 0n

/** A donor's distances from the projects that are linked to hers. From any other project, it is 1. */
interface Distances {
  projects: Uint32Array
  distances: BigUint64Array
}

/** The distances that are kept, at 12 bytes each. Further ones are computed again for each of the donor's projects. */
const MAX_KEPT = 10_000_000

function rememberDistances(links: readonly Map<number, bigint>[]): (gifts: Donor) => Distances {
  const kept = new Map<Donor, Distances>()
  const sums = links.map((): bigint | undefined => undefined)
  let count = 0
  return gifts => {
    const known = kept.get(gifts)
    if (known) return known
    const linked: number[] = []
    for (const { project, part } of gifts)
      for (const [other, link] of links[project] ?? []) {
        if (sums[other] === undefined) linked.push(other)
        sums[other] = (sums[other] ?? 0n) + part * link
      }
    const found = { projects: new Uint32Array(linked), distances: new BigUint64Array(linked.length) }
    for (const [n, other] of linked.entries()) {
      found.distances[n] = ONE - ((sums[other] ?? 0n) >> PLACES)
      sums[other] = undefined
    }
    count += linked.length
    if (count <= MAX_KEPT) kept.set(gifts, found)
    return found
  }
}

/**
 * The weight of one project. Only the other projects of its donors can form a pair that counts, so each of those gets a
 * place, and all tables are as small as their number.
 */
function computeWeight(project: number, donors: readonly Donor[], distancesOf: (gifts: Donor) => Distances): bigint {
  const places = new Map<number, number>()
  for (const gifts of donors)
    for (const { project: other } of gifts) if (other !== project && !places.has(other)) places.set(other, places.size)
  const size = places.size
  const sides = Array.from({ length: size }, () => new Array<bigint>(size).fill(0n))
  const distances = new Array<bigint>(size)
  for (const gifts of donors) {
    if (gifts.length === 1) continue
    distances.fill(ONE)
    const near = distancesOf(gifts)
    for (const [n, other] of near.projects.entries()) {
      const place = places.get(other)
      if (place !== undefined) distances[place] = near.distances[n] ?? ONE
    }
    const others = gifts.flatMap(({ project: other, part }) => {
      const place = places.get(other)
      return place === undefined ? [] : [{ place, part }]
    })
    for (const { place } of others) distances[place] = 0n
    const assets = assetsTo(project, gifts)
    for (const { place, part } of others) {
      const [row = [], factor] = [sides[place], assets * part]
      for (let h = 0; h < size; h++) row[h] = (row[h] ?? 0n) + factor * (distances[h] ?? 0n)
    }
  }
  let weight = 0n
  for (const [g, row] of sides.entries())
    for (let h = 0; h < g; h++) weight += root(((row[h] ?? 0n) >> PLACES) * ((sides[h]?.[g] ?? 0n) >> PLACES))
  return 2n * weight
}

/** The weight of each project, in 2⁻⁶⁰ base units. The time for a project grows with the square of its donors' other projects. */
export function cocmWeights(byProject: GiftsByProject): bigint[] {
  const donorsOf = byProject.map((): Donor[] => [])
  for (const gifts of listDonors(byProject)) for (const { project } of gifts) donorsOf[project]?.push(gifts)
  const links = donorsOf.map((donors, project) => computeLinks(project, donors))
  const distancesOf = rememberDistances(links)
  return donorsOf.map((donors, project) => computeWeight(project, donors, distancesOf))
}

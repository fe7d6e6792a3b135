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

/**
 * The weight of one project. Only the other projects of its donors can form a pair that counts, so each of those gets a
 * place, and all tables are as small as their number.
 */
function computeWeight(project: number, donors: readonly Donor[], links: readonly Map<number, bigint>[]): bigint {
  const places = new Map<number, number>()
  for (const gifts of donors)
    for (const { project: other } of gifts) if (other !== project && !places.has(other)) places.set(other, places.size)
  const size = places.size
  const sides = Array.from({ length: size }, () => new Array<bigint>(size).fill(0n))
  const nearLinks = new Map(
    [project, ...places.keys()].map(from => {
      const row = [...(links[from] ?? [])].flatMap(([to, link]) => {
        const place = places.get(to)
        return place === undefined ? [] : [{ place, link }]
      })
      return [from, row]
    }),
  )
  const distances = new Array<bigint>(size)
  for (const gifts of donors) {
    if (gifts.length === 1) continue
    distances.fill(0n)
    for (const { project: from, part } of gifts)
      for (const { place, link } of nearLinks.get(from) ?? []) distances[place] = (distances[place] ?? 0n) + part * link
    for (let h = 0; h < size; h++) distances[h] = ONE - ((distances[h] ?? 0n) >> PLACES)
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
  return donorsOf.map((donors, project) => computeWeight(project, donors, links))
}

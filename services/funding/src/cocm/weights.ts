/** The weights of Gitcoin's connection-oriented cluster match (COCM), in integers. `standards/cocm.md` fixes the rounding. */
import { sum } from '@nexus/kit/bigint'
import { BASE, countLimbs, FRACTION_LIMBS, FRACTION_SHIFT, ProductSums, RootSum, toLimbs } from './limbs.ts'

/** For each project, what each donor gave to it in base units. A donor has the same number in every project. */
export type GiftsByProject = readonly ReadonlyMap<number, bigint>[]

/** Fractions have 60 binary places, so rounding is a shift. */
const PLACES = 60n

/**
 * The most limbs, at 4 bytes each, in each of three tables: the distances of all donors, those of one project's donors, and that
 * project's values of A. Further distances are computed again when they are needed.
 */
const MAX_KEPT = 20_000_000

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

const assetsTo = (project: number, gifts: Donor): bigint => gifts.find(gift => gift.project === project)?.assets ?? 0n

/** One fraction for each of some projects. */
interface Fractions {
  projects: Uint32Array
  limbs: Float32Array
}

/** L(g, h) for one project g. A link that is missing is 0. */
function computeLinks(project: number, donors: readonly Donor[]): Fractions {
  const sums = new Map<number, bigint>()
  let total = 0n
  for (const gifts of donors) {
    const assets = assetsTo(project, gifts)
    total += assets
    for (const { project: other, part } of gifts) sums.set(other, (sums.get(other) ?? 0n) + assets * part)
  }
  const limbs = new Float32Array(sums.size * FRACTION_LIMBS)
  for (const [n, own] of [...sums.values()].entries()) {
    const [low = 0, middle = 0, high = 0, whole = 0] = toLimbs((own / total) << FRACTION_SHIFT)
    limbs.set([low, middle, high + whole * BASE], n * FRACTION_LIMBS)
  }
  return { projects: Uint32Array.from(sums.keys()), limbs }
}

/** Gives some of the round's projects the places 0, 1, 2 and so on, so that a table is only as large as their number. */
class Places {
  size = 0
  readonly #projects: Uint32Array
  /** A project without a place has the number of all projects. */
  readonly #places: Uint32Array
  readonly #row: Float32Array

  constructor(projectCount: number) {
    this.#projects = new Uint32Array(projectCount)
    this.#places = new Uint32Array(projectCount).fill(projectCount)
    this.#row = new Float32Array((projectCount + 1) * FRACTION_LIMBS)
  }

  listProjects(): Uint32Array {
    return this.#projects.slice(0, this.size)
  }

  clear(): void {
    for (; this.size > 0; this.size--) this.#places[this.#projects[this.size - 1] ?? 0] = this.#places.length
  }

  /** @returns the project's place, which is the next free one if it had none */
  add(project: number): number {
    const known = this.#places[project] ?? 0
    if (known < this.size) return known
    this.#places[project] = this.size
    this.#projects[this.size] = project
    return this.size++
  }

  /**
   * Puts fractions at their projects' places, in a row that is valid until the next call.
   * @param missing the fraction of a place that gets none
   */
  spread({ projects, limbs }: Fractions, missing: 0 | 1): Float32Array {
    const places = this.#places
    const row = this.#row
    for (let at = 0, end = this.size * FRACTION_LIMBS; at < end; at += FRACTION_LIMBS) {
      row[at] = 0
      row[at + 1] = 0
      row[at + 2] = missing * BASE
    }
    // A project without a place writes to the row's spare end, which is quicker than a branch that cannot be predicted.
    for (let n = 0; n < projects.length; n++) {
      const to = (places[projects[n] ?? 0] ?? 0) * FRACTION_LIMBS
      row[to] = limbs[n * FRACTION_LIMBS] ?? 0
      row[to + 1] = limbs[n * FRACTION_LIMBS + 1] ?? 0
      row[to + 2] = limbs[n * FRACTION_LIMBS + 2] ?? 0
    }
    return row
  }
}

/** The bits of a fraction's lowest limb that lie beyond its 60 places. */
const BEYOND_PLACES = 2 ** Number(FRACTION_SHIFT) - 1

/** Gives f(i, h) of a donor with several gifts, for the projects that are linked to hers. From any other project, her distance is 1. */
function rememberDistances(links: readonly Fractions[], maxKept: number): (gifts: Donor) => Fractions {
  const kept = new Map<Donor, Fractions>()
  const linked = new Places(links.length)
  const sums = new ProductSums(links.length, FRACTION_LIMBS)
  const none: Fractions = { projects: new Uint32Array(), limbs: new Float32Array() }
  let keptLimbs = 0
  return gifts => {
    const known = kept.get(gifts)
    if (known) return known
    linked.clear()
    for (const { project } of gifts) linked.add(project)
    for (const { project } of gifts) {
      const { projects } = links[project] ?? none
      for (let n = 0; n < projects.length; n++) linked.add(projects[n] ?? 0)
    }
    sums.reset(linked.size)
    for (const { project, part } of gifts)
      sums.add(toLimbs(part << FRACTION_SHIFT), linked.spread(links[project] ?? none, 0), 0)
    const limbs = new Float32Array(linked.size * FRACTION_LIMBS)
    sums.write(limbs, 0)
    // Her own projects come first, at the distance 0. The others are at 1 minus the sum, which needs no borrowing.
    limbs.fill(0, 0, gifts.length * FRACTION_LIMBS)
    for (let at = gifts.length * FRACTION_LIMBS; at < limbs.length; at += FRACTION_LIMBS) {
      limbs[at] = -((limbs[at] ?? 0) & ~BEYOND_PLACES)
      limbs[at + 1] = -(limbs[at + 1] ?? 0)
      limbs[at + 2] = BASE - (limbs[at + 2] ?? 0)
    }
    const found = { projects: linked.listProjects(), limbs }
    keptLimbs += limbs.length
    if (keptLimbs <= maxKept) kept.set(gifts, found)
    return found
  }
}

/** What one donor adds to A(g, h) of one project g: c(i, p)·w(i, g), times her distance from each h. */
interface Term {
  factor: number[]
  gifts: Donor
  /** The fraction in `distances` at which hers begin, if there was room for them. */
  keptAt: number | undefined
}

/** Gives room for so many limbs, with any content. Each call takes back what the one before gave. */
type Reserve = (length: number) => Float32Array

function createReserve(): Reserve {
  let room = new Float32Array()
  return length => {
    if (room.length < length) room = new Float32Array(length)
    return room
  }
}

interface Round {
  places: Places
  distancesOf(gifts: Donor): Fractions
  maxKept: number
  reserveDistances: Reserve
  reserveSides: Reserve
}

/**
 * Lists the terms of each row of A for one project. Only the other projects of its donors can form a pair that counts, so only
 * those have a row and a column. `width` is the most limbs that a value of A can have.
 */
function listTerms(
  { places, distancesOf, maxKept, reserveDistances }: Round,
  project: number,
  donors: readonly Donor[],
) {
  places.clear()
  for (const gifts of donors) for (const { project: other } of gifts) if (other !== project) places.add(other)
  const rows = Array.from({ length: places.size }, (): Term[] => [])
  const limits = rows.map(() => 0n)
  const length = places.size * FRACTION_LIMBS
  const distances = reserveDistances(Math.min(donors.length * length, maxKept))
  for (const [n, gifts] of donors.entries()) {
    const keptAt = (n + 1) * length <= maxKept ? n * places.size : undefined
    if (keptAt !== undefined) distances.set(places.spread(distancesOf(gifts), 1).subarray(0, length), n * length)
    const assets = assetsTo(project, gifts)
    for (const { project: other, part } of gifts) {
      if (other === project) continue
      const [place, factor] = [places.add(other), assets * part]
      rows[place]?.push({ factor: toLimbs(factor), gifts, keptAt })
      limits[place] = (limits[place] ?? 0n) + factor
    }
  }
  return { rows, distances, width: limits.reduce((max, limit) => Math.max(max, countLimbs(limit)), 1) }
}

/** The weight of one project. It keeps a band of A's rows, and pairs them with the same band of columns in each later row. */
function computeWeight(round: Round, project: number, donors: readonly Donor[]): bigint {
  const { rows, distances, width } = listTerms(round, project, donors)
  const size = rows.length
  const rowLength = size * width
  const bandRows = Math.min(size, Math.floor(round.maxKept / (rowLength + 1)) + 1)
  const sums = new ProductSums(size, width)
  const sides = round.reserveSides((bandRows + 1) * rowLength)
  const halves: bigint[] = []
  for (let first = 0; first < size; first += bandRows) {
    const end = Math.min(size, first + bandRows)
    const roots = new RootSum(width)
    for (let g = first; g < size; g++) {
      sums.reset((g < end ? size : end) - first)
      for (const { factor, gifts, keptAt } of rows[g] ?? [])
        if (keptAt === undefined) sums.add(factor, round.places.spread(round.distancesOf(gifts), 1), first)
        else sums.add(factor, distances, keptAt + first)
      // The rows below the band take turns in one more row.
      const before = Math.min(g, end) - first
      sums.write(sides, before * rowLength)
      for (let h = 0; h < before; h++)
        roots.add(sides, before * rowLength + h * width, h * rowLength + (g - first) * width)
    }
    halves.push(roots.total)
  }
  return 2n * sum(halves)
}

/**
 * The weight of each project, in 2⁻⁶⁰ base units. The time for a project grows with the square of its donors' other projects.
 * @param maxKept trades memory for time, and changes no weight
 */
export function cocmWeights(byProject: GiftsByProject, maxKept = MAX_KEPT): bigint[] {
  const donorsOf = byProject.map((): Donor[] => [])
  // The donors with the most gifts come first: their distances are needed most often, so they are the ones to keep.
  for (const gifts of listDonors(byProject).sort((a, b) => b.length - a.length))
    for (const { project } of gifts) donorsOf[project]?.push(gifts)
  const links = donorsOf.map((donors, project) => computeLinks(project, donors))
  const round: Round = {
    places: new Places(byProject.length),
    distancesOf: rememberDistances(links, maxKept),
    maxKept,
    reserveDistances: createReserve(),
    reserveSides: createReserve(),
  }
  // A donor with one gift links no two other projects.
  return donorsOf.map((donors, project) =>
    computeWeight(
      round,
      project,
      donors.filter(gifts => gifts.length > 1),
    ),
  )
}

/** The result of `--story city`. Each figure is read from the chain. Amounts are in base units. */
import { type Address, isAddressEqual } from 'viem'
import { testToken } from '../faucet.ts'
import type { CityDeps } from './network.ts'
import { showRail } from './rail.ts'
import type { ShownRound } from './round.ts'
import { GRANT_ASSETS, money, projects } from './scenario.ts'
import type { AuditedPool, Season } from './season.ts'

export interface SeasonOutcome {
  year: number
  /** The river's highest level, as the operators attested it. */
  peakMetres: string
  households: { count: number; premiumAssets: bigint; subsidyAssets: bigint; paidCount: number; paidAssets: bigint }
  port: { premiumAssets: bigint; paidAssets: bigint }
  feeAssets: bigint
}

export interface ProjectOutcome {
  name: string
  donors: number
  donatedAssets: bigint
  matchedAssets: bigint
  paidAssets: bigint
}

export interface CityOutcome {
  ok: boolean
  rail: string
  /** All that the NVM has ever opened. */
  decisions: number
  /** Executed by the rail's members. */
  proposals: number
  seasons: readonly SeasonOutcome[]
  matchingAssets: bigint
  projects: readonly ProjectOutcome[]
  treasuryAssets: bigint
  /** The transaction that paid households. `nexus reconstruct` has recomputed it. */
  payoutTx: string
  unexpected: readonly string[]
}

const sumPrinted = (amounts: readonly (string | bigint)[]): bigint =>
  amounts.reduce<bigint>((total, one) => total + BigInt(one), 0n)

/** What `nexus pool show` prints of a cover. */
interface ShownCover {
  premiumAssets: string
  reading: { value: string }
}

export async function readSeason({ shell }: CityDeps, season: Season, audit: AuditedPool): Promise<SeasonOutcome> {
  const [ofHouseholds, ofPort] = await Promise.all(season.coverIds.map(id => shell.run<ShownCover>(`pool show ${id}`)))
  const paidBy = (kind: string) =>
    audit.tokens
      .filter(token => token.kind === kind)
      .map(({ holdings }) => holdings.map(({ collectedAssets }) => BigInt(collectedAssets)))
  const [households, port] = paidBy('cover')
  if (!ofHouseholds || !ofPort || !households || !port) throw new Error(`the pool of ${season.year} lacks a cover`)
  return {
    year: season.year,
    peakMetres: (Number(ofHouseholds.reading.value) / 100).toFixed(2),
    households: {
      count: households.length,
      premiumAssets: BigInt(ofHouseholds.premiumAssets),
      subsidyAssets: sumPrinted(audit.subsidies.map(({ paidAssets }) => paidAssets)),
      paidCount: households.filter(assets => assets > 0n).length,
      paidAssets: sumPrinted(households),
    },
    port: { premiumAssets: BigInt(ofPort.premiumAssets), paidAssets: sumPrinted(port) },
    feeAssets: sumPrinted(paidBy('premium shares').flat()),
  }
}

function readProjects(deps: CityDeps, round: ShownRound): Promise<ProjectOutcome[]> {
  const nameOf = (address: Address) => projects.find(({ account }) => isAddressEqual(account.address, address))?.name
  return Promise.all(
    round.projects.map(async ({ projectId, recipient, matchedAssets }) => {
      const gifts = round.given.filter(gift => gift.projectId === projectId)
      return {
        name: nameOf(recipient) ?? recipient,
        donors: gifts.length,
        donatedAssets: sumPrinted(gifts.map(({ units }) => units)),
        matchedAssets: BigInt(matchedAssets),
        paidAssets: await testToken(deps).balanceOf(recipient),
      }
    }),
  )
}

export async function readOutcome(
  deps: CityDeps,
  { seasons, round, payoutTx }: { seasons: readonly SeasonOutcome[]; round: ShownRound; payoutTx: string },
): Promise<CityOutcome> {
  const rail = await showRail(deps)
  const { decisions } = await deps.shell.run<{ decisions: unknown[] }>('nvm show')
  const read = {
    rail: rail.name,
    decisions: decisions.length,
    proposals: rail.proposals.filter(({ state }) => state === 'executed').length,
    seasons,
    matchingAssets: BigInt(round.poolAssets),
    projects: await readProjects(deps, round),
    treasuryAssets: BigInt(rail.budget.heldAssets),
    payoutTx,
  }
  const unexpected = findSurprises(read)
  return { ok: unexpected.length === 0, ...read, unexpected }
}

const totalsOf = (seasons: readonly SeasonOutcome[]) => ({
  fees: sumPrinted(seasons.map(({ feeAssets }) => feeAssets)),
  subsidies: sumPrinted(seasons.map(({ households }) => households.subsidyAssets)),
})

function findSurprises(outcome: Omit<CityOutcome, 'ok' | 'unexpected'>): string[] {
  const { decisions, seasons, matchingAssets, treasuryAssets } = outcome
  const { fees, subsidies } = totalsOf(seasons)
  const credits = sumPrinted(outcome.projects.map(({ donatedAssets }) => donatedAssets))
  const due = GRANT_ASSETS + fees - subsidies - matchingAssets - credits
  const flooded = seasons.at(-1)?.households
  const surprises: string[] = []
  if (decisions !== 1) surprises.push(`the NVM has ${decisions} decisions, not one`)
  if (treasuryAssets !== due) surprises.push(`the treasury holds ${money(treasuryAssets)}, not ${money(due)}`)
  if (!flooded?.paidCount || flooded.paidCount < flooded.count) surprises.push('the flood left households unpaid')
  for (const { name, donatedAssets, matchedAssets, paidAssets } of outcome.projects)
    if (paidAssets !== donatedAssets + matchedAssets) surprises.push(`the project ${name} got ${money(paidAssets)}`)
  return surprises
}

function seasonLines({ year, peakMetres, households, port, feeAssets }: SeasonOutcome): string[] {
  const payout =
    households.paidAssets + port.paidAssets === 0n
      ? 'no payout'
      : `${households.paidCount} households got ${money(households.paidAssets)}, and the port ${money(port.paidAssets)}`
  return [
    `${year}: the river reached ${peakMetres} m: ${payout}`,
    `  ${households.count} households paid ${money(households.premiumAssets - households.subsidyAssets)} of their premiums, and the rail ${money(households.subsidyAssets)}`,
    `  The port paid ${money(port.premiumAssets)}. The rail's fee on all premiums was ${money(feeAssets)}`,
  ]
}

/** The text for the city. @param dirOption tells a command where the run is, if not in the usual folder */
export function cityText(outcome: CityOutcome, dirOption = ''): string {
  const { rail, decisions, proposals, seasons, matchingAssets, treasuryAssets, payoutTx, unexpected } = outcome
  const { fees, subsidies } = totalsOf(seasons)
  const [first = [], ...later] = seasons.map(seasonLines)
  return [
    `${rail}: ${decisions} decision of the seats, then ${proposals} proposals that the rail's members decided alone`,
    ...first,
    `Residents shared out ${money(matchingAssets)} for flood defences`,
    ...outcome.projects.map(
      ({ name, donors, donatedAssets, matchedAssets }) =>
        `  ${name}: ${donors} residents gave ${money(donatedAssets)}, which drew ${money(matchedAssets)}`,
    ),
    ...later.flat(),
    `The treasury holds ${money(treasuryAssets)}, after ${money(fees)} of fees and ${money(subsidies)} of subsidies`,
    `The households' payout was computed again from the chain and its evidence: nexus reconstruct ${payoutTx}${dirOption}`,
    ...unexpected.map(one => `Not as expected: ${one}`),
  ].join('\n')
}

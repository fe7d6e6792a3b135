import { type Asset, assetAt } from '@nexus/actions/asset'
import { contractsOf, type Named, railContracts } from '@nexus/governance/contracts'
import {
  type Carrier,
  type Clause,
  charterOf,
  openedCharters,
  readClauses,
} from '@nexus/governance/legacy/charter/clauses'
import { type RailProposalDescription, readProposalDescriptions } from '@nexus/governance/rail/describe'
import { findRail, type Rail, readRail } from '@nexus/governance/rail/read'
import { type AbiFunction, isAddressEqual, toFunctionSelector } from 'viem'
import type { Suite } from '../chain/open.ts'
import { balanceOf } from '../wallet/approval.ts'

/** Of the proposals, at first. */
export const MAX_LISTED = 10

export interface RailState {
  rail: Awaited<ReturnType<typeof readRail>>
  /** Newest first. */
  proposals: readonly RailProposalDescription[]
  /** The IDs of the proposals that could not be read. */
  unreadable: readonly bigint[]
  /** Including those that are not listed. */
  proposalCount: number
  treasury: readonly { assets: bigint; asset: Asset }[]
  /** Those that the members of the rail can amend. */
  charters: readonly Charter[]
}

/** @throws NexusError `no-such-rail`, `bad-rail` */
export async function readRailState(suite: Suite, id: string, limit = MAX_LISTED): Promise<RailState> {
  const found = await findRail(suite, id)
  const [rail, { proposals, total, unreadable }, treasury, charters] = await Promise.all([
    readRail(suite, found),
    readProposalDescriptions(suite, found, limit),
    Promise.all(
      Object.values(suite.manifest.assets).map(async token => ({
        assets: await balanceOf(suite, token, found.treasury),
        asset: await assetAt(suite, token),
      })),
    ),
    chartersOf(suite, found),
  ])
  return { rail, proposals: proposals.toReversed(), proposalCount: total, unreadable, treasury, charters }
}

export interface Charter {
  name: string
  clauses: readonly (Omit<Clause, 'carriers'> & { carriers: readonly string[] })[]
}

async function chartersOf(suite: Suite, rail: Rail): Promise<Charter[]> {
  if (!suite.manifest.registries?.charter) return []
  const contracts = [...contractsOf(suite.manifest), ...railContracts(rail)]
  const all = await openedCharters(suite)
  const read = await Promise.all(
    all.map(async ({ charterId, name }) => {
      const { keeper, version } = await charterOf(suite, charterId)
      if (!isAddressEqual(keeper, rail.timelock)) return []
      const clauses = await readClauses(suite, charterId, version)
      return [{ name, clauses: clauses.map(one => ({ ...one, carriers: one.carriers.map(nameIn(contracts)) })) }]
    }),
  )
  return read.flat()
}

/** A function by its name where it is one of the suite; else what the charter says. */
const nameIn =
  (contracts: readonly Named[]) =>
  ({ target, selector, id }: Carrier): string => {
    const contract = contracts.find(({ address }) => isAddressEqual(address, target))
    const item = contract?.abi.find(
      (one): one is AbiFunction => one.type === 'function' && toFunctionSelector(one) === selector,
    )
    return item ? `${contract?.name}.${item.name}` : BigInt(id) > 0n ? id : `${target} ${selector}`
  }

/** The pools that a rail's members have endorsed by its file. Each keeps the file of that vote, whatever they adopt later. */

import { amountText } from '@nexus/actions/asset'
import { listGenerationsOf } from '@nexus/chain/generations'
import { parseMoney } from '@nexus/cover/backtest/money'
import { inAsset } from '@nexus/cover/design/to-terms'
import { coverAt, coverIdsOf, findOpening, type OfferPool, viewOfferPool } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { type PlaybookOf, playbooksSchema } from '@nexus/cover/playbooks/schema'
import { min } from '@nexus/kit/bigint'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import type { GovernedNetwork } from '../../contracts.ts'
import { readPublishedFile, type VotedPool } from './proposals.ts'
import { railSchema } from './schema.ts'

/**
 * - `ready`: payees hold its whole budget.
 * - `awaits-payees`: they hold less or nothing, and the manager can still name them.
 * - `partly`: its sales have ended, and it can pay only `namedAssets`.
 * - `unable`: its sales have ended without a payee, so it can never pay.
 */
export type StageAbility = 'ready' | 'awaits-payees' | 'partly' | 'unable'

export interface StageInForce {
  name: string
  coverId: Hex
  /** As voted. If the pool's capital is less than all budgets, each is cut in proportion, and rounded down. */
  budgetAssets: bigint
  /** What payees hold, which is all that it can pay. */
  namedAssets: bigint
  ability: StageAbility
}

export interface PoolInForce extends VotedPool {
  /** Of the contracts that have it. */
  manifest: GovernedNetwork['manifest']
  opened: OfferPool
  coverIds: Hex[]
  /** Unix seconds. */
  salesEndAt: number
  /** None of its covers can be sold or settled any more. */
  isOver: boolean
  /** The file of its vote, unchecked. */
  json: unknown
  /** Null if the pool is an insurer's, or the file cannot be read. Only the pool's own terms then say what it pays. */
  playbook: PlaybookOf<'cover' | 'plan' | 'results'> | null
  /** Empty, unless it is a plan. */
  stages: StageInForce[]
}

/** The playbook from which apply has made a pool. */
function findPoolPlaybook(json: unknown, name: string): PoolInForce['playbook'] {
  const book = playbooksSchema.safeParse(json).data
  if (!book || railSchema.safeParse(json).data?.pools[name]?.id) return null
  const playbook = new Map(Object.entries(book.playbooks)).get(name)
  return !playbook || playbook.kind === 'warning' || playbook.kind === 'notice' ? null : playbook
}

function abilityOf(budgetAssets: bigint, namedAssets: bigint, isOnSale: boolean): StageAbility {
  if (namedAssets < budgetAssets && isOnSale) return 'awaits-payees'
  if (namedAssets === 0n) return 'unable'
  return namedAssets < budgetAssets ? 'partly' : 'ready'
}

/** Null if no contract of the network has it. */
export async function readPoolInForce(network: GovernedNetwork, voted: VotedPool): Promise<PoolInForce | null> {
  for (const manifest of listGenerationsOf(network.manifest, one => one.contracts?.['CoverPools']))
    if (await findOpening({ ...network, manifest }, voted.poolId))
      return readOpened({ ...network, manifest }, voted, await readPublishedFile(network, voted.fileHash))
  return null
}

async function readOpened(network: GovernedNetwork, voted: VotedPool, json: unknown): Promise<PoolInForce> {
  const opened = await viewOfferPool(network, voted.poolId)
  const { now, startsAt, endsAt, terms, asset, juniorAssets, seniorAssets } = opened
  const coverIds = coverIdsOf(opened)
  const covers = await Promise.all(coverIds.map(async coverId => ({ ...(await coverAt(network, coverId)), coverId })))
  const salesEndAt = Math.min(endsAt, ...terms.offers.map(({ from, waitingSeconds }) => from - waitingSeconds))
  const playbook = findPoolPlaybook(json, voted.name)
  const budgets = (playbook?.kind === 'plan' ? playbook.stages : []).map(({ name, budget }) => ({
    name,
    assets: inAsset(parseMoney(budget, 'budget'), asset),
  }))
  const totalAssets = budgets.reduce((total, { assets }) => total + assets, 0n)
  const fundedAssets = now < startsAt ? totalAssets : min(totalAssets, juniorAssets + seniorAssets)
  const stages = covers.flatMap(({ coverId, soldAssets: namedAssets }, n) => {
    const budget = budgets[n]
    if (!budget) return []
    const budgetAssets = (budget.assets * fundedAssets) / totalAssets
    const ability = abilityOf(budgetAssets, namedAssets, now < salesEndAt)
    return { name: budget.name, coverId, budgetAssets, namedAssets, ability }
  })
  const isOver =
    now >= salesEndAt && covers.every(({ status, soldAssets }) => soldAssets === 0n || coverStatuses[status] !== 'open')
  return { ...voted, manifest: network.manifest, opened, coverIds, salesEndAt, isOver, json, playbook, stages }
}

/** Whether a stage can pay, in English. */
export function stageText({ name, year, opened, salesEndAt }: PoolInForce, stage: StageInForce): string {
  const { ability, budgetAssets, namedAssets } = stage
  const [budget, named] = [budgetAssets, namedAssets].map(assets => amountText(assets, opened.asset))
  const subject = `the stage ${stage.name} of ${name} of ${year}`
  if (ability === 'ready') return `${subject} has payees for ${named}`
  if (budgetAssets === 0n) return `${subject} cannot pay: its pool got no capital`
  const lack = namedAssets === 0n ? `has no payees, and cannot pay its ${budget}` : `can pay only ${named} of ${budget}`
  const end = ability === 'awaits-payees' ? 'payees can be named until' : 'its sales ended on'
  return `${subject} ${lack}: ${end} ${formatUtcSeconds(salesEndAt)}`
}

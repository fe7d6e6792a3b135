/** Prices a playbook, writes its pool file, and opens that pool. */
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import { createPlanPool } from '@nexus/cover/plan/pool'
import type { Plan } from '@nexus/cover/plan/schema'
import { datasetOf, findSignal } from '@nexus/cover/playbooks/compile'
import { createProgramme } from '@nexus/cover/programme/programme'
import { defaultAccess, listDatasets } from '@nexus/cover/rehearsal/access'
import { waitingDaysWith } from '@nexus/governance/rail/file/ceding'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { toJson } from '../engine/folder.ts'
import type { RailPool } from './pools.ts'
import { type Clerk, send } from './step.ts'
import type { RailWorld } from './world.ts'

export const poolFileName = ({ name, year }: RailPool): string => `pools/${name}-${year}.json`

/** A pool's ID is the hash of its terms, so a repetition opens no second one. */
export async function openPool(world: RailWorld, pool: RailPool, treasury: Address, clerk: Clerk): Promise<void> {
  const { deps, folder, file } = world
  const name = poolFileName(pool)
  const written = pool.plan ? writePlanPool(world, pool, pool.plan) : await writeCoverPool(world, pool, treasury, clerk)
  const shares =
    file.premiumFeePercent > 0 ? [{ kind: 'rail', account: treasury, percent: file.premiumFeePercent / 100 }] : []
  await folder.write(name, toJson({ ...written, shares }))
  const { poolId, calls, warnings } = await deps.preparePool(clerk, folder.at(name))
  for (const warning of warnings) clerk.say(`Warning: ${pool.name}: ${warning}`)
  await send(clerk, calls)
  folder.lock.pools[pool.termsHash] = poolId
  await folder.saveLock()
}

function writePlanPool({ catalogue, asset }: RailWorld, { year, manager }: RailPool, plan: Plan) {
  const { pool, terms } = createPlanPool(plan, catalogue, { year, asset: asset.address, manager })
  const offers = pool.offers.map((offer, n) => ({ ...offer, terms: terms[n]?.json }))
  // Only operators know where they read a source without an address, so it is not rehearsed.
  const unknown = terms.flatMap(({ json }) => listDatasets(json.feed)).filter(one => !defaultAccess(catalogue, one))
  return { ...pool, offers, sources: Object.fromEntries(unknown.map(({ dataset }) => [dataset, null])) }
}

async function writeCoverPool(world: RailWorld, pool: RailPool, treasury: Address, { say }: Clerk) {
  const { name, study, moved, year, manager, startsAt, settings, subsidyPercent: percent } = pool
  const others = await Promise.all(moved.map(({ written }) => loadStudy(JSON.stringify(written), world.fileName)))
  const programme = await createProgramme([study ?? [], others].flat(), {
    file: world.folder.at(poolFileName(pool)),
    asset: world.asset.address,
    manager,
    startsAt,
    complaintBond: settings.complaintBond,
    sale: { year, waitingDays: waitingDaysWith(settings.cede) },
  })
  const [skipped] = programme.skipped
  if (skipped) throw inputError('no-result', `${skipped.place} has no price: ${skipped.problem}`)
  for (const doubt of new Set([...programme.implausible, ...programme.offers.flatMap(({ doubts }) => doubts)]))
    say(`Warning: ${name}: ${doubt}`)
  // The rail's file renews it, so it names no design.
  const { origin: _, offers, sources, ...fields } = programme.pool
  const signal = findSignal(world.book, pool.signal)
  const subsidised = percent > 0 ? offers.map(offer => ({ ...offer, sponsor: { account: treasury, percent } })) : []
  return {
    ...fields,
    // A rehearsal needs a whole past season of signed readings, which new gauges lack.
    sources: signal.gauges ? { ...sources, [datasetOf(signal)]: null } : sources,
    offers: [...subsidised, ...(percent === 0 || settings.fullPriceOffers ? offers : [])],
  }
}

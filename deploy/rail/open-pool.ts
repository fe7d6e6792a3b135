/** Prices a playbook, writes its pool file, and opens that pool. */
import type { PlannedCall } from '@nexus/actions/planned-call'
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import type { Study } from '@nexus/cover/backtest/study'
import type { WrittenDesign } from '@nexus/cover/design/schema'
import { inAsset } from '@nexus/cover/design/to-terms'
import { budgetPercent, createPlanPool } from '@nexus/cover/plan/pool'
import type { Plan } from '@nexus/cover/plan/schema'
import { paysOnGauges } from '@nexus/cover/playbooks/compile'
import { listSignalNames } from '@nexus/cover/playbooks/schema'
import { datasetOf, findSignal } from '@nexus/cover/playbooks/signal'
import { createProgramme } from '@nexus/cover/programme/programme'
import { defaultAccess } from '@nexus/cover/rehearsal/access'
import { EVIDENCE_DATASET } from '@nexus/evidence/indices/pin'
import { listDatasets } from '@nexus/evidence/packs/feed-sources'
import { waitingDaysWith } from '@nexus/governance/rail/file/ceding'
import { sum } from '@nexus/kit/bigint'
import { inputError, NexusError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address, Hex } from 'viem'
import { toJson } from '../engine/folder.ts'
import type { RailPool } from './pools.ts'
import { prepareResultsPool } from './results.ts'
import { type Clerk, refusalText, send } from './step.ts'
import type { RailWorld } from './world.ts'

export const poolFileName = ({ name, year }: RailPool): string => `pools/${name}-${year}.json`

/** A pool's ID is the hash of its terms, so a repetition opens no second one. */
export async function openPool(world: RailWorld, pool: RailPool, treasury: Address, clerk: Clerk): Promise<void> {
  const { deps, folder, file, book } = world
  const name = poolFileName(pool)
  const shares =
    file.premiumFeePercent > 0
      ? [{ kind: 'rail' as const, account: treasury, percent: file.premiumFeePercent / 100 }]
      : []
  if (pool.results) {
    const prepared = await prepareResultsPool(world, pool.results.plan, { ...pool, shares })
    await folder.write(name, toJson(prepared.written))
    return sendOpening(world, pool, clerk, prepared)
  }
  const written = await writePool(world, pool, treasury)
  const playbook = book.playbooks[pool.name]
  const readsSignals = playbook && (!pool.plan || 'designs' in pool.plan)
  const signals = readsSignals ? listSignalNames(playbook).map(signal => findSignal(book, signal)) : []
  const isOnGauges = signals.some(paysOnGauges)

  /** Each signal is rehearsed where operators will read it. A source that is null is not rehearsed. */
  async function prepare({ withGauges }: { withGauges: boolean }) {
    const places = signals.flatMap(signal => {
      // No member has consented to a past window.
      if (signal.evidence) return [[EVIDENCE_DATASET, null]]
      const place = paysOnGauges(signal) ? (withGauges && signal.receivers) || null : signal.url
      return place === undefined ? [] : [[signal.feed ? `${signal.feed.source}` : datasetOf(signal), place]]
    })
    await folder.write(
      name,
      toJson({ ...written, sources: { ...written.sources, ...Object.fromEntries(places) }, shares }),
    )
    return deps.preparePool(clerk, folder.at(name))
  }
  const { poolId, calls, warnings } = await prepare({ withGauges: true }).catch(error => {
    // Apply writes the pool file, so its own remedies would not last.
    if (error instanceof NexusError && error.code === 'underpriced')
      throw inputError(
        error.code,
        `the pool ${pool.name} would earn less than its expected loss: raise the "loadings" of its playbook`,
        error.details,
        error,
      )
    if (!(error instanceof NexusError) || error.code !== 'rehearsal-failed') throw error
    // A refusal, also for a host that is down: the rail's other business goes on.
    if (!isOnGauges) throw inputError(error.code, error.message, {}, error)
    // Nobody can mend the past of signed gauges, so it must not end a city's cover.
    clerk.say(`Warning: ${pool.name}: the gauges failed their rehearsal:${error.message.replace(/^.*\n|\n/g, ' ')}`)
    return prepare({ withGauges: false })
  })
  for (const warning of warnings) clerk.say(`Warning: ${pool.name}: ${warning}`)
  await sendOpening(world, pool, clerk, { poolId, calls })
}

async function sendOpening(
  { folder }: RailWorld,
  pool: RailPool,
  clerk: Clerk,
  { poolId, calls }: { poolId: Hex; calls: readonly PlannedCall[] },
): Promise<void> {
  await send(clerk, calls)
  folder.lock.pools[pool.termsHash] = poolId
  await folder.saveLock()
}

function writePool(world: RailWorld, pool: RailPool, treasury: Address) {
  const { plan } = pool
  if (!plan) return writeCoverPool(world, pool, treasury)
  return 'designs' in plan ? writeStagesPool(world, pool, plan.designs) : writePlanPool(world, pool, plan.onForecast)
}

const loadStudies = ({ fileName }: RailWorld, designs: readonly WrittenDesign[]) =>
  Promise.all(designs.map(written => loadStudy(JSON.stringify(written), fileName)))

const withPublishers = ({ publishers }: RailPool, studies: readonly Study[]): Study[] =>
  studies.map(study => ({ ...study, design: { ...study.design, written: { ...study.design.written, publishers } } }))

/** A payee who was named by mistake can give her cover back until the season begins. */
const returnTerms = ({ book }: Pick<RailWorld, 'book'>) =>
  book.features.hasReturnableCovers ? { cancelFeePercent: 0 } : {}

/** Free covers, which only the manager can give out. They pay after the event, so they wait for disputes as any cover does. */
async function writeStagesPool(world: RailWorld, pool: RailPool, designs: readonly WrittenDesign[]) {
  const { year, manager, startsAt } = pool
  const programme = await createProgramme(withPublishers(pool, await loadStudies(world, designs)), {
    file: world.folder.at(poolFileName(pool)),
    asset: world.asset.address,
    manager,
    startsAt,
    complaintBond: '0',
    sale: { year, waitingDays: 0 },
  })
  const { origin: _, offers, ...fields } = programme.pool
  const budgets = programme.offers.map(({ limit }) => inAsset(limit, world.asset))
  return {
    ...fields,
    isManagerSeller: true,
    offers: budgets.map((assets, n) => ({
      ...offers[n],
      ...returnTerms(world),
      premiumPercent: 0,
      maxPercent: budgetPercent(assets, sum(budgets)),
    })),
  }
}

function writePlanPool({ catalogue, asset, book }: RailWorld, { year, manager, startsAt }: RailPool, plan: Plan) {
  const { pool, terms } = createPlanPool(plan, catalogue, { year, asset: asset.address, manager })
  const offers = pool.offers.map((offer, n) => ({ ...offer, ...returnTerms({ book }), terms: terms[n]?.json }))
  // Only operators know where they read a source without an address, so it is not rehearsed.
  const unknown = terms.flatMap(({ json }) => listDatasets(json.feed)).filter(one => !defaultAccess(catalogue, one))
  return {
    ...pool,
    startsAt: formatUtcSeconds(startsAt),
    offers,
    sources: Object.fromEntries(unknown.map(({ dataset }) => [dataset, null])),
  }
}

function priceCover(world: RailWorld, pool: RailPool) {
  const { name, study, moved, year, manager, startsAt, settings } = pool
  return world.once(`programme ${name}`, async () => {
    const others = await loadStudies(
      world,
      moved.map(({ written }) => written),
    )
    return createProgramme(withPublishers(pool, [study ?? [], others].flat()), {
      file: world.folder.at(poolFileName(pool)),
      asset: world.asset.address,
      manager,
      startsAt,
      complaintBond: settings.complaintBond,
      sale: { year, waitingDays: waitingDaysWith(settings.cede, settings.waitingDays) },
    })
  })
}

/** What speaks against a cover's price, while the file can still change it. */
export async function listPriceDoubts(world: RailWorld, pool: RailPool): Promise<string[]> {
  if (pool.kind !== 'cover') return []
  return priceCover(world, pool).then(
    ({ implausible, offers }) => [...new Set([...implausible, ...offers.flatMap(({ doubts }) => doubts)])],
    error => [refusalText(error)],
  )
}

async function writeCoverPool(world: RailWorld, pool: RailPool, treasury: Address) {
  const { settings, subsidyPercent: percent } = pool
  const programme = await priceCover(world, pool)
  const [skipped] = programme.skipped
  if (skipped) throw inputError('no-result', `${skipped.place} has no price: ${skipped.problem}`)
  // The rail's file renews it, so it names no design.
  const { origin: _, offers, ...fields } = programme.pool
  const subsidised = percent > 0 ? offers.map(offer => ({ ...offer, sponsor: { account: treasury, percent } })) : []
  return {
    ...fields,
    offers: [...subsidised, ...(percent === 0 || settings.fullPriceOffers ? offers : [])],
  }
}

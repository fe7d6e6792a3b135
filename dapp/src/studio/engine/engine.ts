import { designText } from '@nexus/cover/design/write'
import { takesCumulativeReadings } from '@nexus/cover/onchain/pools/version'
import { createFloodPlan, type FloodPlanInput } from '@nexus/cover/plan/flood-plan'
import { prepareDeposit } from '@nexus/lib/actions/deposit'
import { prepareFundSubsidy } from '@nexus/lib/actions/fund-subsidy'
import { getPackTemplates } from '@nexus/lib/actions/get-pack-templates'
import { getCatalogue } from '@nexus/lib/catalogue'
import { connect } from '@nexus/lib/connect'
import type { Address, Hex } from 'viem'
import type { CoverDraft, CoverSale, HistoryFile, OfferedTemplate } from './draft.ts'
import { prepareOrder, readOrder } from './members.ts'
import { draftCoverPool, draftPlanPool, type PlanSale } from './pools.ts'
import { openHistory } from './pricing.ts'
import { checkPool, preparePool } from './publishing.ts'
import { clientFor, type Site } from './site.ts'

/** All that the studio computes. It runs in a worker, so its arguments and results are plain data. */
export function createEngine() {
  let opened: { history: HistoryFile; price: ReturnType<typeof openHistory> } | undefined
  function current() {
    if (opened === undefined) throw new Error('no history is open')
    return opened
  }
  return {
    /** The file crosses to the worker once. */
    open(history: HistoryFile): void {
      opened = { history, price: openHistory(history) }
    },
    price: (draft: CoverDraft) => current().price(draft),
    async checkCover(site: Site, draft: CoverDraft, sale: CoverSale) {
      const { history, price } = current()
      const priced = await price(draft)
      const isEarly = priced.backtest.phases.some(({ paysEarly }) => paysEarly)
      if (isEarly && !(await takesCumulativeReadings(await connect(clientFor(site), site.manifest))))
        priced.design.early = false
      return checkPool(site, await draftCoverPool({ draft, history, priced }, sale))
    },
    /** The description of each setting that a template needs. */
    describeNeeds({ index, needs }: OfferedTemplate): string[] {
      const catalogue = getCatalogue()
      const known = {
        ...catalogue.source('series').optionSchema.properties,
        ...catalogue.model(index).paramSchema.properties,
      }
      return needs.map(name => `${known[name]?.['description'] ?? ''}`)
    },
    writePlan: (input: FloodPlanInput) => designText(createFloodPlan(input, getCatalogue())),
    checkPlan: (site: Site, text: string, sale: PlanSale) => checkPool(site, draftPlanPool(text, sale)),
    preparePool,
    readOrder,
    prepareOrder,
    async prepareCapital(site: Site, deposit: { account: Address; poolId: Hex; assets: bigint }) {
      return (await prepareDeposit(clientFor(site), { ...deposit, manifest: site.manifest })).calls
    },
    async prepareSubsidy(
      site: Site,
      funding: { account: Address; coverId: Hex; assets: bigint; seller: Address | undefined },
    ) {
      return (await prepareFundSubsidy(clientFor(site), { ...funding, manifest: site.manifest })).calls
    },
    async listPackTemplates(site: Site) {
      const { templates, unreadable } = await getPackTemplates(clientFor(site), { manifest: site.manifest })
      return {
        templates: templates.map(
          (pack): OfferedTemplate => ({ ...pack.template, id: `${pack.design.pack.componentId} ${pack.name}`, pack }),
        ),
        problems: unreadable.map(({ name, version, problem }) => `${name} ${version}: ${problem}`),
      }
    },
  }
}

export type Engine = ReturnType<typeof createEngine>

export interface Job {
  id: number
  name: keyof Engine
  args: unknown[]
}
export type Reply = { id: number; result: unknown } | { id: number; error: { code: string; message: string } }

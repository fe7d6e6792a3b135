import { listGenerations, listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import type { Address } from 'viem'

/** Lists the contracts whose history a report reads, so that they can share one scan. A missing contract only costs another scan. */
export const listReportContracts = (manifest: Manifest): Address[] =>
  listGenerations(manifest).flatMap(one =>
    [
      one.accessManager,
      one.registry,
      one.termsStore,
      one.contracts?.['CoverPools'],
      one.contracts?.['CoverProducts'],
      one.policyBook,
      one.covers?.book,
      one.covers?.store,
      one.operatorBonds,
      one.distributions,
      one.fiatOrders,
      one.payoutRuns,
      one.governance?.nvm,
      one.grievance?.rail,
      ...listRailFactories(one.rails),
      one.rails?.book,
    ].flatMap(address => address ?? []),
  )

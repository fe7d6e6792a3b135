import type { Agenda } from '@nexus/runtime/service/agenda'
import type { Frame } from '@nexus/runtime/service/frame'
import { openBridgeLists } from '../payouts/list-store/client.ts'
import { createRateSender } from '../payouts/list-store/send-rates.ts'
import { openRateCopies } from '../policies/local-currency/copies.ts'
import { createPublisher, type PublishedRates, serveRates } from '../policies/local-currency/publish.ts'
import type { BridgeParts } from '../policies/premiums/seller.ts'
import { startSeller } from '../policies/premiums/seller.ts'
import type { Parts } from './parts.ts'

/** Starts the sale of covers, if this bridge sells. @returns the rates that it promises its buyers, and its agenda */
export function startSelling(
  frame: Frame,
  parts: Parts,
  { server, metrics }: Pick<BridgeParts, 'server' | 'metrics'>,
): { rates: PublishedRates; readAgenda(): Promise<Agenda> } | undefined {
  const { config, store, vault, account, template, clock, log } = parts
  if (!config.premiums) return undefined
  const { formerAccounts } = config
  const { chainId } = config.chain
  const copies = frame.keep('rates', openRateCopies(config, vault))
  const rates = createPublisher({
    store,
    account,
    formerAccounts,
    chainId,
    currency: template.currency,
    copies,
    clock,
    log,
  })
  serveRates(server, store, rates)
  frame.repeat('rates', config.premiums.confirmMs, async () => void (await rates.check()))
  const { seals, chain, sender, calls } = parts
  const { payoutRuns } = config.chain
  const lists = openBridgeLists(config, { account, transport: parts.transport, client: chain.client })
  const sendRates = createRateSender({ account, listRates: rates.list, upload: lists.publishRate, clock, log })
  if (payoutRuns) frame.repeat('rate-files', config.premiums.confirmMs, sendRates)
  const shared = {
    replica: parts.replica,
    runs: payoutRuns && { address: payoutRuns, lists },
    seals,
    rates,
    vault,
    store,
    chain,
    account: account.address,
    sender,
    calls,
    clock,
    log,
    template,
    server,
    metrics,
  }
  return { rates, readAgenda: startSeller(frame, shared, config, config.premiums) }
}

import { readManifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { requireChainId } from '@nexus/runtime/chain/chain'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import { httpTransport } from '@nexus/runtime/http/transport'
import type { Agenda } from '@nexus/runtime/service/agenda'
import type { Frame } from '@nexus/runtime/service/frame'
import type { Metrics } from '@nexus/runtime/service/metrics'
import type { Hex } from 'viem'
import type { BridgeConfig } from '../../formats/config/bridge.ts'
import type { PremiumsConfig } from '../../formats/config/premiums.ts'
import { isBank, type Template } from '../../formats/template.ts'
import type { IndexedVault } from '../../people/vault/types.ts'
import { openVault } from '../../people/vault/vault.ts'
import { openPremiums } from '../../transfers/connections/capabilities.ts'
import { readConnection } from '../../transfers/connections/connection.ts'
import { adoptSales } from '../adopt.ts'
import { openComplaints } from '../complaints/complaints.ts'
import { completePolicies } from '../complete.ts'
import { cacheFixedReads } from '../offers/fixed-reads.ts'
import { createOfferFollower } from '../offers/follow.ts'
import { pruneRefusals } from '../refusals.ts'
import { serveUssd } from '../ussd/routes.ts'
import { admitSales } from './admit.ts'
import { describeSalesAgenda } from './agenda.ts'
import { watchSales } from './alarms.ts'
import { createArrivingLists } from './arriving-lists.ts'
import { buyCovers } from './buy.ts'
import { openBuyers } from './buyers.ts'
import { listSold } from './catalogue.ts'
import type { SellerDeps } from './deps.ts'
import { createPayoutWatch } from './due-payouts.ts'
import { closeDueBatches } from './groups/closing.ts'
import { correctSaleTimes, followMoney } from './money.ts'
import { createOffers } from './offer.ts'
import { createPurchaseFollower } from './purchases.ts'
import { createQueue, serveSales } from './routes.ts'
import { correctSaleDates, countSales } from './sales.ts'
import { serveShop } from './shop-routes.ts'
import { startTexts } from './texts.ts'

/** What the bridge shares with its seller. */
export type BridgeParts = Pick<
  SellerDeps,
  'store' | 'chain' | 'account' | 'sender' | 'calls' | 'clock' | 'log' | 'rates' | 'seals' | 'replica' | 'runs'
> & {
  template: Template
  server: FastifyInstance
  metrics: Metrics
  vault?: IndexedVault
}

const MIN_TOKEN_LENGTH = 16

function readToken(file: string): string {
  requirePrivate(file)
  const token = readLimited(file).toString().trim()
  if (token.length >= MIN_TOKEN_LENGTH) return token
  throw inputError('bad-config', `${file} needs a random token of at least ${MIN_TOKEN_LENGTH} characters`, { file })
}

const CATALOGUE_MS = 60_000

function readUssdSecret(file: string, token: string): string {
  const secret = readToken(file)
  if (/^[\w-]+$/.test(secret) && secret !== token) return secret
  throw inputError(
    'bad-config',
    `${file} becomes part of an address, so it needs a secret of its own: openssl rand -hex 32`,
    { file },
  )
}

/**
 * Makes a bridge sell covers for mobile money. Call it before the server listens.
 * @returns a function that tells the clock of a practice world of the sales and texts under way
 * @throws NexusError `bad-config`, `secret-readable`, `no-secret`, `no-cover-pools`
 */
export function startSeller(
  { keep, repeat }: Pick<Frame, 'keep' | 'repeat'>,
  { template, server, metrics, vault, ...parts }: BridgeParts,
  bridge: BridgeConfig,
  config: PremiumsConfig,
): () => Promise<Agenda> {
  const { store, chain, clock } = parts
  const connection = bridge.payments.connection === undefined ? undefined : readConnection(bridge.payments.connection)
  if (isBank(template)) throw inputError('bad-config', 'premiums need a template for phones in "payments"')
  const transport = keep('deposits', httpTransport(connection?.tls))
  const provider = openPremiums(connection, template, { transport, clock: () => clock.nowMs() })
  const manifest = readManifest(config.manifest)
  if (manifest.chainId !== bridge.chain.chainId || manifest.fiatOrders?.toLowerCase() !== bridge.chain.fiatOrders)
    throw inputError('bad-config', `${config.manifest} has another chainId or fiatOrders than "chain" of the bridge`)
  const network = cacheFixedReads({ client: chain.client, manifest })
  const offers = createOffers(network, clock, 6 * config.confirmMs)
  const token = readToken(config.tokenFile)
  const { country, currency } = template
  const deps: SellerDeps = {
    ...parts,
    config,
    country,
    currency,
    buyers: vault ?? openBuyers(bridge.vault.folder, bridge.vault.keyFile),
    provider,
    network,
    offers,
    arriving: createArrivingLists(offers, clock),
    transactions: bridge.transactions,
  }
  correctSaleTimes(deps)
  correctSaleDates(store, clock.nowMs())
  adoptSales(store, deps.buyers)

  // The provider and the chain have a loop each, so that refunds go on while the chain is down, and purchases while the provider is.
  const { pollMs } = bridge.chain
  const money = repeat('premiums', pollMs, async () => ((await followMoney(deps)) ? 0 : undefined))
  const followPurchases = createPurchaseFollower(deps)
  const dueCovers = (state: 'new' | 'paid') =>
    store.all<{ cover: Hex }>('SELECT DISTINCT cover FROM sales WHERE state = ? AND dueMs <= ?', state, clock.nowMs())
  let isChecked = false
  const covers = repeat('covers', pollMs, async () => {
    if (!isChecked) await requireChainId(chain)
    isChecked = true
    const failures: unknown[] = []
    const note = (error: unknown) => void failures.push(error) // one cover holds up no other
    await followPurchases().catch(note)
    closeDueBatches(deps)
    for (const { cover } of dueCovers('paid')) await buyCovers(deps, cover).catch(note)
    for (const { cover } of dueCovers('new')) await admitSales(deps, cover).catch(note)
    money.wake()
    if (failures.length > 0) throw failures[0]
    return undefined
  })
  let isFirstPass = true
  repeat('policies', Math.ceil(config.lateMs / 4), async () => {
    pruneRefusals(deps)
    await completePolicies(deps, isFirstPass)
    isFirstPass = false
    return undefined
  })
  const enqueue = createQueue()
  serveSales(server, deps, token, enqueue, covers.wake)
  if (config.shop) serveShop(server, deps, config.shop.maxOrdersPerHour, enqueue, covers.wake)
  const complaints = openComplaints(deps)
  if (config.ussd) serveUssd(server, { ...deps, complaints, enqueue }, readUssdSecret(config.ussd.secretFile, token))
  // A pool's terms take longer to read than a caller can wait.
  if (config.ussd) repeat('catalogue', CATALOGUE_MS, async () => void (await listSold(deps)))

  const followOffers = createOfferFollower(deps, () => listSold(deps))
  const following = repeat('offers', config.confirmMs, async () => void (await followOffers()))

  const sendTexts = startTexts(repeat, deps, complaints)
  const states = metrics.gauge('sales', 'Sales of covers for mobile money, by state.', ['state'])
  repeat('sales', config.confirmMs, async () => void watchSales(deps))
  let countedEvent: unknown
  repeat('sale-counts', 6 * config.confirmMs, async () => {
    const lastEvent = store.get('SELECT max(number) AS last FROM policy_events')?.['last']
    if (lastEvent === countedEvent) return undefined
    countedEvent = lastEvent
    for (const [state, count] of Object.entries(countSales(store))) states.set({ state }, count)
    return undefined
  })
  const watchPayouts = createPayoutWatch(deps, () => vault ?? openVault(bridge.vault.folder, bridge.vault.keyFile))
  repeat('payouts', Math.ceil(config.lateMs / 4), async () => void (await watchPayouts()))
  return async () => {
    const sales = describeSalesAgenda(store, clock.nowMs())
    if (sales.pending.length > 0) return sales
    await following.runOnce()
    return { ...(await sendTexts()), deadlines: sales.deadlines }
  }
}

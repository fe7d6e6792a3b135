import { listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { chainProfile, nativeCurrencyOf } from '@nexus/runtime/chain/profiles'

/** Where the pages look up ENS names: an endpoint of Ethereum, or of Sepolia for tests. */
export interface EnsConfig {
  rpcUrl: string
  universalResolver?: `0x${string}`
}

/** `nexus.json`, beside index.html: which chain these pages show. */
export interface Config {
  /** The first that answers is used. */
  rpcUrls: readonly string[]
  manifest: Manifest
  /** The heading of the first page, on a network without covers. */
  title?: string
  /** Of an upgraded network. `manifest` is then the generation that the page's address selects. */
  newest?: Manifest
  /** Where browsers read evidence packs: the manifest's public stores, and the file's own `relayers`. */
  relayers: readonly string[]
  /** Where a browser has loaded these pages. A site without operators has its own event index there. */
  siteUrl?: string
  /** The page's address has `?full-scan`, so no event index is used. */
  isFullScan?: boolean
  /** Observatories that rehearse and fetch for the studio. */
  studioNodes: readonly string[]
  /** The subgraph of this deployment: it makes lists faster. */
  subgraph: string | null
  /** Where people write who cannot complain by themselves. */
  helpEmail: string | null
  /** Where the manual is published. The help links to it. */
  manualUrl?: string
  /** Of a transaction, with `{tx}`; null where the chain has no explorer. */
  explorerUrl: string | null
  /** As wallets show the chain when they add it. */
  chain: { name: string; currency: string }
  /** Of programmes and providers on receipts, by their accounts in small letters. */
  names: Readonly<Record<string, string>>
  /** The PasskeyAccounts contract, and the services that pay the gas of its accounts. */
  passkeys: { contract: `0x${string}`; gasPayers: readonly string[] } | null
  /** The only origin that may frame the pages. */
  safeOrigin: string
  /** Sellers that take mobile money. */
  shops: readonly string[]
  /** Units of the readers' currency for one token, by the token's name in the manifest. A shop's own rate comes first. */
  localCurrency: { currency: string; rates: Readonly<Record<string, string>> } | null
  /** Without it, no name is looked up. */
  ens?: EnsConfig
}

export class ConfigError extends Error {}

const isList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every(item => typeof item === 'string' && URL.canParse(item))

const isAddress = (value: string) => /^0x[\da-f]{40}$/i.test(value)

const isRate = (value: unknown) => typeof value === 'string' && /^(?=.*[1-9])\d+(\.\d{1,18})?$/.test(value)

/** @throws ConfigError with what is wrong in the file */
export function readConfig(json: unknown): Config {
  const {
    rpcUrls,
    manifest,
    title,
    relayers = [],
    studioNodes = [],
    subgraph = null,
    helpEmail = null,
    manualUrl,
    explorerUrl = null,
    chain,
    names = {},
    passkeys = null,
    safeOrigin = 'https://app.safe.global',
    shops = [],
    localCurrency = null,
    ens,
  } = (json ?? {}) as Partial<Config>
  if (!isList(rpcUrls) || rpcUrls.length === 0) throw new ConfigError('"rpcUrls" must be a list of URLs')
  if (!isList(relayers)) throw new ConfigError('"relayers" must be a list of URLs')
  if (title !== undefined && typeof title !== 'string') throw new ConfigError('"title" must be a text')
  if (!isList(studioNodes)) throw new ConfigError('"studioNodes" must be a list of URLs')
  if (subgraph !== null && !URL.canParse(subgraph)) throw new ConfigError('"subgraph" must be a URL')
  if (manualUrl && !isList([manualUrl])) throw new ConfigError('"manualUrl" must be a URL')
  if (!manifest?.genesis || !(manifest.registry ?? manifest.policyBook))
    throw new ConfigError('"manifest" must be the manifest of the deployment')
  if (Object.values(Object(names)).some(name => typeof name !== 'string'))
    throw new ConfigError('"names" must have a name for each account')
  if (Object.values(Object(chain)).some(text => typeof text !== 'string'))
    throw new ConfigError('"chain" must have a "name" and a "currency"')
  if (passkeys && !(isAddress(passkeys.contract) && isList(passkeys.gasPayers)))
    throw new ConfigError('"passkeys" must have a "contract" and "gasPayers"')
  if (!URL.canParse(safeOrigin) || new URL(safeOrigin).origin !== safeOrigin)
    throw new ConfigError('"safeOrigin" must be an origin, without a path or a last slash')
  if (!isList(shops)) throw new ConfigError('"shops" must be a list of URLs')
  const rates = Object.entries(localCurrency?.rates ?? {})
  const hasRates = rates.length > 0 && rates.every(([token, rate]) => manifest.assets?.[token] && isRate(rate))
  if (localCurrency && !(/^[A-Z]{3}$/.test(localCurrency.currency) && hasRates))
    throw new ConfigError(
      '"localCurrency" must have a "currency" such as "KES", and "rates" such as "129.50" for tokens of the manifest',
    )
  if (ens && !(isList([ens.rpcUrl]) && (!ens.universalResolver || isAddress(ens.universalResolver))))
    throw new ConfigError('"ens" must have an "rpcUrl", and may have the address of a "universalResolver"')
  const { publicStores = [] } = manifest
  if (!isList(publicStores)) throw new ConfigError('"publicStores" in the manifest must be a list of URLs')
  const stores = new Set([...relayers, ...publicStores].map(url => url.replace(/\/+$/, '')))
  const known = Object.fromEntries(Object.entries(names).map(([account, name]) => [account.toLowerCase(), name]))
  return {
    rpcUrls,
    manifest,
    subgraph,
    helpEmail,
    explorerUrl,
    names: known,
    ...(title && { title }),
    ...(ens && { ens }),
    ...(manualUrl && { manualUrl }),
    relayers: [...stores],
    passkeys,
    studioNodes,
    safeOrigin,
    shops: shops.map(url => url.replace(/\/+$/, '')),
    localCurrency,
    chain: {
      name: chainProfile(manifest.chainId)?.name ?? `Chain ${manifest.chainId}`,
      currency: nativeCurrencyOf(manifest.chainId).symbol,
      ...chain,
    },
  }
}

export async function loadConfig(): Promise<Config> {
  const response = await fetch('nexus.json', { cache: 'no-cache', signal: AbortSignal.timeout(10_000) })
  if (!response.ok) throw new ConfigError(`the server has no nexus.json (HTTP ${response.status})`)
  const config = readConfig(await response.json().catch(() => null))
  // For hosts that cannot send `frame-ancestors`. Node reads this module too, and has no type for `location`.
  const { location } = globalThis as { location?: { ancestorOrigins?: ArrayLike<string>; search?: string } }
  if (Array.from(location?.ancestorOrigins ?? []).some(origin => origin !== config.safeOrigin))
    throw new ConfigError(`only ${config.safeOrigin} may show these pages in a frame: open them in a tab of their own`)
  const query = new URLSearchParams(location?.search)
  config.siteUrl = response.url.replace(/\/[^/]*$/, '')
  config.isFullScan = query.has('full-scan')
  const newest = config.manifest
  if (!newest.earlier) return config
  const generation = Number(query.get('generation'))
  return { ...config, newest, manifest: listGenerations(newest)[generation - 1] ?? newest }
}

import { type Readable, reading } from '@nexus/actions/reading'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'

/** As in SeasonSettings. */
export interface SeasonSettings {
  firstStartsAt: number
  periodSeconds: number
  coverSeconds: number
  reportingLagSeconds: number
  maxDeadlineSeconds: number
  choiceSeconds: number
  minJuniorBps: number
  juniorWeightBps: number
  minPremiumBps: number
  minCapitalAssets: bigint
  firstPool: Address
}

export interface UnderwriterLimit {
  account: Address
  maxAssets: bigint
}

/** As in Template and TemplateLimits. */
export interface TemplateLimit {
  template: { feedId: Hex; formulaId: Hex; minEql: number; evidence: number; readings: number }
  limits: {
    maxGroupAssets: bigint
    expectedLossWad: bigint
    maxWindowSeconds: number
    minWaitingSeconds: number
    group: number
  }
}

/** A pool with seasons as it is to be opened. */
export interface SeasonPoolPlan {
  name: string
  symbol: string
  asset: Address
  settings: SeasonSettings
  underwriters: readonly UnderwriterLimit[]
  templates: readonly TemplateLimit[]
}

/** The settings of a pool, and the limits that hold in it now. */
export async function readSeasonPool(
  { client, manifest }: Readable,
  address: Address,
): Promise<SeasonPoolPlan & { book: Address }> {
  const pool = { address, abi: seasonPoolAbi } as const
  const since = { ...pool, fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [name, symbol, asset, book, settings] = await Promise.all([
    client.readContract({ ...pool, functionName: 'name' }),
    client.readContract({ ...pool, functionName: 'symbol' }),
    client.readContract({ ...pool, functionName: 'asset' }),
    client.readContract({ ...pool, functionName: 'book' }),
    client.readContract({ ...pool, functionName: 'settings' }),
  ])
  const [enabled, limited, templated] = await Promise.all([
    readEvents(client, { ...since, eventName: 'UnderwriterSet' }),
    readEvents(client, { ...since, eventName: 'UnderwriterLimitSet' }),
    readEvents(client, { ...since, eventName: 'TemplateLimitsSet' }),
  ])
  // the last word on each counts
  const isEnabled = new Map(enabled.map(({ args }) => [args.underwriter, args.enabled]))
  const maxOf = new Map(limited.map(({ args }) => [args.underwriter, args.maxAssets]))
  const templates = new Map<string, TemplateLimit>(
    templated.map(({ args }) => [args.templateId, { template: args.template, limits: args.limits }]),
  )
  const underwriters: UnderwriterLimit[] = [...isEnabled]
    .filter(([, isIn]) => isIn)
    .map(([account]) => ({ account, maxAssets: maxOf.get(account) ?? 0n }))
  return {
    name,
    symbol,
    asset,
    book,
    settings,
    underwriters,
    templates: [...templates.values()].filter(({ limits }) => limits.expectedLossWad > 0n),
  }
}

/** The contracts that a pool with seasons deploys with itself. */
export async function readPoolContracts({ client }: Readable, address: Address) {
  const pool = { address, abi: seasonPoolAbi } as const
  const [juniorShares, idleCapital] = await Promise.all([
    client.readContract({ ...pool, functionName: 'juniorShares' }),
    client.readContract({ ...pool, functionName: 'idleCapital' }),
  ])
  return { juniorShares, idleCapital }
}

/** When a season starts, in unix seconds. */
export const readSeasonStart = ({ client }: Readable, address: Address, season: number): Promise<number> =>
  reading(() =>
    client.readContract({ address, abi: seasonPoolAbi, functionName: 'startsAt', args: [BigInt(season)] }),
  ).then(Number)

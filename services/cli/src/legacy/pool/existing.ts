import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { readEvents } from '@nexus/runtime/events'
import type { Address } from 'viem'
import type { Network } from '../../shared/network.ts'
import type { SeasonPoolPlan, TemplateLimit, UnderwriterLimit } from './season-file.ts'

/** The settings of a pool, and the limits that hold in it now. */
export async function readSeasonPool(
  { client, manifest }: Network,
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

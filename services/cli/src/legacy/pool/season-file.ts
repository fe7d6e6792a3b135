import { findAsset } from '@nexus/actions/asset'
import type { SeasonPoolPlan } from '@nexus/cover/legacy/pool/settings'
import { evidenceGrades, readingKinds } from '@nexus/cover/terms/terms'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { parseUtcSeconds } from '@nexus/kit/time'
import { getAddress, type Hex, isAddress, zeroAddress } from 'viem'
import { z } from 'zod'
import { readJson } from '../../shared/files.ts'
import type { Network } from '../../shared/network.ts'

const DAY = 86_400
const days = z
  .number()
  .positive()
  .max(3_650)
  .transform(n => Math.round(n * DAY))
const address = z
  .string()
  .refine(text => isAddress(text), 'an address')
  .transform(text => getAddress(text))
const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a hash of 32 bytes') as unknown as z.ZodType<Hex>
const assets = z
  .string()
  .regex(/^(0|[1-9]\d{0,28})$/, 'base units, a whole number as text')
  .transform(BigInt)

const schema = z.strictObject({
  version: z.literal(1),
  name: z.string().min(1).max(64),
  symbol: z.string().min(1).max(16),
  /** A symbol of the manifest, or an address. */
  asset: z.string().min(1),
  firstStartsAt: z.string(),
  periodDays: days,
  coverDays: days,
  reportingLagDays: days,
  maxDeadlineDays: days,
  choiceDays: days,
  minJuniorBps: z.int().min(0).max(10_000),
  /** Premium of junior capital, in 1/10,000 of that of senior capital. */
  juniorWeightBps: z.int().min(0).max(1_000_000),
  /** Least premium, in 1/10,000 of the expected loss. */
  minPremiumBps: z.int().min(0).max(1_000_000),
  minCapitalAssets: assets,
  underwriters: z.array(z.strictObject({ account: address, maxAssets: assets })).max(16),
  templates: z
    .array(
      z.strictObject({
        feedId: hash,
        formulaId: hash,
        minEql: z.int().min(1).max(4),
        evidence: z.enum(evidenceGrades).default('final'),
        readings: z.enum(readingKinds).default('whole'),
        maxGroupAssets: assets,
        /** Part of the most that a cover can pay; 1e18 is all of it. */
        expectedLossWad: assets.refine(wad => wad > 0n && wad <= 10n ** 18n, 'from 1 to 1000000000000000000'),
        maxWindowDays: days,
        minWaitingDays: z
          .number()
          .min(0)
          .max(365)
          .transform(n => Math.round(n * DAY)),
        group: z.int().min(0).max(0xffff_ffff),
      }),
    )
    .max(32),
})

/** @throws NexusError `bad-pool` with the place of what is wrong */
export async function readSeasonFile(network: Network, file: string): Promise<SeasonPoolPlan> {
  const json = await readJson(file)
  const parsed = schema.safeParse(json)
  if (!parsed.success) throw inputError('bad-pool', `${file}: ${explainIssues(parsed.error, json)[0]}`, { file })
  const { name, symbol, underwriters, templates, ...rest } = parsed.data
  const { address: asset } = await findAsset(network, rest.asset)
  return {
    name,
    symbol,
    asset,
    settings: {
      firstStartsAt: parseUtcSeconds(rest.firstStartsAt),
      periodSeconds: rest.periodDays,
      coverSeconds: rest.coverDays,
      reportingLagSeconds: rest.reportingLagDays,
      maxDeadlineSeconds: rest.maxDeadlineDays,
      choiceSeconds: rest.choiceDays,
      minJuniorBps: rest.minJuniorBps,
      juniorWeightBps: rest.juniorWeightBps,
      minPremiumBps: rest.minPremiumBps,
      minCapitalAssets: rest.minCapitalAssets,
      firstPool: zeroAddress,
    },
    underwriters,
    templates: templates.map(one => ({
      template: {
        feedId: one.feedId,
        formulaId: one.formulaId,
        minEql: one.minEql,
        evidence: evidenceGrades.indexOf(one.evidence),
        readings: readingKinds.indexOf(one.readings),
      },
      limits: {
        maxGroupAssets: one.maxGroupAssets,
        expectedLossWad: one.expectedLossWad,
        maxWindowSeconds: one.maxWindowDays,
        minWaitingSeconds: one.minWaitingDays,
        group: one.group,
      },
    })),
  }
}

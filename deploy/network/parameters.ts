import { systemNames } from '@nexus/chain/systems'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { type Address, getAddress, isAddress } from 'viem'
import { z } from 'zod'

const unitSeconds: Record<string, number> = { second: 1, minute: 60, hour: 3_600, day: 86_400 }

const duration = z.string().transform((text, context) => {
  const [, count, unit = ''] = /^([1-9]\d{0,8}) ?(second|minute|hour|day)s?$/.exec(text.trim()) ?? []
  if (count) return Number(count) * (unitSeconds[unit] ?? 0)
  context.addIssue({ code: 'custom', message: 'a time with its unit, such as "14 days" or "12 hours"' })
  return z.NEVER
})
/** Read once the token is known. */
const amount = z.string().regex(/^\d+(\.\d+)? \S+$/, 'an amount with its token, such as "1000 USDC"')
const percent = z.string().transform((text, context) => {
  const [, whole = '', part = ''] = /^(\d{1,3})(?:\.(\d\d?))? ?%$/.exec(text.trim()) ?? []
  const bps = Number(whole) * 100 + Number(part.padEnd(2, '0'))
  if (whole && bps <= 10_000) return bps
  context.addIssue({ code: 'custom', message: 'a share from "0 %" to "100 %"' })
  return z.NEVER
})
export const address = z
  .string()
  .refine(text => isAddress(text), 'an address')
  .transform((text): Address => getAddress(text))

const share = z.strictObject({ kept: percent, beneficiary: address })

export const parametersSchema = z.strictObject({
  /** Both deploy the same contracts. The version is a part of the salt, so a stored file must keep it. */
  version: z.literal([1, 2]),
  /** Tells two deployments of one account apart that have the same parameters. */
  name: z.string().min(1).max(64).default('nexus'),
  preset: z.enum(['public', 'testnet']).default('public'),
  /** Default: all. */
  systems: z.array(z.enum(systemNames)).min(1).optional(),
  asset: z.union([address, z.literal('test token')]).optional(),
  /** An EAS contract, instead of the chain's own or the bundled one. */
  attestations: address.optional(),
  challengeWindow: duration.optional(),
  draws: z.enum(['time', 'blocks']).default('time'),
  blockTime: duration.default(12),
  /** Only in stored files of version 1, like `postedResults`. Both are a part of the salt. */
  pool: z
    .strictObject({ name: z.string().min(1).max(64), symbol: z.string().min(1).max(16), reportingLag: duration })
    .optional(),
  /** The operator's penalty for a false signature; 0 for none. */
  operatorBond: amount.optional(),
  /** Of it, what whoever proves it gets: a tenth at most. */
  accuserReward: amount.optional(),
  /** The price of a dispute. */
  disputeBond: amount.optional(),
  /** The commons' share of each income, and who gets the rest. */
  commons: z.strictObject({ fees: share, leftovers: share, slashes: share, gifts: share }).partial().default({}),
  complaints: z
    .strictObject({
      answer: duration,
      settle: duration,
      draw: duration,
      commit: duration,
      reveal: duration,
      appeal: duration,
      bond: amount,
      appealBond: amount,
      reward: amount,
      penalty: amount,
      maxClaim: amount,
      arbiterBond: amount,
      compensationLimit: amount,
    })
    .partial()
    .default({}),
  postedResults: z
    .strictObject({
      postBond: amount,
      challengeBond: amount,
      reward: percent,
      posting: duration,
      challenge: duration,
      clock: duration,
    })
    .partial()
    .default({}),
})

export type WrittenParameters = z.infer<typeof parametersSchema>

export const presetNames = ['testnet'] as const

/** The parameters of a preset, which needs no file. Its version is 1, so that a key finds the network that it deployed before. */
export const presetParameters = (preset: (typeof presetNames)[number]): WrittenParameters =>
  parametersSchema.parse({ version: 1, preset })

function frozenFieldProblems({ version, pool, postedResults, systems }: WrittenParameters): string[] {
  if (version === 1) return systems ? ['version 1 deploys every system: for "systems", use "version": 2'] : []
  const given = [...(pool ? ['pool'] : []), ...(Object.keys(postedResults).length > 0 ? ['postedResults'] : [])]
  return given.map(field => `${field} is for a frozen contract, which is no longer deployed: remove it`)
}

/** @throws NexusError `bad-parameters` with the place of what is wrong */
export function parseParameters(json: unknown, file: string): WrittenParameters {
  const parsed = parametersSchema.safeParse(json)
  const problems = parsed.success ? frozenFieldProblems(parsed.data) : explainIssues(parsed.error, json)
  if (parsed.success && problems.length === 0) return parsed.data
  throw inputError('bad-parameters', `${file}: ${problems[0]}`, { file, problems })
}

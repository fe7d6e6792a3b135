import { type Asset, assetAt } from '@nexus/actions/asset'
import { MIN_EVIDENCE_SECONDS } from '@nexus/governance/commons/award'
import { type SettingName, type Source, settings, sources } from '@nexus/governance/commons/fund'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddress, keccak256, pad, stringToBytes } from 'viem'
import type { CommandNetwork } from '../shared/network.ts'
import { type ReasonOptions, reasonHashOf } from '../shared/reason.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress } from '../shared/suite.ts'

export interface AssetOptions {
  asset?: string
}

/** By symbol or address; the suite's only one where nothing is said. @throws NexusError `which-asset`, `no-such-asset` */
export async function assetOf(network: CommandNetwork, { asset }: AssetOptions): Promise<Asset> {
  const known = Object.entries(network.manifest.assets)
  const [only] = known
  if (asset === undefined) {
    if (only && known.length === 1) return assetAt(network, only[1])
    throw inputError(
      'which-asset',
      `there are several assets; add --asset with one of: ${known.map(([symbol]) => symbol).join(', ')}`,
      {},
    )
  }
  if (isAddress(asset)) return assetAt(network, parseAddress(asset))
  const found = known.find(([symbol]) => symbol === asset)
  if (found) return assetAt(network, found[1])
  throw inputError(
    'no-such-asset',
    `unknown asset "${asset}"; use an address or one of: ${known.map(([symbol]) => symbol).join(', ')}`,
    {
      asset,
      known: known.map(([symbol]) => symbol),
    },
  )
}

export function parseSource(text: string): { source: Source; index: number } {
  const index = (sources as readonly string[]).indexOf(text)
  const source = sources[index]
  if (source) return { source, index }
  throw inputError('bad-source', `unknown source "${text}"; use one of: ${sources.join(', ')}`, { text })
}

export function parseSetting(text: string): { setting: SettingName; index: number } {
  const index = (settings as readonly string[]).indexOf(text)
  const setting = settings[index]
  if (setting) return { setting, index }
  throw inputError('bad-setting', `unknown setting "${text}"; use one of: ${settings.join(', ')}`, { text })
}

/** Where income comes from: an address or a hash as it is, other words by their keccak256. */
export function originOf(text: string): Hex {
  if (isAddress(text)) return pad(text as Address).toLowerCase() as Hex
  return /^0x[0-9a-fA-F]{64}$/.test(text) ? (text.toLowerCase() as Hex) : keccak256(stringToBytes(text))
}

export type DecisionOptions = ReasonOptions & { decision?: string }

/** The hash that names a decision, or the words it is the hash of. */
export async function decisionOf({ decision, ...words }: DecisionOptions): Promise<Hex> {
  if (decision === undefined) return reasonHashOf(words)
  if (words.reason !== undefined || words.reasonFile !== undefined)
    throw inputError(
      'usage',
      'use either --decision with the hash, or --reason or --reason-file with the text, not both',
    )
  return parseHash(decision, '--decision')
}

export function parsePart(text: string | undefined): number {
  if (text === undefined) return 0
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw inputError('bad-part', `invalid --part "${text}": expected a whole number from 0`, { text })
}

export interface ScheduleOptions {
  start: string
  cliff?: string
  end: string
}

export function scheduleOf({ start, cliff, end }: ScheduleOptions) {
  const startAt = parseUtcSeconds(start)
  return { startAt, cliffAt: cliff === undefined ? startAt : parseUtcSeconds(cliff), endAt: parseUtcSeconds(end) }
}

export interface MilestoneOptions {
  feed: string
  atLeast?: string
  atMost?: string
  from: string
  to: string
  minEql: string
  deadline?: string
}

export function milestoneOf({ feed, atLeast, atMost, from, to, minEql, deadline }: MilestoneOptions) {
  const threshold = atLeast ?? atMost
  if (threshold === undefined || (atLeast !== undefined && atMost !== undefined))
    throw inputError('usage', 'the milestone needs either --at-least N or --at-most N')
  if (!/^-?\d{1,18}$/.test(threshold))
    throw inputError(
      'bad-threshold',
      `invalid milestone value "${threshold}": expected a whole number, scaled by the decimals of the feed`,
      {
        threshold,
      },
    )
  if (!/^[1-4]$/.test(minEql))
    throw inputError('bad-level', `invalid --min-eql "${minEql}": expected a level from 1 to 4`, { minEql })
  const until = parseUtcSeconds(to)
  return {
    milestone: {
      feedId: parseHash(feed, '--feed'),
      threshold: BigInt(threshold),
      from: parseUtcSeconds(from),
      to: until,
      minEql: Number(minEql),
      atLeast: atLeast !== undefined,
    },
    deadline: deadline === undefined ? until + MIN_EVIDENCE_SECONDS : parseUtcSeconds(deadline),
  }
}

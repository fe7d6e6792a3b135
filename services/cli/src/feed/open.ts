import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { readChallengeSeconds } from '@nexus/cover/onchain/feed-contract'
import { maxEqlOf } from '@nexus/evidence/aep/eql'
import { readLatestAnchor } from '@nexus/evidence/onchain/latest-anchor'
import { describeWindowLimits } from '@nexus/evidence/scope/feeds/window-limits'
import { decimalsText } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { type Deployment, deployContract, tryDeployment } from '../shared/deploy.ts'
import { flag, type Input, optional, required, withDefault } from '../shared/fields.ts'
import { type NetworkOptions, withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { feedNamed } from './specification.ts'
import { readStatedFeeds } from './stated.ts'
import { chooseWindow, parseWindow, WINDOW_FORMS } from './window.ts'

/** The longest text that fits into a word of storage with its length. */
const MAX_NAME_BYTES = 31

const args = {
  feed: required(
    'feed',
    'file with the feed specification (JSON) or with terms that name the feed, or the ID of a published feed',
  ),
}

const options = {
  window: optional(
    'length',
    `answer only with evidence whose window is this long: ${WINDOW_FORMS} (default: the period in which operators measure the feed). A feed that does not repeat takes only one length`,
    parseWindow,
  ),
  anyStart: flag(
    "on a feed that does not repeat, accept that the answer can be for a window with any start, such as that of a stranger's cover",
  ),
  maxAgeDays: required(
    'days',
    'refuse to answer when the latest evidence is older: the days between two values plus the challenge window, or more',
    parseDays,
  ),
  minEql: withDefault(optional('level', 'lowest evidence quality level (EQL) to accept, 1 to 4', parseMinEql), '3'),
  provisional: flag('also accept provisional evidence, which may still be revised'),
  name: optional('text', 'name that the contract gives itself, at most 31 bytes (default: model and data set)'),
}

type OpenInput = Input<typeof args> & Input<typeof options> & Pick<NetworkOptions, 'manifest'>

export const open = transaction({
  description:
    "Deploy a contract that gives the latest final value of a feed, and earlier ones, through Chainlink's AggregatorV3Interface. Anyone can do this.",
  example: 'rain.json --max-age-days 35',
  args,
  options,
  needsKey: true,
  plan: planFeedContract,
})

async function planFeedContract(input: OpenInput, deps: Deps): Promise<Plan> {
  const { network } = deps
  const { maxAgeDays, minEql } = input
  const maxAgeSeconds = Math.round(DAY * maxAgeDays)
  const { feedId, specification, spec, unit } = await feedNamed(network, input.feed)
  const name = chooseName(input.name, `${spec.model}, ${spec.source.dataset}`)
  const newest = await readLatestAnchor(network, feedId)
  const reached = newest?.state === 'void' ? undefined : newest?.eql

  const challengeSeconds = await readChallengeSeconds(network)
  if (maxAgeSeconds <= challengeSeconds)
    throw inputError(
      'always-too-old',
      `--max-age-days ${maxAgeDays} is too short: evidence is final ${challengeSeconds / DAY} days after its window at the earliest. Give the days between two values plus ${challengeSeconds / DAY}, or more`,
      { maxAgeSeconds, challengeSeconds },
    )

  requireReachable(spec, minEql)
  const stated = (await readStatedFeeds(network, input.manifest)).find(one => one.feedId === feedId)
  const limits = chooseWindow(input, stated?.periods)
  const { minWindowSeconds, maxWindowSeconds } = limits

  const { account, sending } = deps
  const provisional = input.provisional === true
  const deployment: Deployment = {
    contract: 'FeedAggregator',
    abi: feedAggregatorAbi,
    args: [
      network.manifest.registry,
      specification,
      minWindowSeconds,
      maxWindowSeconds,
      maxAgeSeconds,
      minEql,
      provisional,
      name,
    ],
  }
  await withChainErrors(() => tryDeployment(network, account.address, deployment))
  const doubts: Row[] =
    minEql > (reached ?? 2)
      ? [
          [
            'warning',
            `the feed has not shown level ${minEql} yet. This contract answers only once it does. Level 3 needs an open licence; otherwise give --min-eql ${reached ?? 2}`,
          ],
        ]
      : []
  const text = rows('Let other contracts read a feed', [
    ['name', name],
    ['feed', feedId],
    [
      'index',
      `${spec.model} of ${spec.source.dataset}, with ${decimalsText(spec.decimals)}${unit ? `, in ${unit}` : ''}`,
    ],
    ['answers', `final evidence of quality level ${minEql} or better${provisional ? ', also provisional ones' : ''}`],
    ['window', `${describeWindowLimits(limits)}. It ignores evidence of another length`],
    [
      'start',
      stated?.periods.length ? "operators sign only the feed's periods" : "any, also that of a stranger's cover",
    ],
    ['max age', `${maxAgeSeconds / DAY} days after the end of the measured window`],
    ...doubts,
  ])
  return {
    calls: [],
    text,
    effects: {
      feedId,
      name,
      decimals: spec.decimals,
      ...limits,
      maxAgeSeconds,
      minEql,
      acceptsProvisional: provisional,
    },
    json: { address: null, keeper: null },
    async execute() {
      const address = await deployContract(network, account, deployment, sending)
      return {
        json: { address, keeper: { chain: { indexRounds: [address] } } },
        text: [
          `feed contract ${address}`,
          'It needs a keeper, or it has no answer while newer evidence can be disputed. Add this line under "chain" in the keeper\'s configuration:',
          `  "indexRounds": ["${address}"]`,
          'An entry under "feeds" in the network file does all this, and has the feed measured: docs/how-to/oracle.md',
        ].join('\n'),
      }
    },
  }
}

function requireReachable(spec: FeedSpec, minEql: number): void {
  const max = maxEqlOf(spec)
  if (minEql <= max) return
  throw inputError(
    'eql-too-low',
    `a contract for evidence of level ${minEql} would never answer: this feed reaches level ${max} at most (standards/eql.md). Give --min-eql ${max}`,
    { eql: max },
  )
}

function parseDays(text: string, name: string): number {
  return parseNumber(name, text, 0, 36_500)
}

function parseMinEql(text: string, name: string): number {
  const level = parseNumber(name, text, 1, 4)
  if (Number.isInteger(level)) return level
  throw inputError('usage', `invalid ${name}: expected 1, 2, 3 or 4`)
}

function parseNumber(option: string, text: string, min: number, max: number): number {
  const number = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN
  if (number >= min && number <= max) return number
  throw inputError('usage', `invalid ${option} "${text}": expected a number from ${min} to ${max}`, { text })
}

/** @param fallback is truncated if it is too long */
function chooseName(given: string | undefined, fallback: string): string {
  const bytes = Buffer.byteLength(given ?? '')
  if (given === undefined) return truncate(fallback)
  if (bytes > 0 && bytes <= MAX_NAME_BYTES) return given
  throw inputError('usage', `invalid --name: it has ${bytes} bytes, and 1 to ${MAX_NAME_BYTES} fit`, { name: given })
}

/** Truncates a name at a character boundary. */
const truncate = (text: string): string =>
  Buffer.from(text)
    .subarray(0, MAX_NAME_BYTES)
    .toString()
    .replace(/\uFFFD$/, '')
    .trim()

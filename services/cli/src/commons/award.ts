/** Commands that make awards. The help lists grants and compensation; docs/reference/commands.md has all. */
import { amountText, parseAmount } from '@nexus/actions/asset'
import { formatUtcSeconds } from '@nexus/kit/time'
import { group } from '../shared/define.ts'
import { type Input, optional, required } from '../shared/fields.ts'
import type { NamedPlan } from '../shared/named-calls.ts'
import type { CommandNetwork } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { transaction } from '../shared/transaction.ts'
import { assetOptions, decisionOptions, fundCall, recipientOptions } from './fields.ts'
import { assetOf, decisionOf, milestoneOf, originOf, parsePart, scheduleOf } from './options.ts'

const FEED = '0x3be07d5c914fa268e0c7b35d18f942a6cd03e7718b5f94a2d6c0e18f7a35b94d'
const TO = '--to 0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
const GRANTING = 'Needs the role GRANTING, which makes awards.'

const awardOptions = {
  ...recipientOptions,
  part: optional('n', 'Number of the award, if the decision makes several (default: 0)', parsePart),
  ...assetOptions,
  ...decisionOptions,
}

interface AwardKind {
  title: string
  function: 'grant' | 'stream' | 'pledge'
  /** The arguments after the terms that all awards have. */
  args?: readonly unknown[]
  effects?: Record<string, unknown>
  rows?: readonly Row[]
}

async function planAward(
  network: CommandNetwork,
  input: Input<typeof awardOptions>,
  kind: AwardKind,
): Promise<NamedPlan> {
  const { to, part = 0 } = input
  const { title, args = [], effects = {}, rows = [] } = kind
  const decision = await decisionOf(input)
  const asset = await assetOf(network, input)
  const assets = parseAmount(input.assets, asset)
  const terms = { decision, part, asset: asset.address, to, assets }
  return {
    title,
    calls: [fundCall(kind.function, terms, ...args)],
    effects: { ...terms, ...effects },
    rows: [
      ['recipient', to],
      ['amount', amountText(assets, asset)],
      ['decision', `${decision}, part ${part}`],
      ...rows,
    ],
    result: awardId => ({ effects: { awardId }, rows: [['award', `${awardId}`]] }),
  }
}

const grant = transaction({
  description: `Award an amount that can be collected at once. ${GRANTING}`,
  example: `${TO} --assets "500 nxUSD" --reason "Repairs the river gauge"`,
  options: awardOptions,
  sender: 'role',
  plan: (input, { network }) => planAward(network, input, { title: 'Award a grant', function: 'grant' }),
})

const stream = transaction({
  description: `Award an amount that vests evenly over time. ${GRANTING}`,
  example: `${TO} --assets "12000 nxUSD" --start 2027-01-01 --cliff 2027-04-01 --end 2028-01-01 --reason "Maintains the flood model"`,
  options: {
    ...awardOptions,
    start: required('time', 'Start of the vesting (UTC)'),
    end: required('time', 'End of the vesting (UTC); everything has vested by then'),
    cliff: optional('time', 'Time before which nothing can be collected (UTC; default: the start)'),
  },
  sender: 'role',
  plan(input, { network }) {
    const { startAt, cliffAt, endAt } = scheduleOf(input)
    const [start, cliff, end] = [startAt, cliffAt, endAt].map(formatUtcSeconds)
    return planAward(network, input, {
      title: 'Award a stream',
      function: 'stream',
      args: [startAt, cliffAt, endAt],
      effects: { startAt: start, cliffAt: cliff, endAt: end },
      rows: [
        ['vests', `${start} to ${end}`],
        ['cliff', `${cliff}; nothing can be collected before`],
      ],
    })
  },
})

const pledge = transaction({
  description: `Award an amount that can be collected once evidence shows that a milestone is reached. ${GRANTING}`,
  example: `${TO} --assets "2000 nxUSD" --feed ${FEED} --at-least 640 --from 2027-03-01 --to-time 2027-10-01 --min-eql 3 --reason "Restores the wetland"`,
  options: {
    ...awardOptions,
    feed: required('id', 'ID of the feed that measures the milestone'),
    atLeast: optional(
      'value',
      "Lowest value that reaches the milestone, as the feed's integer (scaled by its decimals)",
    ),
    atMost: optional('value', 'Instead of --at-least: highest value that reaches the milestone'),
    from: required('time', 'Start of the period in which evidence counts (UTC)'),
    toTime: required('time', 'End of the period in which evidence counts (UTC)'),
    minEql: required('n', 'Lowest evidence quality level that counts, 1 to 4'),
    deadline: optional(
      'time',
      'Time by which the evidence must be presented (UTC), at least 180 days after --to-time (default: exactly that)',
    ),
  },
  sender: 'role',
  plan(input, { network }) {
    const { milestone, deadline } = milestoneOf({ ...input, to: input.toTime })
    const [from, to, until] = [milestone.from, milestone.to, deadline].map(formatUtcSeconds)
    const { feedId, threshold, minEql, atLeast } = milestone
    return planAward(network, input, {
      title: 'Pledge an award for a milestone',
      function: 'pledge',
      args: [milestone, deadline],
      effects: { milestone: { ...milestone, from, to }, deadline: until },
      rows: [
        ['feed', feedId],
        ['milestone', `value of ${atLeast ? 'at least' : 'at most'} ${threshold}, evidence level ${minEql} or higher`],
        ['period', `${from} to ${to}`],
        ['deadline', `${until}; after that, the money can go back to the commons`],
      ],
    })
  },
})

const compensation = transaction({
  description:
    'Award compensation for a complaint, as far as the money and the limit of the commons reach. Needs the role COMPENSATING, which the contracts of complaints hold.',
  example: `${TO} --assets "800 nxUSD" --case "Case 17"`,
  options: {
    ...recipientOptions,
    case: required('text|hash', 'Case that the compensation is for', originOf),
    ...assetOptions,
  },
  sender: 'role',
  async plan(input, { network }) {
    const { to, case: origin } = input
    const asset = await assetOf(network, input)
    const assets = parseAmount(input.assets, asset)
    return {
      title: 'Award compensation',
      calls: [fundCall('awardCompensation', asset.address, to, assets, origin)],
      effects: { asset: asset.address, to, askedAssets: assets, origin },
      rows: [
        ['recipient', to],
        ['requested', amountText(assets, asset)],
        ['case', origin],
      ],
      result: awarded => ({
        effects: { awardedAssets: awarded },
        rows: [['awarded', amountText(awarded as bigint, asset)]], // what awardCompensation returns
      }),
    }
  },
})

export const award = group('Award money from the commons', { grant, stream, pledge, compensation })

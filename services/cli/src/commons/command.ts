import { amountText, parseAmount } from '@nexus/actions/asset'
import { fetchIncome, planDeposit, takeTransfer } from '@nexus/governance/commons/actions'
import { commonsAt, settings, sources } from '@nexus/governance/commons/fund'
import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { optional, required } from '../shared/fields.ts'
import { toNamedCalls } from '../shared/named-calls.ts'
import { withChainErrors } from '../shared/network.ts'
import { transaction } from '../shared/transaction.ts'
import { award } from './award.ts'
import { AMOUNT, assetOptions, decisionOptions, fundCall } from './fields.ts'
import { assetOf, decisionOf, originOf, parseSetting, parseSource } from './options.ts'
import { collect, lapse, redirect, release, revoke } from './payout.ts'
import { show } from './show.ts'

const fund = transaction({
  description:
    'Pay into the commons. Depending on the source, part of the money is passed on to a beneficiary. Anyone can do this.',
  example: '"250 nxUSD" --source gift --origin "Spring collection"',
  args: { amount: required('amount', AMOUNT) },
  options: {
    source: optional('source', `Kind of income: ${sources.join(', ')} (default: gift)`, parseSource),
    origin: required(
      'text|address|hash',
      'Where the money comes from. An address or hash is recorded as it is, of a text its hash',
      originOf,
    ),
    ...assetOptions,
  },
  async plan(input, { network }) {
    const { origin } = input
    const { source } = input.source ?? parseSource('gift')
    const asset = await assetOf(network, input)
    const assets = parseAmount(input.amount, asset)
    const { call, kept, ...share } = await withChainErrors(() => planDeposit(network, asset, assets, source, origin))
    return {
      title: 'Pay into the commons',
      calls: [
        { contract: 'Asset', address: asset.address, function: 'approve', args: [commonsAt(network.manifest), assets] },
        ...toNamedCalls('CommonsFund', [call]),
      ],
      effects: { asset: asset.address, assets, source, origin, keptAssets: kept, passedAssets: assets - kept },
      rows: [
        ['amount', amountText(assets, asset)],
        ['source', source],
        ['kept', amountText(kept, asset)],
        ...(share.beneficiary
          ? [['passed on', `${amountText(assets - kept, asset)} to ${share.beneficiary}`] as const]
          : []),
        ['origin', origin],
      ],
    }
  },
})

const take = transaction({
  description: 'Book tokens that were sent to the commons without `nexus commons fund`, as a gift. Anyone can do this.',
  example: '--asset nxUSD',
  options: assetOptions,
  async plan(input, { network, account }) {
    const asset = await assetOf(network, input)
    const { calls } = await takeTransfer.plan({ chain: network, account: account.address }, { asset: asset.address })
    return {
      title: 'Book tokens that were sent to the commons',
      calls: toNamedCalls('CommonsFund', calls),
      effects: { asset: asset.address },
      rows: [],
      result: found => ({
        effects: { assets: found },
        rows: [['found', amountText(found as bigint, asset)]], // what take returns
      }),
    }
  },
})

const fetchShare = transaction({
  description: 'Pay the beneficiary of a source its share of the income. Anyone can do this.',
  example: 'fee --asset nxUSD',
  args: { source: required('source', `Kind of income: ${sources.join(', ')}`, parseSource) },
  options: assetOptions,
  async plan(input, { network, account }) {
    const { source } = input.source
    const asset = await assetOf(network, input)
    const context = { chain: network, account: account.address }
    const { calls, beneficiary } = await withChainErrors(() =>
      fetchIncome.plan(context, { asset: asset.address, source }),
    )
    return {
      title: 'Pay the beneficiary of a source',
      calls: toNamedCalls('CommonsFund', calls),
      effects: { asset: asset.address, source, to: beneficiary },
      rows: [
        ['source', source],
        ['beneficiary', beneficiary ?? 'none: the commons keeps all income from this source'],
      ],
      result: due => ({
        effects: { assets: due },
        rows: [['amount', amountText(due as bigint, asset)]], // what fetch returns
      }),
    }
  },
})

const announce = transaction({
  description:
    'Change a limit or the floor of the commons. A lower limit holds at once, which stops awards; other changes take effect after two weeks. Needs the role BUDGETING, which sets them.',
  example: 'grant-limit "5000 nxUSD" --reason "Budget for spring"',
  args: {
    setting: required(
      'setting',
      `${settings.join(', ')}. The limits are for 30 days each; the floor is kept for compensation`,
      parseSetting,
    ),
    amount: required('amount', AMOUNT),
  },
  options: { ...assetOptions, ...decisionOptions },
  sender: 'role',
  async plan(input, { network }) {
    const { setting, index } = input.setting
    const decision = await decisionOf(input)
    const asset = await assetOf(network, input)
    const assets = parseAmount(input.amount, asset)
    return {
      title: `Announce a new ${setting}`,
      calls: [fundCall('announce', asset.address, index, assets, decision)],
      effects: { asset: asset.address, setting, assets, decision },
      rows: [
        ['setting', setting],
        ['new value', `${amountText(assets, asset)}, two weeks after this is sent; a lower limit at once`],
        ['decision', decision],
      ],
    }
  },
})

export function command(): Command {
  return build(
    'commons',
    group('Pay into the commons, a shared fund, and award, pay out and take back money from it', {
      show,
      fund,
      take,
      fetch: fetchShare,
      award,
      collect,
      release,
      redirect,
      lapse,
      revoke,
      announce,
    }),
  )
}

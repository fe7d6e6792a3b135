import { type Asset, amountText, parseAmount } from '@nexus/actions/asset'
import { fetchIncome, giveToCommons, takeTransfer } from '@nexus/governance/commons/actions'
import { settings, sources } from '@nexus/governance/commons/fund'
import type { Command } from 'commander'
import { declaredCommand } from '../shared/declared.ts'
import { build, group } from '../shared/define.ts'
import { optional, required } from '../shared/fields.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps } from '../shared/write.ts'
import { award } from './award.ts'
import { AMOUNT, assetOptions, decisionOptions, fundCall } from './fields.ts'
import { type AssetOptions, assetOf, decisionOf, originOf, parseSetting, parseSource } from './options.ts'
import { collect, lapse, redirect, release, revoke } from './payout.ts'
import { show } from './show.ts'

const fund = declaredCommand(giveToCommons, {
  description:
    'Pay into the commons. Depending on the source, part of the money is passed on to a beneficiary. Anyone can do this.',
  example: '"250 nxUSD" --source gift --origin "Spring collection"',
  args: ['amount'],
  inputs: {
    source: optional('source', `Kind of income: ${sources.join(', ')} (default: gift)`, parseSource),
    origin: required(
      'text|address|hash',
      'Where the money comes from. An address or hash is recorded as it is, of a text its hash',
      originOf,
    ),
    ...assetOptions,
  },
  context: ({ dryRun }) => ({ ignoresBalance: dryRun }),
  read: async (input, deps) => ({ ...(await readToken(input, deps)), source: input.source?.source }),
  show: ({ planned: { effects }, read }) => ({
    rows: [
      ['source', effects.source],
      ['kept', amountText(effects.keptAssets, read.token)],
      ['origin', effects.origin],
    ],
  }),
})

async function readToken(input: AssetOptions, { network }: Deps) {
  const token = await assetOf(network, input)
  return { token, asset: token.address }
}

/** Shows the amount that `take` or `fetch` would return. */
const showAmount = (token: Asset) => (assets: unknown) => ({
  effects: { assets },
  rows: [['amount', amountText(assets as bigint, token)]] as const,
})

const take = declaredCommand(takeTransfer, {
  description: 'Book tokens that were sent to the commons without `nexus commons fund`, as a gift. Anyone can do this.',
  example: '--asset nxUSD',
  inputs: assetOptions,
  read: readToken,
  show: ({ read: { asset, token } }) => ({ effects: { asset }, result: showAmount(token) }),
})

const fetchShare = declaredCommand(fetchIncome, {
  description: 'Pay the beneficiary of a source its share of the income. Anyone can do this.',
  example: 'fee --asset nxUSD',
  args: ['source'],
  inputs: { source: required('source', `Kind of income: ${sources.join(', ')}`, parseSource), ...assetOptions },
  read: async (input, deps) => ({ ...(await readToken(input, deps)), source: input.source.source }),
  show: ({ planned: { beneficiary }, read: { asset, source, token } }) => ({
    effects: { asset, source, to: beneficiary },
    rows: [['source', source]],
    result: showAmount(token),
  }),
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

import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { type Asset, amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { coverAssetsOf } from '@nexus/cover/onchain/insured'
import { currentCommittees } from '@nexus/payout/reconstruct/committees'
import { readEvents } from '@nexus/runtime/events'
import { Command } from 'commander'
import { isAddressEqual } from 'viem'
import { withExample } from '../shared/example.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { type Network, reading } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { bondTerms } from './bonds/contract.ts'

const YEAR = 365 * 86_400

export interface Ground {
  operators: number
  quorum: number
  /** Of members who still have one. */
  bonds: number
  bondAssets: bigint
  /** The highest amount that open policies and covers can pay. */
  coverAssets: bigint
  /** The amount that depends on this evidence elsewhere: contracts that read a feed, and bets outside the chain. */
  otherAssets: bigint
  /** One operator's income from signatures in the last year. */
  feeAssets: bigint
}

export interface Stake {
  liars: number
  can: 'nothing' | 'delay' | 'lie'
  /** At most, if nobody disputes in time. */
  winAssets: bigint
  /** At least: members who lost their bonds already may be among them. */
  loseAssets: bigint
  /** Fees of a year, because they sign no more. */
  loseLaterAssets: bigint
}

/** For each number of operators who lie together: what they can win, and what it costs them. */
export function stakesOf(ground: Ground): Stake[] {
  const { operators, quorum, bonds, bondAssets, coverAssets, otherAssets, feeAssets } = ground
  return Array.from({ length: operators }, (_, i): Stake => {
    const liars = i + 1
    const bonded = Math.max(0, liars - (operators - bonds))
    return {
      liars,
      can: liars >= quorum ? 'lie' : operators - liars < quorum ? 'delay' : 'nothing',
      winAssets: liars >= quorum ? coverAssets + otherAssets : 0n,
      loseAssets: BigInt(bonded) * bondAssets,
      loseLaterAssets: BigInt(liars) * feeAssets,
    }
  })
}

export const stakes = (): Command =>
  withExample(
    withLook(new Command('stakes'))
      .description(
        'Compare what operators could win with false evidence to the bonds that they would lose, for each number of liars. Warns if more rests on the evidence than on the bonds.',
      )
      .option(
        '--elsewhere <amount>',
        'what else is paid on this evidence, in other contracts or outside the chain, such as "250000 nxUSD"',
        '0',
      )
      .action(show),
    'operator stakes --elsewhere "250000 nxUSD" --rpc $RPC_URL --manifest manifest.json',
  )

async function show({ elsewhere, ...options }: LookOptions & { elsewhere: string }): Promise<void> {
  const found = await look(options, async network => {
    const { asset, bondAssets } = await bondTerms(network)
    const committee = (await currentCommittees(network)).find(({ isInForce }) => isInForce)
    const members = committee?.members ?? []
    const ground: Ground = {
      operators: members.length,
      quorum: committee?.quorum ?? 0,
      bonds: members.filter(({ bond }) => bond === 'posted').length,
      bondAssets,
      coverAssets: await coverAssetsOf(network, asset),
      otherAssets: parseAmount(elsewhere, asset),
      feeAssets: await feesOf(network, asset, members.length),
    }
    return { asset, ground, stakes: stakesOf(ground) }
  })
  const warning = warningOf(found)
  emit(options.json === true, { ...found.ground, asset: found.asset, stakes: found.stakes, warning }, () =>
    found.stakes.length === 0 ? 'no committee is in force' : textOf(found, warning),
  )
}

interface Found {
  asset: Asset
  ground: Ground
  stakes: readonly Stake[]
}

function warningOf({ asset, ground, stakes: all }: Found): string | null {
  const first = all.find(({ can }) => can === 'lie')
  if (!first || first.winAssets <= first.loseAssets) return null
  const { coverAssets, otherAssets } = ground
  const what = otherAssets > 0n ? 'covers and other contracts' : 'covers'
  return `${what} of ${amountText(coverAssets + otherAssets, asset)} rest on ${amountText(first.loseAssets, asset)} of bonds. Only disputes stop a quorum that lies: have several people run a relayer with \`disputes\`, raise the bonds, or sell less`
}

function textOf({ asset, ground, stakes: all }: Found, warning: string | null): string {
  const money = (assets: bigint) => amountText(assets, asset)
  const effects = {
    nothing: 'can do nothing',
    delay: 'can hold up evidence; covers wait',
    lie: `can win up to ${money(ground.coverAssets + ground.otherAssets)} if nobody disputes in time`,
  }
  const lines = all.map(({ liars, can, loseAssets, loseLaterAssets }): Row => {
    const later = loseLaterAssets > 0n ? `, and ${money(loseLaterAssets)} of fees a year` : ''
    return [`${liars} ${liars === 1 ? 'liar' : 'liars'}`, `${effects[can]}; lose ${money(loseAssets)}${later}`]
  })
  const title = `What false evidence can win and cost: ${ground.operators} operators, ${ground.quorum} must sign`
  return [rows(title, lines), ...(warning ? [`Warning: ${warning}.`] : [])].join('\n')
}

/** The fees of the last year, for each operator. */
async function feesOf({ client, manifest }: Network, asset: Asset, operators: number): Promise<bigint> {
  const { feedFees, deployedAtBlock } = manifest
  if (!feedFees || operators === 0) return 0n
  const fees = { address: feedFees, abi: feedFeesAbi, fromBlock: BigInt(deployedAtBlock), strict: true } as const
  const [opened, paid, { timestamp }] = await reading(() =>
    Promise.all([
      readEvents(client, { ...fees, eventName: 'BudgetOpened' }),
      readEvents(client, { ...fees, eventName: 'FeePaid' }),
      client.getBlock(),
    ]),
  )
  const ours = new Set(
    opened.filter(({ args }) => isAddressEqual(args.asset, asset.address)).map(({ args }) => args.budgetId),
  )
  const blocks = [...new Set(paid.map(({ blockNumber }) => blockNumber))]
  const times = new Map(
    await reading(() =>
      Promise.all(
        blocks.map(async blockNumber => [blockNumber, (await client.getBlock({ blockNumber })).timestamp] as const),
      ),
    ),
  )
  const total = paid
    .filter(({ args, blockNumber }) => ours.has(args.budgetId) && timestamp - (times.get(blockNumber) ?? 0n) <= YEAR)
    .reduce((sum, { args }) => sum + args.operatorAssets * BigInt(args.operators.length), 0n)
  return total / BigInt(operators)
}

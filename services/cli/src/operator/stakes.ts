import { type Asset, amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { readBondTerms } from '@nexus/cover/onchain/operator-bonds/terms'
import {
  computeStakes,
  type Exposure,
  findProfitableLie,
  readExposure,
  type Stake,
} from '@nexus/payout/operators/stakes'
import { optional, withDefault } from '../shared/fields.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

interface Report extends Exposure {
  asset: Asset
  stakes: readonly Stake[]
  warning: string | null
}

export const stakes = query({
  description:
    'Compare what operators could win with false evidence to the bonds that they would lose, for each number of liars. Warns if more rests on the evidence than on the bonds.',
  example: '--elsewhere "250000 nxUSD" --rpc $RPC_URL --manifest manifest.json',
  options: {
    elsewhere: withDefault(
      optional(
        'amount',
        'what else is paid on this evidence, in other contracts or outside the chain, such as "250000 nxUSD"',
      ),
      '0',
    ),
  },
  async read({ elsewhere }, network): Promise<Report> {
    const terms = await readBondTerms(network)
    const { asset } = terms
    const exposure = await readExposure(network, terms, parseAmount(elsewhere, asset))
    const all = computeStakes(exposure)
    const lie = findProfitableLie(all)
    return { ...exposure, asset, stakes: all, warning: lie && warningText(lie, exposure, asset) }
  },
  text: report => (report.stakes.length === 0 ? 'no committee is in force' : reportText(report)),
})

function warningText({ winAssets, loseAssets }: Stake, { otherAssets }: Exposure, asset: Asset): string {
  const what = otherAssets > 0n ? 'covers and other contracts' : 'covers'
  return `${what} of ${amountText(winAssets, asset)} rest on ${amountText(loseAssets, asset)} of bonds. Only disputes stop a quorum that lies: have several people run a relayer with \`disputes\`, raise the bonds, or sell less`
}

function reportText({ asset, operators, quorum, stakes: all, warning }: Report): string {
  const money = (assets: bigint) => amountText(assets, asset)
  const lines = all.map(({ liars, can, winAssets, loseAssets, loseLaterAssets }): Row => {
    const effect = {
      nothing: 'can do nothing',
      delay: 'can hold up evidence; covers wait',
      lie: `can win up to ${money(winAssets)} if nobody disputes in time`,
    }[can]
    const later = loseLaterAssets > 0n ? `, and ${money(loseLaterAssets)} of fees a year` : ''
    return [`${liars} ${liars === 1 ? 'liar' : 'liars'}`, `${effect}; lose ${money(loseAssets)}${later}`]
  })
  const title = `What false evidence can win and cost: ${operators} operators, ${quorum} must sign`
  return [rows(title, lines), ...(warning ? [`Warning: ${warning}.`] : [])].join('\n')
}

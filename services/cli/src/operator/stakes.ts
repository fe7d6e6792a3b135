import { type Asset, amountText, parseAmount } from '@nexus/actions/asset'
import { readTokenExposures, type TokenExposure } from '@nexus/staking/committee/insured-feeds'
import { listSecuredFeeds, type SecuredFeed, sumSecured } from '@nexus/staking/committee/secured-feeds'
import {
  computeStakes,
  type Exposure,
  findProfitableLie,
  readExposure,
  type Stake,
} from '@nexus/staking/committee/stakes'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import { readStatedFeeds } from '../feed/stated.ts'
import { optional, withDefault } from '../shared/fields.ts'
import { type Row, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'

interface Report extends Exposure {
  asset: Asset
  stakes: readonly Stake[]
  tokens: readonly TokenExposure[]
  /** The network's repeating feeds. Their known amounts are part of `otherAssets`. */
  feeds: readonly SecuredFeed[]
  warning: string | null
}

export const stakes = query({
  description:
    'Compare what operators could win with false evidence to the bonds that they would lose, for each number of liars. Shows what one false report could cost on each feed. Warns if more rests on the evidence than on the bonds, or covers are in another token.',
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
  async read({ elsewhere, manifest }, network): Promise<Report> {
    const terms = await readBondTerms(network)
    const { asset } = terms
    const feeds = listSecuredFeeds(await readStatedFeeds(network, manifest), asset)
    const exposure = await readExposure(network, terms, parseAmount(elsewhere, asset) + sumSecured(feeds))
    const all = computeStakes(exposure)
    const lie = findProfitableLie(all)
    const tokens = await readTokenExposures(network)
    const others = otherTokens(tokens, asset)
    const warnings = [
      ...(lie ? [warningText(lie, exposure, asset)] : []),
      ...(others.length > 0 ? [otherTokensWarning(others, asset)] : []),
      ...unknownFeedsWarning(feeds),
    ]
    return {
      ...exposure,
      asset,
      stakes: all,
      tokens,
      feeds,
      warning: warnings.length > 0 ? warnings.join('. Also, ') : null,
    }
  },
  text: report => (report.stakes.length === 0 ? 'no committee is in force' : reportText(report)),
})

function warningText(
  { winAssets, loseAssets, sponsoredAssets }: Stake,
  { otherAssets }: Exposure,
  asset: Asset,
): string {
  const what = otherAssets > 0n ? 'covers and other contracts' : 'covers'
  const [sponsored, remedy] =
    sponsoredAssets > 0n
      ? [
          `, without ${amountText(sponsoredAssets, asset)} that other accounts paid`,
          'let operators pay their own bonds',
        ]
      : ['', 'raise the bonds']
  return `${what} of ${amountText(winAssets, asset)} rest on ${amountText(loseAssets, asset)} of bonds${sponsored}. Only disputes stop a quorum that lies: have several people run a relayer with \`disputes\`, ${remedy}, or sell less`
}

const listUnknown = (feeds: readonly SecuredFeed[]) => feeds.filter(({ securedAssets }) => securedAssets === null)

function unknownFeedsWarning(feeds: readonly SecuredFeed[]): string[] {
  const names = listUnknown(feeds).map(({ name, feedId }) => name ?? feedId)
  if (names.length === 0) return []
  return [
    `it is unknown how much rests on ${names.join(', ')}. A feed's owner states that as "valueSecured" in the network file`,
  ]
}

const otherTokens = (tokens: readonly TokenExposure[], { address }: Asset) =>
  tokens.filter(({ asset }) => asset.address.toLowerCase() !== address.toLowerCase())

const tokenText = (assets: bigint, { asset, isListed }: TokenExposure) =>
  `${amountText(assets, asset)}${isListed ? '' : ` (unlisted token ${asset.address})`}`

const insuredText = (tokens: readonly TokenExposure[]) =>
  tokens.map(token => tokenText(token.coverAssets, token)).join(' and ')

const otherTokensWarning = (others: readonly TokenExposure[], { symbol }: Asset) =>
  `covers of ${insuredText(others)} rest on this evidence. Their worth in ${symbol} is unknown, and the bonds do not compensate them`

function feedRows(token: TokenExposure): Row[] {
  return token.feeds.map(({ feedId, coverAssets, duringDisputeAssets }): Row => {
    const advance =
      duringDisputeAssets === null
        ? 'listed pools pay up to four fifths of the bonds during a brief dispute'
        : `${amountText(duringDisputeAssets, token.asset)} of it even during a dispute`
    return [feedId, `${tokenText(coverAssets, token)}; ${advance}`]
  })
}

function reportText({ asset, operators, quorum, stakes: all, tokens, feeds: repeating, warning }: Report): string {
  const others = otherTokens(tokens, asset)
  const unknown = listUnknown(repeating).length > 0 ? ' and an unknown amount on feeds' : ''
  const more = `${others.length > 0 ? ` and ${insuredText(others)}` : ''}${unknown}`
  const money = (assets: bigint) => amountText(assets, asset)
  const lines = all.map(({ liars, can, winAssets, loseAssets, sponsoredAssets, loseLaterAssets }): Row => {
    const effect = {
      nothing: 'can do nothing',
      delay: 'can hold up evidence; covers wait',
      lie: `can win up to ${money(winAssets)}${more} if nobody disputes in time`,
    }[can]
    const later = loseLaterAssets > 0n ? `, and ${money(loseLaterAssets)} of fees a year` : ''
    const sponsored = sponsoredAssets > 0n ? `; those who paid their bonds lose ${money(sponsoredAssets)}` : ''
    return [`${liars} ${liars === 1 ? 'liar' : 'liars'}`, `${effect}; lose ${money(loseAssets)}${later}${sponsored}`]
  })
  const title = `What false evidence can win and cost: ${operators} operators, ${quorum} must sign`
  const feeds = tokens.flatMap(feedRows)
  const bonds = money(all.find(({ can }) => can === 'lie')?.loseAssets ?? 0n)
  const byFeed = rows(`What one false report could cost all pools and plans, by feed; a quorum loses ${bonds}`, feeds)
  const secured = rows(
    'What rests on the feeds that contracts read, as their owner states it',
    repeating.map(
      ({ name, feedId, securedAssets }): Row => [
        name ?? feedId,
        securedAssets === null ? 'unknown' : money(securedAssets),
      ],
    ),
  )
  return [
    rows(title, lines),
    ...(feeds.length > 0 ? [byFeed] : []),
    ...(repeating.length > 0 ? [secured] : []),
    ...(warning ? [`Warning: ${warning}.`] : []),
  ].join('\n')
}

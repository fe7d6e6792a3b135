/** Says where the bonds go if the signers of an evidence pack are slashed, and where they went. */
import { amountText } from '@nexus/actions/asset'
import { backingText } from '@nexus/cover/onchain/pools/backing-text'
import type { Slashing } from '@nexus/governance/disputes/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { SlashingReport, SlashingShare } from '@nexus/staking/operator-bonds/slashing-report'
import type { Row } from '../shared/output.ts'

const MAX_COVERS = 10

export function slashingRows({ slashing }: { slashing?: Slashing | undefined }): Row[] {
  if (!slashing?.shares || !slashing.claims) return []
  const { asset, lostAssets, shares, claims } = slashing
  const money = (assets: bigint) => amountText(assets, asset)
  const others = claims.covers.length - MAX_COVERS
  const all: (Row | false)[] = [
    ['if slashed', `the signers lose ${money(lostAssets)}; rewards take ${money(lostAssets - shares.restAssets)}`],
    ...claims.covers
      .slice(0, MAX_COVERS)
      .map(
        ({ coverId, backing, maxAssets }): Row =>
          maxAssets > 0n
            ? ['  can claim', `cover ${coverId}: its loss, and at most ${money(maxAssets)}`]
            : ['  cannot claim', `cover ${coverId}; listed ${backingText(backing)}`],
      ),
    others > 0 && ['  more covers', `${others}; all together can claim at most ${money(claims.maxAssets)}`],
    claims.hasEarlierCovers && ['  can claim', 'covers of earlier contracts: their losses, without a listing'],
    [
      '  the commons',
      `${claims.maxAssets > 0n ? 'at least ' : ''}${money(claims.minCommonsAssets)}, unless other false evidence of this committee caused losses`,
    ],
  ]
  return all.filter(row => row !== false)
}

function shareText({ kind, account, isPaid }: SlashingShare, { closesAt }: SlashingReport): string {
  const until = closesAt === null ? 'after the committee has ended' : formatUtcSeconds(closesAt)
  const state = isPaid ? 'paid' : 'still due'
  return {
    accuser: `${state} to the accuser ${account}`,
    disputer: `${state} to the disputer ${account}`,
    victims: `${state} to covers and pools that reported a loss`,
    commons: `${state} to the commons`,
    undivided: `kept for losses that are reported until ${until}; the commons get what is left`,
    rounding: 'left over from rounding',
  }[kind]
}

export function slashedRows({ slashed }: { slashed?: SlashingReport | undefined }): Row[] {
  if (!slashed) return []
  const { version, asset, lostAssets, losses, shares } = slashed
  const money = (assets: bigint) => amountText(assets, asset)
  return [
    ['slashed', `committee ${version} lost ${money(lostAssets)}`],
    ...losses.map(({ operator, assets }): Row => ['  lost', `${money(assets)} of operator ${operator}`]),
    ...shares.map((share): Row => ['  share', `${money(share.assets)} ${shareText(share, slashed)}`]),
  ]
}

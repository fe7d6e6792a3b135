import { type Asset, amountText } from '@nexus/actions/asset'
import { describeDueRoll } from '@nexus/cover/onchain/facilities/invest'
import { explainMissingLayers, type FacilityOutlook, type LayerOutlook } from '@nexus/cover/onchain/facilities/outlook'
import type { FacilityDescription, FacilityHolding, FacilityTerms } from '@nexus/cover/onchain/facilities/read'
import { statedReplayText } from '@nexus/cover/sale/check-price'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { GetFacilityReturnType } from '@nexus/lib/actions/get-facility'
import { listed, type Row, rows } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'

const signed = (wad: bigint) => `${wad > 0n ? '+' : ''}${(Number(wad) / 1e16).toFixed(1)} %`

const layerRow = ({ layer, expectedReturnWad, unsoldReturnWad, worst, years }: LayerOutlook): Row => [
  `${layer} expects`,
  `${signed(expectedReturnWad)} a season; worst of ${years.length} years ${signed(worst.returnWad)} (${worst.year}); without sales ${signed(unsoldReturnWad)}`,
]

const poolLine = ({
  poolId,
  weightBps,
  seller,
  isUnderpriced,
  replay,
  paysDuringDispute,
}: FacilityOutlook['pools'][number]) =>
  [
    `${weightBps / 100} % in ${poolId}, sold by ${seller}`,
    ...(isUnderpriced ? ['PRICED BELOW ITS EXPECTED LOSS'] : []),
    ...(replay?.isLosing ? [`WARNING: ${statedReplayText(replay)}`] : []),
    ...(paysDuringDispute ? ['pays during disputes'] : []),
  ].join('; ')

const MISSING_LAYERS = {
  'no-deposits': 'none: nobody put money in before deposits closed',
  'no-covers': 'none: the pools have no cover in force, and can sell none',
  'no-common-years': 'unknown: the pools do not all state their payouts for the same past years',
}

function returnRows(facility: FacilityTerms & { asset: Asset; outlook: FacilityOutlook }): Row[] {
  const { asset, outlook } = facility
  const { layers, realised } = outlook
  if ((realised ?? layers).length === 0)
    return [['return and risk', MISSING_LAYERS[explainMissingLayers(facility, outlook)]]]
  if (realised)
    return realised.map(({ layer, assets, returnWad }) => [
      `${layer} realised`,
      `${signed(returnWad)} for the season: ${amountText(assets, asset)}`,
    ])
  const basis =
    "the sellers' figures, unchecked. Until sales end: if the pools sell out. Until deposits close: with senior capital at its cap"
  return [...layers.map(layerRow), ['based on', basis]]
}

export function termsRows(
  facility: FacilityTerms & { asset: Asset; closesAt: number; outlook: FacilityOutlook },
): Row[] {
  const { couponBps, maxSeniorPercent } = facility
  const { pools, maturity } = facility.outlook
  const latest = maturity?.latestAt ? `; with disputes or missing data by ${formatUtcSeconds(maturity.latestAt)}` : ''
  return [
    ...listed('pools', pools.map(poolLine)),
    ['cap', amountText(facility.maxAssets, facility.asset)],
    [
      'senior layer',
      maxSeniorPercent === 0
        ? 'none'
        : `up to ${maxSeniorPercent} % of the junior capital, with a coupon of ${couponBps / 100} % for the season, ${facility.outlook.isCouponFromPremium ? 'as far as the premiums of each pool pay its part' : 'which junior capital pays even if nothing is sold'}`,
    ],
    ['curator', facility.curator ?? 'none: nothing rolls'],
    ...returnRows(facility),
    ['deposits close', formatUtcSeconds(facility.closesAt)],
    [
      'last money back',
      maturity
        ? `${formatUtcSeconds(maturity.earliestAt)} to ${formatUtcSeconds(maturity.dueAt)}${latest}`
        : 'no cover holds any',
    ],
  ]
}

const holdingRows = ({ owner, positions, hasStandingOrder }: FacilityHolding, asset: Asset): Row[] => [
  [
    'account',
    `${owner}, ${hasStandingOrder ? 'with a' : 'with no'} standing order${positions.length > 0 ? '' : ', and no capital here'}`,
  ],
  ...positions.map(
    ({ layer, depositedAssets, paidAssets, collectableAssets }): Row => [
      `its ${layer} capital`,
      `${amountText(depositedAssets, asset)} deposited, ${amountText(paidAssets, asset)} paid or rolled, ${amountText(collectableAssets, asset)} to collect`,
    ],
  ),
]

export const facilityLine = ({ facility, state, juniorAssets, seniorAssets, asset }: FacilityDescription): string =>
  `Facility ${facility}  ${state === 'funding' ? 'takes deposits' : 'closed'}  ${amountText(juniorAssets, asset)} junior, ${amountText(seniorAssets, asset)} senior`

export function facilityText(facility: GetFacilityReturnType, more: readonly Row[] = []): string {
  const { asset, next, holding, roomAssets } = facility
  return rows(facilityLine(facility), [
    ...listed('warning', facility.isAssetListed ? [] : [`the manifest does not list its token ${asset.address}`]),
    ...termsRows(facility),
    facility.state === 'funding'
      ? ['room', `${amountText(roomAssets.junior, asset)}, of which senior ${amountText(roomAssets.senior, asset)}`]
      : ['returned so far', amountText(facility.returnedAssets, asset)],
    ...listed(
      'orders roll into',
      next
        ? [`${next.facility}, from ${formatUtcSeconds(next.rollsFrom)} to ${formatUtcSeconds(next.rollsUntil)}`]
        : [],
    ),
    ...(holding ? holdingRows(holding, asset) : []),
    ...listed('note', holding ? describeDueRoll({ facility, holding }).map(commandText) : []),
    ...more,
  ])
}

import { amountText } from '@nexus/actions/asset'
import { type Holding, type PoolView, readyAssets, type SeasonView } from '@nexus/cover/legacy/pool/read'
import { durationText, formatUtcSeconds } from '@nexus/kit/time'
import { listed, type Row } from '../../shared/output.ts'

const at = formatUtcSeconds

export function poolRows(pool: PoolView): Row[] {
  const money = (assets: bigint) => amountText(assets, pool.asset)
  if (pool.kind === 'queue')
    return [
      ['capital', `${money(pool.totalAssets)}, of which policies can take ${money(pool.lockedAssets)}`],
      ['available', `${money(pool.capacityAssets)} for new policies`],
      ['leaving', `takes ${durationText(pool.noticeSeconds)}, or longer while policies need the capital`],
    ]
  const { season, startsAt, endsAt, paysOutAt, layers } = pool
  const phase = {
    open: `season ${season} starts on ${at(startsAt)}: until then, depositors can leave at once`,
    running: `season ${season} runs until ${at(endsAt)}: who asks to leave is paid after it`,
    waiting: `season ${season} ended on ${at(endsAt)} and waits for its payout`,
  }[pool.phase]
  return [
    ['now', phase],
    ['payout', payoutText(pool)],
    ['senior', `${money(layers.senior.assets)}; bears losses last`],
    ['junior', `${money(layers.junior.assets)}; bears losses first and earns more premium`],
    ['available', `${money(pool.capacityAssets)} for new covers`],
    ...(pool.hasEnough ? [] : ([['too little', tooLittle(pool)]] as const)),
    ...(paysOutAt <= pool.now ? ([['next', 'anyone can pay the season out: nexus pool pay-out']] as const) : []),
  ]
}

const payoutText = ({ paysOutAt, now }: SeasonView): string =>
  paysOutAt <= now ? 'possible now' : `from ${at(paysOutAt)}, or later if the system is paused`

const tooLittle = ({ phase, season, layers, minCapitalAssets, minJuniorBps, asset }: SeasonView): string => {
  const needs = `at least ${amountText(minCapitalAssets, asset)}, ${minJuniorBps / 100} % of it junior`
  if (phase !== 'open') return `season ${season} backs no covers, because it did not start with ${needs}`
  const capital = layers.senior.assets + layers.junior.assets
  // rounded down: 9.99 % are not 10 %
  const junior = capital === 0n ? 0 : Number((layers.junior.assets * 10_000n) / capital) / 100
  return `season ${season} backs covers only if it starts with ${needs}; now it has ${amountText(capital, asset)}, ${junior} % of it junior`
}

export function holdingRows(pool: PoolView, holdings: readonly Holding[]): Row[] {
  const money = (assets: bigint) => amountText(assets, pool.asset)
  const all = holdings.flatMap((holding): Row[] => {
    const { layer, assets, leaving } = holding
    const ready = readyAssets(holding)
    return [
      ...(assets > 0n ? ([[layer ?? 'in the pool', money(assets)]] as const) : []),
      ...listed(
        'leaving',
        leaving.map(one => `${money(one.assets)}${layer ? `, ${layer}` : ''}, to withdraw from ${at(one.from)}`),
      ),
      ...(ready > 0n ? ([['ready', `${money(ready)}${layer ? `, ${layer}` : ''}: nexus pool collect`]] as const) : []),
    ]
  })
  return all.length === 0 ? [['has', 'nothing in this pool']] : all
}

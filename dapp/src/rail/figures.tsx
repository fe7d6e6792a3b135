import type { BudgetView } from '@nexus/governance/rail/budget'
import { Account } from '../ui/account.tsx'
import { exactDuration } from '../words/exact-duration.ts'
import * as formats from '../words/formats.ts'
import { useModelNames } from './models.ts'
import type { RailState } from './read.ts'
import { useRailWords } from './words.ts'
import './rail.css'

/** The treasury, the budget, and the fee with the enabled packs, as three cards. */
export function Figures({ rail, treasury }: Pick<RailState, 'rail' | 'treasury'>) {
  const { say, locale } = useRailWords()
  const nameOf = useModelNames()
  const { budget, page, isEarlierRelease } = rail
  const feeBps = page.fees.find(({ kind }) => kind === 'premium')?.bps ?? 0
  const isListed = treasury.some(({ asset }) => asset.address === budget?.asset.address)
  const held = budget && !isListed ? [...treasury, { assets: budget.heldAssets, asset: budget.asset }] : treasury
  return (
    <div className="doors">
      <section>
        <Figure name={say('rail.treasury')} values={held.map(one => formats.amount(locale, one.assets, one.asset))} />
        <details>
          <summary>{say('rail.account')}</summary>
          <Account address={rail.treasury} />
        </details>
      </section>
      <section>
        {budget ? (
          <Budget {...budget} />
        ) : (
          <>
            <Figure name={say('rail.budget')} values={[]} />
            <p>{say('rail.no-budget')}</p>
          </>
        )}
      </section>
      <section>
        <Figure name={say('rail.fee')} values={[formats.percent(locale, BigInt(feeBps) * 10n ** 14n)]} />
        <p className="source">{say(isEarlierRelease ? 'rail.fee-unpaid' : 'rail.fee-paid')}</p>
        <h3>{say('rail.packs')}</h3>
        {page.packs.length === 0 && <p className="source">{say('rail.no-packs')}</p>}
        {page.packs.map(({ componentId, inForce }) => (
          <p key={componentId} className="source">
            {nameOf(componentId)} {!inForce && <strong>{say('rail.not-in-force')}</strong>}
          </p>
        ))}
      </section>
    </div>
  )
}

/** An amount may break before its token, and nowhere else. */
const Figure = ({ name, values }: { name: string; values: readonly string[] }) => (
  <h2 className="figure">
    {name}{' '}
    {values.map(value => (
      <strong key={value}>{value.replace(/\u00a0(?=\D)/, ' ')}</strong>
    ))}
  </h2>
)

function Budget({ asset, assets, leftAssets, periodSeconds, renewsAt }: BudgetView) {
  const { say, locale } = useRailWords()
  const amount = formats.amount(locale, assets, asset)
  return (
    <>
      <Figure name={say('rail.budget')} values={[formats.amount(locale, leftAssets, asset)]} />
      <progress aria-hidden="true" max={1_000} value={assets === 0n ? 0 : Number((leftAssets * 1_000n) / assets)} />
      <p className="source">
        {renewsAt === null
          ? say('rail.budget-once', { amount })
          : say('rail.budget-renews', {
              amount,
              period: exactDuration(locale, periodSeconds),
              day: formats.day(locale, renewsAt),
            })}
      </p>
    </>
  )
}

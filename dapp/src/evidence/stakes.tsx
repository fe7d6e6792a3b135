import type { Asset } from '@nexus/actions/asset'
import type { Stakes as StakesView } from '@nexus/governance/disputes/report'
import { OfferName } from '../payout/offer-name.tsx'
import { Card } from '../ui/layout.tsx'
import '../ui/parts.css'
import { Rows } from '../ui/row.tsx'
import { Stats } from '../ui/stats.tsx'
import * as formats from '../words/formats.ts'
import { ClaimRows } from './claim-rows.tsx'
import type { Report } from './report.ts'
import { useEvidenceWords } from './words.ts'

const MAX_LISTED = 5

/** The money that hangs on a contested measurement. */
export function Stakes({ report, stakes }: { report: Report; stakes: StakesView }) {
  const { say, locale } = useEvidenceWords()
  const { covers, signerBond, disputerAssets } = stakes
  const { view, pack, slashed, slashing } = report
  const money = (assets: bigint, asset: Asset) => formats.about(locale, assets, asset)
  const sums = [...Map.groupBy(covers, ({ asset }) => asset).values()].flatMap(same =>
    same[0]
      ? money(
          same.reduce((sum, { soldAssets }) => sum + soldAssets, 0n),
          same[0].unit,
        )
      : [],
  )
  const largest = covers.toSorted((a, b) => Number(b.soldAssets - a.soldAssets)).slice(0, MAX_LISTED)
  const isLost = slashed.length > 0
  const count = isLost ? slashed.length : pack.signers.length
  const isHeard = view.hearing?.state === 'drawing' || view.hearing?.state === 'sitting'
  const isOver = view.state !== 'disputed' && !isHeard && !slashing && !report.canBeAccused
  const outcome = view.bondOutcome?.kind ?? 'open'
  // The contract forgets the disputer once it has paid the bond out.
  const bondState = outcome === 'returned' && view.disputer === null ? 'sent' : outcome
  return (
    <Card title={say(isOver ? 'stakes.past-title' : 'stakes.title')}>
      <Stats
        items={[
          (!isOver || covers.length > 0) && {
            label: say('stakes.insured'),
            value: sums.join(' + ') || formats.number(locale, '0'),
            hint: say('stakes.covers', { count: covers.length }),
          },
          signerBond && {
            label: say(isLost ? 'stakes.lost' : 'stakes.bonds'),
            value: money(signerBond.assets * BigInt(count), signerBond.asset),
            hint: `${formats.number(locale, `${count}`)} × ${money(signerBond.assets, signerBond.asset)}`,
            tone: isLost ? 'bad' : undefined,
          },
          disputerAssets > 0n &&
            view.cost && {
              label: say('stakes.disputer'),
              value: money(disputerAssets, view.cost.asset),
              hint: say(`stakes.bond-${bondState}`),
            },
        ]}
      />
      {largest.length > 0 && (
        <ul className="rows">
          {largest.map(({ coverId, soldAssets, unit }) => (
            <li key={coverId} className="row">
              <div className="row-text">
                <OfferName coverId={coverId} />
              </div>
              <strong>{money(soldAssets, unit)}</strong>
            </li>
          ))}
        </ul>
      )}
      {slashing?.shares && slashing.claims && (
        <>
          <h3 className="if-slashed">{say('stakes.if-slashed')}</h3>
          {slashing.lostAssets > slashing.shares.restAssets && (
            <p className="source">
              {say('stakes.rest', {
                rewards: formats.amount(locale, slashing.lostAssets - slashing.shares.restAssets, slashing.asset),
                rest: formats.amount(locale, slashing.shares.restAssets, slashing.asset),
              })}
            </p>
          )}
          <Rows>
            <ClaimRows claims={slashing.claims} asset={slashing.asset} />
          </Rows>
        </>
      )}
    </Card>
  )
}

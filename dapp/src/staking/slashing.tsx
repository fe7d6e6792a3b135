/** Who lost and who got how much of a committee's slashed bonds. */

import { divideBonds } from '@nexus/staking/operator-bonds/slashing-actions'
import type { SlashingReport } from '@nexus/staking/operator-bonds/slashing-report'
import { isDivisionDue } from '@nexus/staking/operator-bonds/slashings'
import { Gavel, HandCoins, Lock } from 'lucide'
import { ActionButton } from '../actions/action-form.tsx'
import { Change, Row, Rows } from '../ui/row.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { useStakingWords } from './words.ts'

interface SlashingProps {
  slashing: SlashingReport
  /** The time of the newest block. */
  now: number
  changed(): void
}

export function Slashing({ slashing, now, changed }: SlashingProps) {
  const { say, locale } = useStakingWords()
  const { version, asset, lostAssets, losses, shares, closesAt, dividesAt, hasSuccessor } = slashing
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  function describeWait(): string {
    if (closesAt === null || dividesAt === null) return say('slashing.serving')
    if (now < closesAt)
      return say(hasSuccessor ? 'slashing.until' : 'slashing.open', { time: formats.moment(locale, closesAt) })
    return say('slashing.closed', { time: formats.moment(locale, dividesAt) })
  }
  const title = say('slashing.lost', { version, amount: amount(lostAssets) })
  return (
    <section className="slashing">
      <h3 key={title}>{title}</h3>
      <Rows>
        {losses.map(({ operator, payer, assets }) => (
          <Row
            key={operator}
            icon={Gavel}
            tone="bad"
            title={<Who address={operator} />}
            detail={
              payer !== operator && (
                <>
                  {say('bond.paid-by')} <Who address={payer} />
                </>
              )
            }
          >
            <Change isGain={false}>{amount(assets)}</Change>
          </Row>
        ))}
        {shares.map(({ kind, account, assets, isPaid }, n) => (
          <Row
            // biome-ignore lint/suspicious/noArrayIndexKey: one account can have several rewards
            key={`${n} ${kind} ${isPaid} ${closesAt}`}
            icon={isPaid ? HandCoins : Lock}
            tone={isPaid ? 'good' : 'warm'}
            title={say(`share.${kind}`)}
            detail={
              <>
                {account && (
                  <>
                    <Who address={account} /> ·{' '}
                  </>
                )}
                {kind === 'undivided' && <span key={describeWait()}>{describeWait()}</span>}
                {kind !== 'undivided' &&
                  kind !== 'rounding' &&
                  say(isPaid ? 'share.paid' : kind === 'disputer' ? 'share.lapses' : 'share.due')}
              </>
            }
          >
            {isPaid ? <Change isGain>{amount(assets)}</Change> : <bdi key={`${assets}`}>{amount(assets)}</bdi>}
          </Row>
        ))}
      </Rows>
      <ActionButton
        action={divideBonds}
        given={{ committee: `${version}` }}
        isOffered={isDivisionDue(slashing, now)}
        changed={changed}
      />
    </section>
  )
}

import { fund } from '@nexus/governance/rail/declared/treasury'
import { readMovements } from '@nexus/governance/rail/movements'
import type { RailView } from '@nexus/governance/rail/read'
import { useState } from 'react'
import { ActionButton } from '../actions/action-form.tsx'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { AccountValue } from '../wallet/facts.tsx'
import * as formats from '../words/formats.ts'
import { useMemberWords } from './members/words.ts'
import './members/members.css'

const PAGE_SIZE = 10

/** What came into the treasury and what left it, newest first. */
export function Treasury({ rail, changed }: { rail: RailView; changed(): void }) {
  const { say, locale } = useMemberWords()
  const [limit, setLimit] = useState(PAGE_SIZE)
  const { data, pending, again } = useLive(`movements of ${rail.treasury} ${limit}`, suite => {
    const tokens = [...Object.values(suite.manifest.assets), ...(rail.budget ? [rail.budget.asset.address] : [])]
    return readMovements(suite, rail, [...new Set(tokens)], limit)
  })
  function funded(): void {
    again()
    changed()
  }
  return (
    <Card
      title={say('treasury.title')}
      side={<ActionButton action={fund} given={{ rail: `${rail.id}` }} changed={funded} />}
    >
      {!data && pending}
      {data?.total === 0 && <p>{say('treasury.none')}</p>}
      <ul className="rows people" aria-label={say('treasury.title')}>
        {data?.movements.map(({ tx, logIndex, at, account, assets, asset, proposalId }) => (
          <li key={`${tx} ${logIndex}`}>
            <div>
              {say(assets > 0n ? 'treasury.from' : 'treasury.to')} <AccountValue address={account} />
              <small>
                {formats.moment(locale, at)}{' '}
                {proposalId !== null && <a href={`#/proposal/${rail.id}/${proposalId}`}>{say('treasury.proposal')}</a>}
              </small>
            </div>
            <strong className="movement">
              {assets > 0n ? '+' : '−'}
              {formats.amount(locale, assets > 0n ? assets : -assets, asset)}
            </strong>
          </li>
        ))}
      </ul>
      {data && data.movements.length < data.total && (
        <button type="button" onClick={() => setLimit(limit * 5)}>
          {say('treasury.older')}
        </button>
      )}
    </Card>
  )
}

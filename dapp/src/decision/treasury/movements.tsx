import type { TokenMovement } from '@nexus/governance/treasury/statement'
import { type ReactNode, useState } from 'react'
import { useMemberWords } from '../../rail/members/words.ts'
import { Card, Empty } from '../../ui/layout.tsx'
import { messageOf } from '../../ui/message.ts'
import { Change } from '../../ui/row.tsx'
import { saveFile } from '../../ui/save-file.ts'
import { AccountValue } from '../../wallet/facts.tsx'
import * as formats from '../../words/formats.ts'
import { useTreasuryWords } from './words.ts'
import '../../rail/members/members.css'

interface MovementsProps<Movement> {
  page: { movements: readonly Movement[]; total: number; fromBlock: bigint; toBlock: bigint } | undefined
  pending: ReactNode
  /** Of the tokens that were read. */
  symbols: readonly string[]
  /** The link to the vote that made a payment. */
  voteOf(movement: Movement): ReactNode
  showOlder(): void
  /** Reads all movements, also those that are not shown. */
  readCsv(): Promise<string>
}

/** What came into a treasury and what left it, newest first. The Safe and rails share it. */
export function Movements<Movement extends TokenMovement>(props: MovementsProps<Movement>) {
  const { page, pending, symbols, voteOf, showOlder, readCsv } = props
  const { say, locale } = useMemberWords()
  const words = useTreasuryWords()
  const [problem, setProblem] = useState('')
  async function save(): Promise<void> {
    setProblem('')
    saveFile('movements.csv', await readCsv())
  }
  if (!page) return <Card title={say('treasury.title')}>{pending}</Card>
  const { movements, total, fromBlock, toBlock } = page
  return (
    <Card title={say('treasury.title')}>
      <p className="source">
        {words.say('covers', { tokens: symbols.join(', '), from: `${fromBlock}`, to: `${toBlock}` })}
      </p>
      {total === 0 ? (
        <Empty>{words.say('none')}</Empty>
      ) : (
        <p className="actions">
          <button type="button" onClick={() => save().catch(error => setProblem(messageOf(error)))}>
            {words.say('csv')}
          </button>
        </p>
      )}
      {problem && <p role="alert">{problem}</p>}
      <ul className="rows people" aria-label={say('treasury.title')}>
        {movements.map(movement => {
          const { tx, logIndex, at, account, assets, asset } = movement
          return (
            <li key={`${tx} ${logIndex}`}>
              <div>
                {say(assets > 0n ? 'treasury.from' : 'treasury.to')} <AccountValue address={account} />
                <small>
                  {formats.moment(locale, at)} {voteOf(movement)}
                </small>
              </div>
              <Change isGain={assets > 0n}>{formats.amount(locale, assets > 0n ? assets : -assets, asset)}</Change>
            </li>
          )
        })}
      </ul>
      {movements.length < total && (
        <button type="button" onClick={showOlder}>
          {say('treasury.older')}
        </button>
      )}
    </Card>
  )
}

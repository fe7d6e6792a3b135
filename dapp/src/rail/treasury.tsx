import { railMovementsCsv, readMovements } from '@nexus/governance/rail/movements'
import type { RailView } from '@nexus/governance/rail/read'
import { listTokens, readBalances } from '@nexus/governance/treasury/statement'
import { connect } from '@nexus/lib/connect'
import { useState } from 'react'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { Movements } from '../decision/treasury/movements.tsx'
import { useTreasuryWords } from '../decision/treasury/words.ts'
import { useLive } from '../ui/live.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { useMemberWords } from './members/words.ts'

const PAGE_SIZE = 10

const tokensOf = (suite: Suite, { budget }: RailView) => listTokens(suite, budget ? [budget.asset.address] : [])

export const useMovements = (rail: RailView, limit = PAGE_SIZE) =>
  useLive(`movements of ${rail.treasury} ${limit}`, suite => readMovements(suite, rail, tokensOf(suite, rail), limit))

/** What came into the treasury and what left it. Nothing before the first payment. */
export function Treasury({ rail }: { rail: RailView }) {
  const { say } = useMemberWords()
  const suite = useSuite()
  const [limit, setLimit] = useState(PAGE_SIZE)
  const { data, pending } = useMovements(rail, limit)
  if (data?.total === 0) return null
  async function readCsv(): Promise<string> {
    const all = await readMovements(suite, rail, tokensOf(suite, rail), Number.POSITIVE_INFINITY)
    return railMovementsCsv(all.movements)
  }
  return (
    <Movements
      page={data}
      pending={pending}
      symbols={[
        ...new Set([...Object.keys(suite.manifest.assets), ...(rail.budget ? [rail.budget.asset.symbol] : [])]),
      ]}
      voteOf={({ proposalId }) =>
        proposalId !== null && <a href={`#/proposal/${rail.id}/${proposalId}`}>{say('treasury.proposal')}</a>
      }
      showOlder={() => setLimit(limit * 5)}
      readCsv={readCsv}
    />
  )
}

/** The timelock's address, and what it holds. It is unfolded if money lies there. */
export function Timelock({ rail }: { rail: RailView }) {
  const { say, locale } = useTreasuryWords()
  const { data, pending } = useLive(`balances of ${rail.timelock}`, async suite =>
    readBalances(await connect(suite.base, suite.manifest), rail.timelock, tokensOf(suite, rail)),
  )
  const held = (data ?? []).flatMap(({ assets, asset }) => (assets > 0n ? formats.amount(locale, assets, asset) : []))
  const tokens = data?.map(({ asset }) => asset.symbol).join(', ') ?? ''
  return (
    <details open={held.length > 0}>
      <summary>{say('timelock')}</summary>
      <Who isFull address={rail.timelock} />
      {data ? (
        <p>
          {held.length > 0 ? say('timelock-holds', { amounts: held.join(', ') }) : say('timelock-empty', { tokens })}
        </p>
      ) : (
        pending
      )}
    </details>
  )
}

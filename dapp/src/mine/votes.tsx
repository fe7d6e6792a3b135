import { awaitsMember, awaitsSeat, seatsOf } from '@nexus/governance/awaited-votes'
import { readSeats } from '@nexus/governance/seats'
import { printable } from '@nexus/kit/printable'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { readOpenDecisions, readRailProposals } from '../decision/dashboard-read.ts'
import { titleOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Card } from '../ui/layout.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { useMineWords } from './words.ts'

async function readDecisions(suite: Suite, account: Address) {
  const seats = suite.manifest.governance ? seatsOf(await readSeats(suite), account) : []
  if (seats.length === 0) return []
  const { rows, unreadable } = await readOpenDecisions(suite)
  return [
    ...rows.filter(row => seats.some(seat => awaitsSeat(row, seat))),
    ...unreadable.map(({ id }) => ({ id, calls: null })),
  ]
}

async function readProposals(suite: Suite, account: Address) {
  const open = await readRailProposals(suite)
  const isAwaited = await Promise.all(
    open.map(({ rail, proposalId }) => awaitsMember(suite, rail.governor, proposalId, account)),
  )
  return open.filter((_, n) => isAwaited[n])
}

/** Decisions of the NVM and proposals of rails on which the account can vote, and has not. */
export function Votes({ account }: { account: Address }) {
  const { say } = useMineWords()
  const words = useRailWords()
  const { data, pending } = useLive(`votes of ${account}`, suite =>
    Promise.all([readDecisions(suite, account), readProposals(suite, account)]),
  )
  if (!data) return pending
  const [decisions, proposals] = data
  const links = [
    ...decisions.map(({ id, calls }) => ({ href: `#/decision/${id}`, calls })),
    ...proposals.map(({ rail, proposalId, calls }) => ({
      href: `#/proposal/${rail.id}/${proposalId}`,
      calls,
      side: <bdi>{printable(rail.name)}</bdi>,
    })),
  ].map(({ calls, ...link }) => ({ ...link, main: calls ? titleOf(words, calls) : words.say('decision.unreadable') }))
  return (
    links.length > 0 && (
      <Card title={say('own.votes')}>
        <Links links={links} />
      </Card>
    )
  )
}

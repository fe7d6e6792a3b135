import { listDecisions } from '@nexus/governance/decisions'
import { isOpenDecision } from '@nexus/governance/nvm/effects'
import { readOpenProposals } from '@nexus/governance/rail/open-proposals'
import { readContent } from '@nexus/governance/rail/read'
import { readEach } from '@nexus/governance/read-each'
import { readSeats } from '@nexus/governance/seats'
import type { Suite } from '../chain/open.ts'

/** The seats and all decisions, newest first. One that cannot be read hides no other. */
export async function readDashboard(suite: Suite) {
  const [listed, seats] = suite.manifest.governance
    ? await Promise.all([listDecisions(suite), readSeats(suite)])
    : [[], []]
  const { read: decisions, unread } = await readEach(listed.toReversed(), one => one.read())
  return {
    seats,
    decisions,
    open: decisions.filter(({ state }) => isOpenDecision(state)),
    past: decisions.filter(({ state }) => !isOpenDecision(state)),
    unreadable: unread.map(({ id }) => id),
  }
}

export type Dashboard = Awaited<ReturnType<typeof readDashboard>>

/** The open proposals of all rails. `calls` is null if they cannot be read. */
export async function readRailProposals(suite: Suite) {
  return Promise.all(
    (await readOpenProposals(suite)).map(async ({ rail, created }) => ({
      rail,
      proposalId: created.proposalId,
      calls: await readContent(suite, rail, created).then(
        ({ calls }) => calls,
        () => null,
      ),
    })),
  )
}

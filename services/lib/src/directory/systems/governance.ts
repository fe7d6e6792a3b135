/** The directory's lists of seats, rails and their proposals. */
import { readProposalDescription } from '@nexus/governance/rail/describe'
import { createdProposals, listRails as listOpenedRails } from '@nexus/governance/rail/list'
import { resolveRail } from '@nexus/governance/rail/read'
import { summarizeRails } from '@nexus/governance/rail/summaries'
import { MAX_SEATS, readSeat, type SeatView } from '@nexus/governance/seats'
import { toHex } from 'viem'
import type { Network } from '../../connect.ts'
import { withRailName } from '../../rail-name.ts'
import { withMulticall } from './page-network.ts'
import { createSearch, filterByRow, type Item, pageItems, pageRows } from './rows.ts'
import type { ListQuery, ProposalQuery } from './types.ts'

/** Only its own record says whether a seat is held, so each page reads all seven. */
export async function listSeats(network: Network, query: ListQuery) {
  const isFound = createSearch(query)
  const seatIds = Array.from({ length: MAX_SEATS }, (_, seatId) => seatId).reverse()
  const held = await filterByRow(
    seatIds.map(seatId => ({ id: `${seatId}`, read: () => readSeat(network, seatId) })),
    seat => seat !== null && isFound({ ids: [seat.owner], words: [seat.seatId] }),
  )
  return pageItems(held as Item<SeatView, string>[], query) // the vacant ones are left out
}

export async function listRails(network: Network, query: ListQuery) {
  const rails = (await listOpenedRails(network)).reverse()
  const page = await pageRows(rails, query, ({ id, name, governor, timelock, treasury }) => ({
    ids: [governor, timelock, treasury],
    words: [name, id],
  }))
  // The events of the page's rails come in the same requests, so none of them can fail alone.
  return { ...page, rows: (await summarizeRails(network, page.rows)).map(withRailName) }
}

export async function listProposals(network: Network, query: ProposalQuery) {
  const isFound = createSearch(query)
  const rail = await resolveRail(network, query.rail)
  // A proposal that spends is compared with the other open ones.
  const batched = withMulticall(network)
  const items = (await createdProposals(network, rail)).reverse().flatMap(created => {
    const { proposalId, proposer, description } = created
    if (!isFound({ ids: [toHex(proposalId, { size: 32 }), proposer], words: [description, proposalId] })) return []
    return { id: `${proposalId}`, read: () => readProposalDescription(batched, rail, created) }
  })
  return pageItems(items, query)
}

/** Exports a round's donations in the columns of Gitcoin's export of votes. */
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import { encodePacked, keccak256 } from 'viem'
import { giftOfWord } from '../chain/gift.ts'
import { listCounted, unitsOf } from '../chain/ledger.ts'
import { roundsOn } from '../chain/network.ts'
import type { RoundOnChain } from '../chain/round.ts'
import { tokensOf } from '../chain/terms.ts'

const COLUMNS =
  'id,transaction,blockNumber,projectId,applicationId,roundId,voter,grantAddress,token,amount,amountUSD,amountRoundToken'

/** A table with a further column, in which a reviewer may have marked donors, is none. */
export const isVotesTable = (text: string): boolean => text.split(/\r?\n/, 1)[0] === COLUMNS

/**
 * One row for each donor, project and token that counts in the match. Gitcoin's rows add up, whereas `Contributed` states a new total.
 * So a row has the net amount, and the transaction that last set it. A round knows no dollar price, so `amountUSD` is empty.
 */
export async function readVotesTable(network: Readable, round: RoundOnChain): Promise<string[][]> {
  const { address, terms, projects } = round
  const events = await withChainErrors(() =>
    readEvents(network.client, {
      address,
      abi: quadraticRoundAbi,
      eventName: 'Contributed',
      fromBlock: roundsOn(network).fromBlock,
      toBlock: round.atBlock,
      strict: true,
    }),
  )
  const latest = new Map<string, (typeof events)[number]>()
  for (const event of events)
    for (const { projectId, token } of event.args.gifts.map(giftOfWord))
      latest.set(`${projectId} ${event.args.contributor} ${token}`, event)
  const tokens = tokensOf(terms)
  const rows = listCounted(round).flatMap(({ projectId, contributor, byToken }) =>
    [...byToken].map(([token, assets]) => {
      const event = latest.get(`${projectId} ${contributor} ${token}`)
      if (!event) throw new Error(`no event has the donation of ${contributor} to project ${projectId}`)
      return [
        keccak256(encodePacked(['address', 'uint32', 'address', 'uint8'], [address, projectId, contributor, token])),
        event.transactionHash,
        `${event.blockNumber}`,
        `${projectId}`,
        `${projectId}`,
        address,
        contributor,
        `${projects[projectId]?.recipient}`,
        `${tokens[token]}`,
        `${assets}`,
        '',
        `${unitsOf(token, assets, terms.others)}`,
      ]
    }),
  )
  return [COLUMNS.split(','), ...rows]
}

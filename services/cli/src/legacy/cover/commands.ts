/** The subcommands of `nexus cover` for CoverBook. */
import { coversOf, viewCover } from '@nexus/cover/legacy/cover/read'
import { isCoverId, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { isNexusError } from '@nexus/lib/errors'
import { action } from '../../shared/define.ts'
import { optional, required } from '../../shared/fields.ts'
import { lookOptions } from '../../shared/look.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { query } from '../../shared/query.ts'
import { parsePolicyId, suiteAbi } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { planCancel, planSettle } from './actions.ts'
import { coverDocument, coverText } from './text.ts'

/** The address of a pool and the number of the cover in it. */
const EXAMPLE = '--policy 0x5fbdb2315678afecb367f032d93f642f64180aa3000000000000000000000007'

const policy = required(
  'id',
  'ID of the cover, as `nexus policy list` shows it: a decimal number, or hex starting with 0x',
  parsePolicyId,
)
const settings = { abi: suiteAbi, requires: coversOf, legacy: true } as const

export const coverBookCommands = {
  report: action({
    description: 'List all covers and policies with their limits, premiums and payouts, by pool, window and place',
    example: '--out covers.csv',
    legacy: true,
    options: {
      out: optional('file', 'Also write a row for each cover into a table for spreadsheets (CSV)'),
      ...lookOptions,
    },
    moreHelp:
      'This lists only what earlier contracts sold. For pools with fixed offers, use: nexus report\nFor bordereaux of policies sold for mobile money, use: nexus pay close --out FOLDER',
    run: async input => (await import('./report.ts')).report(input),
  }),
  settle: transaction({
    description:
      'Pay the holder all that is certain and not paid yet, and close the cover if nothing more can come. If nothing is due, say why and until when. Anyone can do this.',
    example: EXAMPLE,
    options: { policy },
    ...settings,
    sender: 'anyone',
    plan: async ({ policy }, deps) => planSettle(deps, await viewCover(deps.network, policy)),
  }),
  cancel: transaction({
    description:
      'Give a cover back before its first window begins, for part of the premium. Shows the refund first. Only the holder can do this.',
    example: EXAMPLE,
    options: { policy },
    ...settings,
    plan: async ({ policy }, deps) => planCancel(deps, await viewCover(deps.network, policy)),
  }),
  show: query({
    description:
      'Show the status of a cover, the evidence for each part, what was paid, what can still be paid, and the refund if it is cancelled now',
    example: EXAMPLE,
    legacy: true,
    options: { policy },
    read: ({ policy }, network) => showAnyCover(network, policy),
    json: ({ document }) => document,
    text: ({ text }) => text,
  }),
}

/** Users also try this command with the cover of a pool. */
async function showAnyCover(network: CommandNetwork, id: bigint): Promise<{ document: object; text: string }> {
  try {
    const cover = await viewCover(network, id)
    return { document: coverDocument(cover), text: coverText(cover) }
  } catch (error) {
    if (!isNexusError(error, 'no-such-cover', 'no-covers') || !isCoverId(id)) throw error
    const { showCover } = await import('../../pool/show.ts')
    return showCover(network, tokenIdText(id)).catch(other => {
      throw isNexusError(other, 'no-such-pool', 'no-cover-pools') ? error : other
    })
  }
}

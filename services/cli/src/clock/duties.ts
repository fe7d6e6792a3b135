/** The duties of the people in a practice world. */

import type { Duty } from '@nexus/actions/duty'
import { readSeats } from '@nexus/governance/seats'
import { tryAgainError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { joinBallots } from '@nexus/lib/duties/ballots'
import { describeDuty } from '@nexus/lib/duties/describe'
import { listDutiesIn } from '@nexus/lib/duties/list'
import { takeSnapshot } from '@nexus/lib/duties/snapshot/snapshot'
import { detailLines, titleOf } from '@nexus/lib/duties/text'
import { wallets } from '@nexus/practice/world/wallets'
import { type Address, getAddress, isAddressEqual } from 'viem'
import { dutyCommands } from '../duties/command-line.ts'
import type { CommandNetwork } from '../shared/network.ts'

export type OwnedDuty = Duty & { account: Address; who: string }

export const nameAccount = (account: Address): string =>
  wallets.find(({ address }) => isAddressEqual(address, account))?.name ?? account

/** Reads those of the world's wallets, the seats, the officers and `others`. @throws NexusError `read-failed` */
export async function readDuties(network: CommandNetwork, others: readonly Address[]): Promise<OwnedDuty[]> {
  const snapshot = await takeSnapshot(network)
  const { governance, officers } = network.manifest
  const accounts = [
    ...wallets.map(({ address }) => address),
    ...(governance ? await readSeats(snapshot) : []).map(({ owner }) => owner),
    ...(officers ? [officers.initiator, officers.approver] : []),
    ...others,
  ].map(account => getAddress(account))
  const lists = await Promise.all(
    [...new Set(accounts)].map(async account => {
      const who = nameAccount(account)
      const { duties, unread } = joinBallots(await listDutiesIn(snapshot, account))
      if (!unread[0]) return duties.map(duty => ({ ...duty, account, who }))
      const cause = `${unread[0].item} cannot be read (${unread[0].code}), and may hide a duty of ${who}`
      throw tryAgainError('read-failed', `${cause}: try again, or add --ignore-duties`)
    }),
  )
  return lists.flat()
}

/** People with the same task share a paragraph. */
export const formatDuties = (duties: readonly OwnedDuty[], now: number, site?: string): string[] =>
  [...Map.groupBy(duties, duty => `${duty.id} ${describeDuty(duty).task}`).values()].flatMap(same => {
    if (!same[0]) return []
    const duty = describeDuty(same[0])
    const title = printable(`${same.map(({ who }) => who).join(', ')}: ${titleOf(duty)}`)
    return [title, ...detailLines(duty, now, dutyCommands, site).map(line => `  ${line}`)]
  })

import { governanceOf } from '@nexus/governance/contracts'
import { requireSeat } from '@nexus/governance/seats'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { joinBallots } from '@nexus/lib/duties/ballots'
import { type DutyListDescription, describeDuties } from '@nexus/lib/duties/describe'
import { listDuties } from '@nexus/lib/duties/list'
import { detailLines, titleOf } from '@nexus/lib/duties/text'
import type { Command } from 'commander'
import type { Address } from 'viem'
import { build } from '../shared/define.ts'
import { trustOf } from '../shared/event-indexes.ts'
import { optional } from '../shared/fields.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { query } from '../shared/query.ts'
import { namesKey, type SignerOptions, signerOf, signerOptions } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { commandOf, dutyCommands } from './command-line.ts'

async function findAccount(network: CommandNetwork, input: SignerOptions & { account?: string }): Promise<Address> {
  const { account } = input
  if (account === undefined) {
    if (namesKey(input)) return (await signerOf(input)).address
    throw inputError('no-account', 'no account given: name an address, the number of a seat, or your key')
  }
  if (!/^\d{1,2}$/.test(account)) return parseAddress(account)
  governanceOf(network.manifest)
  return (await requireSeat(network, Number(account))).owner
}

function listText({ account, duties, unread, now }: DutyListDescription & { account: Address }, site?: string): string {
  if (duties.length + unread.length === 0) return `Nothing waits for ${account}.`
  const blocks = duties.map(duty =>
    [
      printable(`${titleOf(duty)} (${duty.role})`),
      ...detailLines(duty, now, dutyCommands, site).map(line => `  ${line}`),
    ].join('\n'),
  )
  const warnings = unread.map(({ item, code }) => printable(`Not read, and may hide a duty: ${item} (${code})`))
  return [...blocks, ...warnings].join('\n\n')
}

const duties = query({
  description:
    'List what waits for an account in any role: until when, what happens if it stays silent, and where to act. Exit status 75 if a part could not be read: the list is then not complete.',
  example: '0x70997970c51812dc3a010c7d01b50e0d17dc79c8',
  args: { account: optional('account', 'An address, or the number of a seat (default: the account of your key)') },
  options: { site: optional('url', 'URL of the web app, for whole links'), ...signerOptions },
  async read(input, network) {
    const account = await findAccount(network, input)
    return { account, list: await listDuties(network, account), trust: trustOf(network.client) }
  },
  json({ account, list, trust }) {
    const { duties, ...rest } = describeDuties(list)
    return { account, duties: duties.map(duty => ({ ...duty, command: commandOf(duty) })), ...rest, ...trust }
  },
  text: ({ account, list }, { site }) => listText({ account, ...describeDuties(joinBallots(list)) }, site),
  verify({ list }) {
    const { unread } = describeDuties(list)
    if (unread.length > 0)
      throw tryAgainError('read-failed', `${unread.length} of the items cannot be read: try again`, { unread })
  },
})

export const command = (): Command => build('duties', duties)

/** What waits for an account. Each domain finds its own duties, and the SDK joins them into one list. */

import type { Message } from '@nexus/kit/message'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import type { Address, Hex } from 'viem'
import type { DeclaredAction } from './action.ts'

export type DutyRole =
  'seat' | 'admin' | 'member' | 'operator' | 'arbiter' | 'party' | 'reviewer' | 'clerk' | 'officer' | 'holder'

export interface DutyKind {
  /** The area, a dot and a verb, such as `nvm.vote`. */
  name: string
  role: DutyRole
  /** The declared action that does it. */
  action: DeclaredAction
  /** Its page has a form of its own, because the action needs more than its fields, or the reader must see more first. */
  hasOwnForm?: true
  /** The command that must be used in place of `nexus duty`, such as one that keeps a salt. */
  command?: string
  /** English lines for a notice, such as the simulated effects of a decision and their warnings. They cost too much for a list, and can quote a stranger. */
  explain?(chain: ChainReader, duty: Duty): Promise<string[]>
}

export interface Duty {
  /** The same for as long as the duty lasts. A new deadline keeps it. */
  id: string
  kind: string
  role: DutyRole
  /** What waits. */
  task: Message
  /** The task in a few words, for a row or a subject line. Left out where the task is that short. */
  headline?: Message
  /** What happens if the account stays silent. */
  ifSilent: Message
  /** Who gains or loses how much by that silence, in words that stand alone. Left out where `ifSilent` is that short. */
  consequence?: Message
  /** The next moment at which waiting loses something, in unix seconds. Null if there is none. */
  deadline: number | null
  /** Where the web app shows it, such as `#/decision/0x…`. */
  page: string
  /** The reading that the headline names as `{pack}`. The value is the signed integer. */
  reading?: { aepId: Hex; feedId: Hex; value: string }
  /** The open decision of the NVM that would settle it. People see only their ballot there, and programs get both duties. */
  settledBy?: Hex
  /** The account's seat has voted on that decision, so nothing waits for it now. */
  isAnswered?: true
  /** Set if its contract is of an earlier generation than the network's newest. */
  generation?: number
  /** The declared action, and those of its fields that are known. */
  action: { name: string; input: Readonly<Record<string, string>> }
  /** The title or the objection of the other side. It is a stranger's text. */
  untrusted?: string | undefined
}

export interface DutyContext {
  chain: ChainReader
  account: Address
  /** The time of the newest block. */
  now: number
  /** Reads one item. If that fails, the list names the item as unread, and goes on. */
  readItem: ReadItem
  /** The ID of a duty that the account asks for. It can name a contract that the manifest lacks. */
  wantedId?: string | undefined
}

/** The duties and the actions of one area. */
export interface DutyArea {
  /** Names it if it cannot be read, such as "the decisions of the NVM". */
  title: Message
  kinds: readonly DutyKind[]
  /** Those of `kinds`, and those that no duty asks for. */
  actions: readonly DeclaredAction[]
  findDuties(context: DutyContext): Promise<Duty[]>
}

type DutyFacts = Omit<Duty, 'id' | 'kind' | 'role' | 'generation' | 'action'> & {
  input: Duty['action']['input']
}

/** @param subject tells it from the account's other duties of this kind */
export const toDuty = ({ name, role, action }: DutyKind, subject: string, { input, ...facts }: DutyFacts): Duty => ({
  id: `${name}:${subject}`,
  kind: name,
  role,
  ...facts,
  action: { name: action.name, input },
})

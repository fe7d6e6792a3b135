/** What a buyer must know of a table of members, beside what the accounts hold already. */
import type { Message } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import { type Address, isAddressEqual } from 'viem'
import { say } from '../holders/messages.ts'
import type { Member, MembersStanding } from './insured-members.ts'

const MAX_NAMED = 10

function nameAccounts(all: readonly Address[]): Message | string {
  const accounts = all.slice(0, MAX_NAMED).join(', ')
  return all.length > MAX_NAMED ? say('moreAccounts', { accounts, count: all.length - MAX_NAMED }) : accounts
}

/** Divides the insured accounts that a table lacks into its members' earlier accounts, and those that it has dropped. */
function divideUnlisted(members: readonly Member[], { unlisted }: MembersStanding) {
  const named = new Set(members.flatMap(one => one.earlierAccounts ?? []))
  return { earlier: unlisted.filter(one => named.has(one)), dropped: unlisted.filter(one => !named.has(one)) }
}

/**
 * Refuses a table that drops insured accounts and adds new ones. It may have the same people under other accounts, and only a holder
 * can cancel the cover that she would then have twice.
 * @param payer is no dropped member, although it has insured itself
 * @throws Refusal `replaced-accounts`
 */
export function requireNoReplacement(members: readonly Member[], standing: MembersStanding, payer: Address): void {
  const dropped = divideUnlisted(members, standing).dropped.filter(one => !isAddressEqual(one, payer))
  const holders = new Set(standing.partlyInsured)
  const added = standing.missing.map(({ holder }) => holder).filter(holder => !holders.has(holder))
  if (dropped.length === 0 || added.length === 0) return
  throw refusal('replaced-accounts', say('replacedAccounts', { accounts: nameAccounts(dropped) }), { dropped, added }, [
    { name: 'earlierAccounts', value: true },
    { name: 'acceptRisk', value: 'allowNewAccounts' },
  ])
}

/** Returns the warnings about members who hold some of the cover already, and about insured accounts that the table lacks. */
export function warnOfMembers(members: readonly Member[], standing: MembersStanding, again = false): Message[] {
  const count = standing.insured.length + standing.partlyInsured.length
  const held = count > 0 ? [say(again ? 'membersGetMore' : 'membersHold', { count, all: members.length })] : []
  if (again) return held
  const { dropped, earlier } = divideUnlisted(members, standing)
  const warn = (key: 'overInsured' | 'droppedAccounts' | 'earlierAccounts', accounts: readonly Address[]) =>
    accounts.length > 0 ? [say(key, { accounts: nameAccounts(accounts) })] : []
  return [
    ...held,
    ...warn('overInsured', standing.overInsured),
    ...warn('droppedAccounts', dropped),
    ...warn('earlierAccounts', earlier),
  ]
}

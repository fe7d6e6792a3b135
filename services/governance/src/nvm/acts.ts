/** What calls do, in a few words. It needs no simulation, so lists and confirmations can afford it. */
import type { Message } from '@nexus/cover/onchain/actions/message'
import type { DecodedCall } from '../decode.ts'
import { PUBLIC_ROLE } from '../effects/names.ts'
import { powersGiven } from '../powers/given.ts'
import { actNames, mainCalls } from './act-names.ts'
import { say } from './messages.ts'

function describeCall(call: DecodedCall): Message {
  const { contract, function: signature, data, args } = call
  const name = signature?.split('(')[0]
  const act = `${contract?.split(':')[0]}.${name}`
  if (name === 'setTargetFunctionRole' && args[2]?.value === PUBLIC_ROLE) return say('act.everyone')
  if (act === 'NexusValidationModule.renewSeat') return say('act.renew')
  if (act === 'RailBook.consent') return say('act.consent')
  if (act === 'CommonsFund.announce') return say('act.limit')
  const known = actNames[act]
  if (known) return say(known)
  if (contract && name) return say('act.other', { function: name, contract })
  return say(data === '0x' ? 'act.money' : 'act.unknown')
}

/** Names the most dangerous call, and counts the others. */
export function describeAct(calls: readonly DecodedCall[]): Message {
  if (powersGiven(calls).some(({ kind }) => kind === 'everything')) return say('act.control')
  const [first, ...others] = mainCalls(calls)
  const act = first ? describeCall(first) : say('act.unknown')
  return others.length > 0 ? say('act.more', { act, count: others.length }) : act
}

import type { DutyKind } from '@nexus/cover/onchain/actions/duty'
import { delegate, undelegate } from '../declared/membership.ts'
import { cancel, execute, object, queue, vote } from '../declared/proposal-steps.ts'
import { admit } from '../declared/propose.ts'
import { completeRecovery, confirmPresence } from '../declared/recovery.ts'
import { collect } from '../declared/treasury.ts'

const kind = (name: string, action: DutyKind['action']): DutyKind => ({ name: `rail.${name}`, role: 'member', action })

/** The reader must see what a proposal does, or who asks, before she acts. */
const onPage = (name: string, action: DutyKind['action']): DutyKind => ({ ...kind(name, action), hasOwnForm: true })

export const kinds = {
  read: onPage('read', delegate),
  vote: onPage('vote', vote),
  removal: onPage('removal', vote),
  queue: kind('queue', queue),
  /** Queued, and not executable yet. */
  wait: onPage('wait', execute),
  execute: kind('execute', execute),
  guard: onPage('guard', cancel),
  object: kind('object', object),
  present: kind('present', confirmPresence),
  complete: kind('complete', completeRecovery),
  admit: onPage('admit', admit),
  reclaim: kind('reclaim', undelegate),
  collect: kind('collect', collect),
}

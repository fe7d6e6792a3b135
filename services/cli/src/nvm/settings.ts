import { withChainErrors } from '@nexus/actions/reading'
import { governanceOf } from '@nexus/governance/contracts'
import { type Hints, withHints } from '../shared/hints.ts'
import type { TransactSettings } from '../shared/transact.ts'

export const bySeat = { requires: governanceOf, exportable: true } satisfies TransactSettings
export const byAnyone = { ...bySeat, sender: 'anyone' } satisfies TransactSettings

export const hints: Hints = {
  'vacant-seat': () => '`nexus nvm seats` lists the seats that are held',
  'not-the-seats-key': ({ seatId, isContract }) => {
    if (seatId === undefined) return undefined
    return isContract ? 'add --wallet ADDRESS' : 'check --seat and the key against `nexus nvm seats`'
  },
  'ballot-unsigned': () => 'complete it with `nexus nvm vote --ballot FILE --signature HEX`',
  'ballot-withdrawn': () => 'the seat must vote again with --until',
  'needs-until': () => 'add --until TIME',
  'older-nvm': ({ deadline, seatId }) => {
    if (deadline === undefined) return undefined
    return seatId === undefined ? 'vote without --until' : `ask seat ${seatId} for a ballot without --until`
  },
  'until-past': () => 'give a later --until',
}

/** Runs an action or a read, and names this group's flags in its errors. */
export const hinted = <T>(work: () => Promise<T>): Promise<T> => withHints(hints, () => withChainErrors(work))

/** The commands that come wholly from declared actions. */

import { ask, delegate, leave, undelegate, withdrawRequest } from '@nexus/governance/rail/declared/membership'
import { remove } from '@nexus/governance/rail/declared/propose'
import { collect, fund } from '@nexus/governance/rail/declared/treasury'
import { EXAMPLE_ACCOUNT } from '../round/fields.ts'
import { declaredCommand } from '../shared/declared.ts'
import { flag } from '../shared/fields.ts'
import { byAnyone, byMember } from './options.ts'

export const memberCommands = {
  ask: declaredCommand(ask, { ...byMember, example: '--rail 1' }),
  'withdraw-request': declaredCommand(withdrawRequest, { ...byMember, example: '--rail 1' }),
  remove: declaredCommand(remove, {
    ...byMember,
    example: `--accounts ${EXAMPLE_ACCOUNT} --description "The ward has left the city"`,
  }),
  leave: declaredCommand(leave, { ...byMember, example: '--rail 1' }),
  delegate: declaredCommand(delegate, { ...byMember, args: ['to'], example: `${EXAMPLE_ACCOUNT} --percent 50` }),
  undelegate: declaredCommand(undelegate, { ...byMember, example: '--rail 1' }),
  fund: declaredCommand(fund, {
    ...byMember,
    example: '--amount "5000 nxUSD"',
    inputs: {
      again: flag(
        'Give the same amount once more within a day. With --safe: start a new transaction, although an owner has approved the same calls before',
      ),
    },
  }),
  collect: declaredCommand(collect, { ...byAnyone, example: '--rail 1' }),
}

import { leave as action } from '@nexus/staking/operator-bonds/leave'
import { declaredCommand } from '../../shared/declared.ts'
import { flag, optional } from '../../shared/fields.ts'
import { parseWholeNumber } from '../options.ts'
import { operatorField } from './post.ts'

export const leave = declaredCommand(action, {
  description:
    'Take the bond of an operator back. If its committee has not ended, this gives notice first. Run the command again when the bond is free.',
  example: '',
  keys: { committeeId: null },
  inputs: {
    operator: operatorField,
    committee: optional(
      'version',
      'Version of the committee (default: the one in force, or else the oldest that has your bond)',
      parseWholeNumber,
    ),
    unannounced: {
      ...flag('Take back a bond for a committee that was never announced (default, if the operator has no other)'),
      conflicts: 'committee',
    },
  },
})

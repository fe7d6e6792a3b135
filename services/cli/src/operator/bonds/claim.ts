import { claimLoss } from '@nexus/staking/operator-bonds/slashing-actions'
import { declaredCommand } from '../../shared/declared.ts'
import { required } from '../../shared/fields.ts'
import { parsePolicyId } from '../../shared/suite.ts'

export const claim = declaredCommand(claimLoss, {
  description:
    'Claim what false evidence cost a policy or a cover from the bonds of the operators who signed it, as far as they reach. A cover’s pool must have been listed by the end of the window, and use the token of the bonds. Run it once to report the loss, before the time for reports is over. Run it again after the date that it prints, to have it paid. Until then, it renews a report that later evidence has changed. Anyone can do this for the holder.',
  example: '902691613035822054145296129169675678284256974150106',
  args: ['id'],
  keys: { cover: 'id' },
  inputs: { id: required('policy', 'ID of the policy or cover', parsePolicyId) },
})

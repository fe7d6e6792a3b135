import type { DecodedCall } from '@nexus/governance/decode'

export const opensRail = (call: DecodedCall): boolean =>
  call.contract?.split(':')[0] === 'RailFactory' && /^openRail(WithBudget)?\(/.test(`${call.function}`)

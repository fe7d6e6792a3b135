import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { ordersAt } from '@nexus/payments/store/onchain/contract'
import type { Command } from 'commander'
import { vaultOptions } from '../../../../cli/src/fiat/fields.ts'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { asVerdict } from '../../../../cli/src/shared/refusal.ts'
import { acting } from '../shared/act.ts'

export { ordersAt } from '@nexus/payments/store/onchain/contract'
export {
  type Known,
  newestOf,
  tokenOf,
  type VaultOptions,
  vaultFiles,
  vaultOf,
} from '../../../../cli/src/fiat/shared.ts'

export const withVault = (command: Command): Command => addOptions(command, vaultOptions)

export const { act } = acting({ abi: eventsAndErrorsAbi, requires: ordersAt, verdict: asVerdict })

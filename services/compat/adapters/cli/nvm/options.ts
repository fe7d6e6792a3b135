import type { Command } from 'commander'
import { rationaleOptions } from '../../../../cli/src/nvm/options.ts'
import { addOptions } from '../../../../cli/src/shared/define.ts'

export { parseDecisionId } from '@nexus/governance/nvm/module'
export * from '../../../../cli/src/nvm/options.ts'

export const withRationale = (command: Command): Command => addOptions(command, rationaleOptions)

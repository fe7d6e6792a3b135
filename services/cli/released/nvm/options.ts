import type { Command } from 'commander'
import { rationaleOptions } from '../../src/nvm/options.ts'
import { addOptions } from '../../src/shared/define.ts'

export { parseDecisionId } from '@nexus/governance/nvm/module'
export * from '../../src/nvm/options.ts'

export const withRationale = (command: Command): Command => addOptions(command, rationaleOptions)

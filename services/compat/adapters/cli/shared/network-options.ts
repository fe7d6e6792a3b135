import type { Command } from 'commander'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { networkOptions } from '../../../../cli/src/shared/network-options.ts'

export * from '../../../../cli/src/shared/network-options.ts'

export const withNetwork = (command: Command): Command => addOptions(command, networkOptions)

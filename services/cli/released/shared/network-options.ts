import type { Command } from 'commander'
import { addOptions } from '../../src/shared/define.ts'
import { networkOptions } from '../../src/shared/network-options.ts'

export * from '../../src/shared/network-options.ts'

export const withNetwork = (command: Command): Command => addOptions(command, networkOptions)

import type { Command } from 'commander'
import { addOptions } from '../../../../cli/src/shared/define.ts'
import { lookOptions } from '../../../../cli/src/shared/look.ts'

export * from '../../../../cli/src/shared/look.ts'

export const withLook = (command: Command): Command => addOptions(command, lookOptions)

import type { Command } from 'commander'
import { addOptions } from '../../src/shared/define.ts'
import { lookOptions } from '../../src/shared/look.ts'

export * from '../../src/shared/look.ts'

export const withLook = (command: Command): Command => addOptions(command, lookOptions)

import type { Command } from 'commander'
import { poolCommands } from '../../../../cli/src/pool/command.ts'

export const list = (): Command => poolCommands.list(['pool', 'list'])

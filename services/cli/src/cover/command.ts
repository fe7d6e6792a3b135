import type { Command } from 'commander'
import { coverBookCommands } from '../legacy/cover/commands.ts'
import { build, group } from '../shared/define.ts'
import { COVER_DESCRIPTION, designCommands } from './backtest/command.ts'

export const command = (): Command =>
  build('cover', group(COVER_DESCRIPTION, { ...designCommands, ...coverBookCommands }))

import type { Command } from 'commander'
import { postedCommands } from '../legacy/fund/commands.ts'
import { build, group } from '../shared/define.ts'
import { collusion, match } from './calculators.ts'

/** The calculators belong to `nexus round`. Users' scripts call them here too. */
export function command(): Command {
  const description = 'Calculate quadratic funding matches, and post or challenge results on chain'
  return build('fund', group(description, { match, collusion, ...postedCommands }))
}

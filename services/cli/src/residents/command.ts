import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { credits, returnCredits, vote } from './credits.ts'
import { accounts, letters, replaceLetter } from './letters.ts'
import { load, open, setClerk, show } from './register.ts'

export function command(): Command {
  return build(
    'residents',
    group("Let residents vote with a letter and the city's credits", {
      open,
      load,
      letters,
      credits,
      vote,
      show,
      accounts,
      'replace-letter': replaceLetter,
      'return-credits': returnCredits,
      'set-clerk': setClerk,
    }),
  )
}

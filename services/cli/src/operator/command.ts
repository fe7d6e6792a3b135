import { closeCommittee, divideBonds } from '@nexus/staking/operator-bonds/slashing-actions'
import type { Command } from 'commander'
import { declaredCommand } from '../shared/declared.ts'
import { build, group } from '../shared/define.ts'
import { allow } from './allow.ts'
import { accuse } from './bonds/accuse.ts'
import { claim } from './bonds/claim.ts'
import { leave } from './bonds/leave.ts'
import { bond } from './bonds/post.ts'
import { card } from './card.ts'
import { committee } from './committee.ts'
import { init } from './init.ts'
import { list } from './list.ts'
import { peers } from './peers.ts'
import { stakes } from './stakes.ts'
import { status } from './status.ts'

export const command = (): Command =>
  build(
    'operator',
    group(
      'Become an operator, an institution that checks and signs evidence, and look after its relayer. docs/how-to/operate.md has the steps.',
      {
        init,
        bond,
        committee,
        peers,
        card,
        allow,
        status,
        leave,
        list,
        stakes,
        accuse,
        claim,
        close: declaredCommand(closeCommittee, { example: '3', args: ['committee'] }),
        divide: declaredCommand(divideBonds, { example: '3', args: ['committee'] }),
      },
    ),
  )

import type { Command } from 'commander'
import { build, group } from '../shared/define.ts'
import { endBudget } from './fees/end.ts'
import { fund } from './fees/fund.ts'
import { fees } from './fees/list.ts'
import { collect, pay } from './fees/pay.ts'
import { deliver, gateway } from './gateway.ts'
import { open } from './open.ts'
import { show } from './show.ts'

export const command = (): Command =>
  build(
    'feed',
    group('Let other contracts read an index, as they read price feeds, and pay the operators who sign it', {
      open,
      show,
      gateway,
      deliver,
      fund,
      fees,
      pay,
      collect,
      'end-budget': endBudget,
    }),
  )

import { amountText } from '@nexus/actions/asset'
import { collect } from '@nexus/governance/disputes/actions'
import { declaredCommand } from '../shared/declared.ts'
import type { Row } from '../shared/output.ts'
import { EXAMPLE_PACK, packArgument } from './options.ts'

export const settle = declaredCommand(collect, {
  description:
    'Pay out the bond of a dispute that has ended, and its reward once the operators who signed have lost their bonds. The reward lapses when those bonds are divided. Anyone can do this.',
  example: EXAMPLE_PACK,
  args: ['aepId'],
  inputs: packArgument,
  sender: 'anyone',
  show({ planned, values: { aepId } }) {
    const { dispute, cost, isReturned, settlesHold } = planned.settlement
    const { state, disputer } = dispute
    const { bondAssets, asset } = cost
    const bond = `${amountText(bondAssets, asset)} ${isReturned ? `goes back to ${disputer}` : 'is lost'}`
    const right = state === 'void' ? 'void' : 'upheld, but its signers were found at fault'
    const lines: Row[] = [
      ['pack', aepId],
      ['ruling', isReturned ? `${right}: the dispute was right` : 'upheld: the dispute was wrong'],
      ['bond', disputer ? bond : 'was paid out before'],
    ]
    if (settlesHold) lines.push(['bond that held it', isReturned ? 'goes back to who paid it' : 'is lost'])
    return { effects: { state, disputer, bondAssets }, rows: lines }
  },
})

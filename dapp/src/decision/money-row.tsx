/** Who gains or loses how much. */
import type { Party } from '@nexus/governance/effects/effect'
import { ArrowDownLeft, ArrowUpRight, HandCoins } from 'lucide'
import type { ReactNode } from 'react'
import { useRailWords } from '../rail/words.ts'
import { Change, Row } from '../ui/row.tsx'
import { Who } from '../ui/who.tsx'

const PARTIES = ['RailTreasury', 'RailTimelock', 'CommonsFund', 'Safe'] as const

export const isOwnAccount = (party: Party): boolean => PARTIES.some(name => name === party.name)

interface MoneyRowProps {
  party: Party
  /** Formatted, without a sign. */
  amount: string
  /** An allowance moves nothing yet. */
  kind: 'gain' | 'loss' | 'allowance'
  detail?: ReactNode
}

/** People approve this account here, so its whole address is shown. The network's own contracts go by their names. */
export function MoneyRow({ party, amount, kind, detail }: MoneyRowProps) {
  const { say } = useRailWords()
  const plain = PARTIES.find(name => name === party.name)
  const icon = { gain: ArrowDownLeft, loss: ArrowUpRight, allowance: HandCoins }[kind]
  return (
    <Row
      icon={party.name ? icon : undefined}
      tone={kind === 'gain' ? 'good' : 'bad'}
      title={plain ? say(`party.${plain}`) : (party.name ?? <Who isFull address={party.address} />)}
      detail={kind === 'allowance' ? say('party.allowance') : detail}
    >
      <Change isGain={kind !== 'loss'}>{amount}</Change>
    </Row>
  )
}

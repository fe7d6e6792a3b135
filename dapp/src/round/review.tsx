import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import type { RoundOnChain } from '@nexus/funding/chain/round'
import { type Address, type Hex, isAddressEqual, keccak256, toBytes } from 'viem'
import type { Typed } from '../ui/form.tsx'
import { Field } from '../ui/form.tsx'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import { useRoundWords } from './words.ts'

export const onRound = ({ address }: RoundOnChain, functionName: string, args: readonly unknown[] = []): Call => ({
  ...{ address, abi: quadraticRoundAbi, functionName, args },
})

interface ReviewProps {
  round: RoundOnChain
  /** Tells it from the other steps on this round. */
  name: string
  button: string
  text: string
  /** @param reasonHash of the words that the reviewer wrote */
  call(reasonHash: Hex): Call
  changed: () => void
}

/** A decision that only the reviewer can make, with a reason. */
export function Review({ round, name, call, ...action }: ReviewProps) {
  const { say } = useRoundWords()
  async function plan(account: Address, typed: Typed): Promise<Call[]> {
    const { reviewer } = round.terms
    if (!isAddressEqual(account, reviewer)) throw new Impossible(say('run.account', { account: reviewer }))
    return [call(keccak256(toBytes(typed('reason'))))]
  }
  return (
    <Action {...action} name={`${name}.${round.address}`} plan={plan} result={say('run.decided')}>
      <Field label={say('run.reason')} name="reason" required rows={3} />
    </Action>
  )
}

import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import type { RoundOnChain } from '@nexus/funding/chain/round'
import { readEvents } from '@nexus/runtime/events'
import { type Address, type Hex, isAddressEqual, keccak256, toBytes } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import type { Typed } from '../ui/form.tsx'
import { Field } from '../ui/form.tsx'
import { useRead } from '../ui/read.ts'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import { useRoundWords } from './words.ts'

export const onRound = ({ address }: RoundOnChain, functionName: string, args: readonly unknown[] = []): Call => ({
  ...{ address, abi: quadraticRoundAbi, functionName, args },
})

/** The rail whose members review a round, by proposals. */
export function useReviewingRail({ terms: { reviewer } }: RoundOnChain) {
  const { client, chain, manifest } = useSuite()
  return useRead(`rail of ${reviewer}`, async () => {
    if (!manifest.rails) return null
    const [opened] = await readEvents(client, {
      address: manifest.rails.factory,
      abi: railFactoryAbi,
      eventName: 'RailOpened',
      args: { timelock: reviewer },
      fromBlock: chain.firstBlock,
      strict: true,
    } as const)
    return opened?.args ?? null
  }).data
}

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
  if (useReviewingRail(round)) return null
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

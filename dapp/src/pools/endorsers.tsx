import { printable } from '@nexus/kit/printable'
import type { Hex } from 'viem'
import { useLive } from '../ui/live.tsx'
import { usePoolsWords } from './words.ts'

/** The rails that endorse a pool now. The page does not wait for them. */
export function Endorsers({ poolId }: { poolId: Hex }) {
  const { say } = usePoolsWords()
  const { data = [] } = useLive(`endorsers of ${poolId}`, async suite =>
    (await import('@nexus/governance/rail/dealings')).readEndorsers(suite, poolId),
  )
  return data.map(({ id, name }) => (
    <p key={id} className="price">
      <a href={`#/rail/${id}`}>{say('pool.endorsed', { rail: `\u2068${printable(name)}\u2069` })}</a>
    </p>
  ))
}

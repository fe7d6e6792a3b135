import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { planPoolEnd } from '@nexus/cover/onchain/pools/end'
import { type Address, isAddressEqual } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import { Action } from '../wallet/action.tsx'
import { Impossible } from '../wallet/sending.tsx'
import { sentBefore } from '../wallet/sent.ts'
import { asDecoded } from '../wallet/worded-call.ts'
import { usePoolsWords } from './words.ts'

/** Lets a pool's manager end its deposits and sales. Nobody else sees it. */
export function EndSales({ pool, changed }: { pool: PoolDescription; changed: () => void }) {
  const { say } = usePoolsWords()
  const suite = useSuite()
  const account = useOwnAccount()
  const name = `end.${pool.poolId}`
  if (!account || !isAddressEqual(account, pool.manager)) return null
  if (pool.state === 'ended' && !sentBefore(suite, name)) return null

  async function plan(sender: Address) {
    if (!isAddressEqual(sender, pool.manager)) throw new Impossible(say('end.not-manager'))
    const { calls } = await planPoolEnd(suite, pool.poolId, sender)
    if (calls.length === 0) throw new Impossible(say('end.done'))
    return asDecoded(calls)
  }
  return (
    <Action
      button={say('end.title')}
      text={say('end.text')}
      name={name}
      plan={plan}
      changed={changed}
      result={() => say('end.done')}
    />
  )
}

import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { capitalIdsOf, type PoolHolding, poolHoldings } from '@nexus/cover/onchain/pools/read'
import type { ReactNode } from 'react'
import type { Address, Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useLive } from '../ui/live.tsx'
import { Own } from '../wallet/choose-account.tsx'
import { sentBefore } from '../wallet/sent.ts'
import { cancelName } from './cancel.tsx'
import { Collect } from './collect.tsx'
import { usePoolsWords } from './words.ts'

interface MineProps {
  pool: PoolDescription
  /** The cover that this page is about; without one, the pool's capital. */
  coverId?: Hex
  changed: () => void
  /** Actions for a token that the account has. */
  children(holding: PoolHolding, account: Address, changed: () => void): ReactNode
}

/** The account's tokens. Only a wallet knows the account, and it is asked for nothing else. */
export const Mine = (props: MineProps) => <Own>{account => <Holdings {...props} account={account} />}</Own>

function Holdings({ pool, coverId, account, changed, children }: MineProps & { account: Address }) {
  const { say } = usePoolsWords()
  const suite = useSuite()
  const ids = coverId ? [coverId] : Object.values(capitalIdsOf(pool.poolId))
  const key = `holdings ${ids.join()} ${account}`
  const { data, again, pending } = useLive(key, suite => poolHoldings(suite, account, ids))
  if (!data) return pending
  const moved = () => {
    again()
    changed()
  }
  // what was just cancelled stays, with its result
  const held = data.filter(({ id, units }) => units > 0n || sentBefore(suite, cancelName(id, account)))
  const isNothing = held.length === 0 && data.every(({ collectableAssets }) => collectableAssets === 0n)
  return (
    <>
      {isNothing && <p>{say('mine.none')}</p>}
      {held.map(holding => (
        <div key={holding.id}>{children(holding, account, moved)}</div>
      ))}
      <Collect pool={pool} coverId={coverId} account={account} holdings={data} changed={moved} />
    </>
  )
}

import { type OfferPool, type PoolHolding, poolHoldings } from '@nexus/cover/onchain/pools/read'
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
  pool: OfferPool
  /** The tokens that this page is about. */
  ids: readonly Hex[]
  changed: () => void
  /** Actions for a token that the account has. */
  children(holding: PoolHolding, account: Address, changed: () => void): ReactNode
}

/** The account's tokens. Only a wallet knows the account, and it is asked for nothing else. */
export const Mine = (props: MineProps) => <Own>{account => <Holdings {...props} account={account} />}</Own>

function Holdings({ pool, ids, account, changed, children }: MineProps & { account: Address }) {
  const { say } = usePoolsWords()
  const suite = useSuite()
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
      <Collect pool={pool} account={account} holdings={data} changed={moved} />
    </>
  )
}

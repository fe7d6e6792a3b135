import { type OfferPool, type PoolHolding, poolHoldings } from '@nexus/cover/onchain/pools/read'
import { type ReactNode, useState } from 'react'
import type { Address, Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { ChooseAccount } from '../wallet/choose-account.tsx'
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
export function Mine(props: MineProps) {
  const [account, setAccount] = useState<Address | null>(null)
  return account ? <Holdings {...props} account={account} /> : <ChooseAccount chosen={setAccount} />
}

const READ_EVERY_MS = 60_000

function Holdings({ pool, ids, account, changed, children }: MineProps & { account: Address }) {
  const { say } = usePoolsWords()
  const suite = useSuite()
  const key = `holdings ${ids.join()} ${account}`
  const { data, error, again } = useRead(key, () => poolHoldings(suite, account, ids), READ_EVERY_MS)
  if (!data) return <Pending error={error} retry={again} />
  const moved = () => {
    again()
    changed()
  }
  // what was just cancelled stays, with its result
  const held = data.filter(({ id, units }) => units > 0n || sentBefore(suite, cancelName(id, account)))
  const isNothing = held.length === 0 && data.every(({ collectableAssets }) => collectableAssets === 0n)
  return (
    <div className="mine">
      <p>
        <code>{account}</code>
      </p>
      {isNothing && <p>{say('mine.none')}</p>}
      {held.map(holding => (
        <div key={holding.id}>{children(holding, account, moved)}</div>
      ))}
      <Collect pool={pool} account={account} holdings={data} changed={moved} />
    </div>
  )
}

import type { ReactNode } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { useOwnAccount, useWalletState } from './account.ts'
import { WalletButtons } from './buttons.tsx'
import { hasPasskeys, PasskeyChoice } from './passkey-choice.tsx'
import { connect } from './send.ts'
import { useWallets, type Wallet } from './wallets.ts'

/** Finds out which account the reader has, to show what is theirs. A wallet is asked for nothing else here. */
export function ChooseAccount({ chosen }: { chosen(account: Address | null): void }) {
  const { say } = useMoneyWords()
  const wallets = useWallets()
  const isPasskeyOffered = hasPasskeys(useSuite())
  const choose = (wallet: Wallet) => connect(wallet).then(chosen, () => {})
  if (useWalletState().wallets === null) return null
  if (wallets.length === 0 && !isPasskeyOffered) return <p>{say('pool.no-wallet')}</p>
  return (
    <>
      {wallets.length > 0 && (
        <div className="actions">
          <WalletButtons wallets={wallets} label={wallet => say('pool.show-mine', { wallet })} chosen={choose} />
        </div>
      )}
      {isPasskeyOffered && <PasskeyChoice purpose="show" chosen={choose} />}
    </>
  )
}

/** The reader's account, once it is chosen, and what it has. */
export function Own({ children }: { children(account: Address): ReactNode }) {
  const [account, setAccount] = useOwnAccount()
  if (!account) return <ChooseAccount chosen={setAccount} />
  return (
    <div className="mine" key={account}>
      <p>
        <code>{account}</code>
      </p>
      {children(account)}
    </div>
  )
}

import type { ReactNode } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { signInWith, useOwnAccount, useWalletState } from './account.ts'
import { WalletButtons } from './buttons.tsx'
import { hasPasskeys, PasskeyChoice } from './passkey-choice.tsx'
import { connect } from './send.ts'
import { WalletApps } from './wallet-apps.tsx'
import { useWallets, type Wallet } from './wallets.ts'

/** Signs in where a page needs the account, as the header's button does. A wallet is asked for nothing else here. */
export function ChooseAccount() {
  const { say } = useMoneyWords()
  const wallets = useWallets()
  const isPasskeyOffered = hasPasskeys(useSuite())
  const choose = (wallet: Wallet) =>
    connect(wallet).then(
      account => account && signInWith(wallet.info.uuid),
      () => {},
    )
  if (useWalletState().wallets === null) return null
  return (
    <>
      {wallets.length === 0 && !isPasskeyOffered && <p>{say('pool.no-wallet')}</p>}
      {wallets.length > 0 && (
        <div className="actions">
          <WalletButtons wallets={wallets} label={wallet => say('pool.show-mine', { wallet })} chosen={choose} />
        </div>
      )}
      {isPasskeyOffered && <PasskeyChoice purpose="show" chosen={choose} />}
      {wallets.length === 0 && <WalletApps isFolded={isPasskeyOffered} />}
    </>
  )
}

/** The reader's account, once it is chosen, and what it has. */
export function Own({ children }: { children(account: Address): ReactNode }) {
  const account = useOwnAccount()
  if (!account) return <ChooseAccount />
  return (
    <div className="mine" key={account}>
      <p>
        <code>{account}</code>
      </p>
      {children(account)}
    </div>
  )
}

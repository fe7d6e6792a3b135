import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { hasPasskeys, PasskeyChoice } from './passkey-choice.tsx'
import { connect } from './send.ts'
import { useWallets, type Wallet } from './wallets.ts'

/** Finds out which account the reader has, to show what is theirs. A wallet is asked for nothing else here. */
export function ChooseAccount({ chosen }: { chosen(account: Address | null): void }) {
  const { say } = useMoneyWords()
  const wallets = useWallets()
  const isPasskeyOffered = hasPasskeys(useSuite())
  const choose = (wallet: Wallet) => connect(wallet).then(chosen, () => {})
  if (wallets.length === 0 && !isPasskeyOffered) return <p>{say('pool.no-wallet')}</p>
  return (
    <>
      {wallets.length > 0 && (
        <div className="actions">
          {wallets.map(wallet => (
            <button key={wallet.info.uuid} type="button" onClick={() => choose(wallet)}>
              {say('pool.show-mine', { wallet: wallet.info.name })}
            </button>
          ))}
        </div>
      )}
      {isPasskeyOffered && <PasskeyChoice purpose="show" chosen={choose} />}
    </>
  )
}

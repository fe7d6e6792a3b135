import type { Wallet } from './send.ts'

interface WalletButtonsProps {
  wallets: readonly Wallet[]
  /** @param wallet its name */
  label(wallet: string): string
  chosen(wallet: Wallet): void
  isMain?: boolean
  disabled?: boolean
}

export const WalletButtons = ({ wallets, label, chosen, isMain, disabled }: WalletButtonsProps) =>
  wallets.map(wallet => (
    <button
      key={wallet.info.uuid}
      type="button"
      className={isMain ? 'main' : ''}
      disabled={disabled}
      onClick={() => chosen(wallet)}
    >
      {label(wallet.info.name)}
    </button>
  ))

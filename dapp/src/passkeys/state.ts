import { passkeyAccountsAbi } from '@nexus/chain/abi/PasskeyAccounts'
import { type Address, type Hex, keccak256, zeroHash } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useLive } from '../ui/live.tsx'
import type { Kept } from './kept.ts'

/** Pages ask `hasPasskeys` before they get here. */
export function contractOf({ config }: Suite) {
  if (!config.passkeys) throw new Error('nexus.json has no "passkeys"')
  return { address: config.passkeys.contract, abi: passkeyAccountsAbi } as const
}

/** An account as the newest block has it. */
export async function readAccount(suite: Suite, account: Address) {
  const { number: blockNumber, timestamp } = await suite.client.getBlock()
  const call = { ...contractOf(suite), functionName: 'accountOf', args: [account], blockNumber } as const
  return { ...(await suite.client.readContract(call)), blockNumber, timestamp }
}
export type AccountState = Awaited<ReturnType<typeof readAccount>>

export const useAccount = (account: Address) =>
  useLive(`passkey account ${account}`, suite => readAccount(suite, account))

/** Whether this passkey signs for its account now. An account without a key has made no order yet. */
export const isOwner = ({ key }: Kept, { keyHash }: AccountState): boolean =>
  keyHash === zeroHash || keyHash === keccak256(key)

/** Whether trusted people are giving the account to another passkey. */
export const isRecovering = ({ newKeyHash }: AccountState): boolean => newKeyHash !== zeroHash

export const supportersOf = ({ trusted }: AccountState, keyHash: Hex): number =>
  trusted.filter(one => one.keyHash === keyHash).length

/** People compare a new passkey by these 16 digits. Making another key with the same digits takes about 10^16 tries. */
export const codeOf = (keyHash: Hex): string =>
  `${BigInt(keyHash) % 10n ** 16n}`.padStart(16, '0').replace(/\d{4}(?!$)/g, '$& ')

export const linkTo = (place: string): string => new URL(`#/me/${place}`, window.location.href).href

/** Asks the chain about the addresses of a table that have no checksum. One that was ever used is no typing error. */
import type { KnownAccounts } from '@nexus/kit/tables/account'
import { type Address, type Client, erc20Abi } from 'viem'
import { getBalance, getCode, getTransactionCount, readContract } from 'viem/actions'
import { withChainErrors } from './reading.ts'

const MAX_ASKED = 64

async function isInUse(client: Client, tokens: readonly { address: Address }[], address: Address): Promise<boolean> {
  if ((await getTransactionCount(client, { address })) > 0 || (await getBalance(client, { address })) > 0n) return true
  for (const token of tokens)
    if (
      await readContract(client, { address: token.address, abi: erc20Abi, functionName: 'balanceOf', args: [address] })
    )
      return true
  return (await getCode(client, { address })) !== undefined
}

/** Reads a table, and once more if some of its addresses lacked a checksum. */
export async function readWithKnownAccounts<List>(
  client: Client,
  tokens: readonly { address: Address }[],
  read: (known: KnownAccounts) => List,
): Promise<List> {
  const asked = new Set<Address>()
  try {
    return read({ isKnown: account => void asked.add(account) })
  } catch (error) {
    if (asked.size === 0) throw error
  }
  const known = new Set<Address>()
  const note = async (account: Address) => (await isInUse(client, tokens, account)) && known.add(account)
  // A longer table was written by a program that gives no checksums. One answer takes it.
  if (asked.size <= MAX_ASKED) await withChainErrors(() => Promise.all([...asked].map(note)))
  return read({ isKnown: account => known.has(account) })
}

/** The wallet of the roles. It holds only their keys, and signs only for the demo's chain. */
import { inputError } from '@nexus/kit/errors'
import { type Address, type Hex, isAddress, isHex, toHex } from 'viem'
import { z } from 'zod'
import type { Account } from '../accounts.ts'
import type { LocalRpc } from '../rpc.ts'

const hex = z.custom<Hex>(value => isHex(value))
const quantity = hex.transform(value => BigInt(value))
const address = z.custom<Address>(value => typeof value === 'string' && isAddress(value, { strict: false }))
const transaction = z.object({
  to: address,
  data: hex.optional(),
  gas: quantity.optional(),
  value: quantity.optional(),
})
const typedData = z.object({
  domain: z.looseObject({ chainId: z.coerce.number() }),
  types: z.record(z.string(), z.array(z.object({ name: z.string(), type: z.string() }))),
  primaryType: z.string(),
  message: z.record(z.string(), z.unknown()),
})

/** Answers a request of EIP-1193. @returns undefined for a method that it does not have */
export async function answerWallet(
  rpc: LocalRpc,
  account: Account,
  method: string,
  params: readonly unknown[],
): Promise<unknown> {
  const wallet = rpc.walletOf(account)
  switch (method) {
    case 'eth_accounts':
    case 'eth_requestAccounts':
      return [wallet.account.address]
    case 'eth_chainId':
      return toHex(wallet.chain.id)
    case 'eth_sendTransaction':
      return wallet.sendTransaction(transaction.parse(params[0]))
    case 'personal_sign':
      return wallet.signMessage({ message: { raw: hex.parse(params[0]) } })
    case 'eth_signTypedData_v4': {
      const data = typedData.parse(JSON.parse(`${params[1]}`))
      if (data.domain.chainId !== wallet.chain.id)
        throw inputError('usage', `the demo wallet signs only for chain ${wallet.chain.id}`)
      return wallet.account.signTypedData(data)
    }
    default:
      return undefined
  }
}

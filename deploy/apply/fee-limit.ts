/** One limit on the price of gas, for every transaction of an apply. */
import { tryAgainError } from '@nexus/kit/errors'
import { headOf } from '@nexus/runtime/chain/chain'
import { readFeeData, toWei } from '@nexus/runtime/gas/fees'
import { formatGwei, type LocalAccount, type PublicClient } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'

/** In wei for one gas. */
export async function readGasPrice(network: Pick<DeployedNetwork, 'client'>): Promise<bigint> {
  const client = network.client as PublicClient // it only reads
  const { baseFeePerGas, tipPerGas } = await readFeeData({ client }, await headOf({ client }), 0n)
  return baseFeePerGas + tipPerGas
}

/** The account lowers a higher offer to the limit. It throws `fees-too-high` if gas costs more than that. */
export function limitFees(
  network: Pick<DeployedNetwork, 'client'>,
  account: LocalAccount,
  maxGwei: number,
): LocalAccount {
  const limit = toWei(maxGwei)
  return {
    ...account,
    async signTransaction(transaction, options) {
      const fields = ['gasPrice', 'maxFeePerGas', 'maxPriorityFeePerGas'] as const
      const above = fields.filter(field => (transaction[field] ?? 0n) > limit)
      const price = above.length > 0 ? await readGasPrice(network) : 0n
      if (price > limit)
        throw tryAgainError(
          'fees-too-high',
          `gas costs ${formatGwei(price)} gwei, and the limit is ${maxGwei}: apply again later, or raise --max-fee`,
        )
      const lowered = Object.fromEntries(above.map(field => [field, limit]))
      return account.signTransaction({ ...transaction, ...lowered }, options)
    },
  }
}

import { withChainErrors } from '@nexus/actions/reading'
import type { Sender } from '@nexus/actions/send-calls'
import { type Address, parseEther, toHex } from 'viem'
import { createCheatRequest } from './local-chain.ts'

const GAS_WEI = parseEther('1')

async function fundGas({ network: { client } }: Sender, address: Address): Promise<void> {
  if ((await withChainErrors(() => client.getBalance({ address }))) < GAS_WEI)
    await createCheatRequest(client)('hardhat_setBalance', address, toHex(10n * GAS_WEI))
}

/** Sends as an account whose key the test does not have. @throws NexusError `not-local-chain` */
export async function actAs<T>(sender: Sender, address: Address, act: (account: Address) => Promise<T>): Promise<T> {
  const request = createCheatRequest(sender.network.client)
  await request('hardhat_impersonateAccount', address)
  try {
    await fundGas(sender, address)
    return await act(address)
  } finally {
    await request('hardhat_stopImpersonatingAccount', address)
  }
}

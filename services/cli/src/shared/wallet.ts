import { commandEndpoint } from '@nexus/runtime/command-endpoint'
import { withGasMargin } from '@nexus/runtime/gas-margin'
import { type Account, createWalletClient } from 'viem'
import type { Network } from './network.ts'

/** Two new storage slots. A checkpoint is overwritten in the second of the estimate, and needs a new slot a second later. */
const MIN_MARGIN_GAS = 50_000n

/** A wallet whose transactions may use more gas than estimated. */
export const commandWallet = (client: Network['client'], account: Account) =>
  createWalletClient({
    account,
    chain: client.chain,
    transport: withGasMargin(commandEndpoint(`${client.transport.url}`), MIN_MARGIN_GAS),
  })

import { toAccount } from 'viem/accounts'
import type { ActionContext } from './action.ts'
import type { Sender } from './send-calls.ts'

/** For planners that simulate their calls as the account. It cannot sign. */
export const toSender = ({ chain, account }: ActionContext): Sender => ({
  network: chain as Sender['network'], // commands and the SDK give their clients a chain
  account: toAccount(account),
  abi: [],
})

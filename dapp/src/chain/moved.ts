import { type Address, erc20Abi, isAddressEqual, type Log, parseEventLogs } from 'viem'

interface Moves {
  token: Address
  /** Of which accounts the transfers count. */
  from?: readonly Address[]
  to?: readonly Address[]
}

/** The transfers of a token that really happened, as receipts have them. */
export function transfersIn(
  logs: readonly Log[],
  { token, from, to }: Moves,
): readonly { to: Address; assets: bigint }[] {
  const isOneOf = (accounts: readonly Address[] | undefined, account: Address) =>
    !accounts || accounts.some(one => isAddressEqual(one, account))
  return parseEventLogs({ abi: erc20Abi, eventName: 'Transfer', logs: [...logs] })
    .filter(({ address, args }) => isAddressEqual(address, token) && isOneOf(from, args.from) && isOneOf(to, args.to))
    .map(({ args }) => ({ to: args.to, assets: args.value }))
}

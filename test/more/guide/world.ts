/** The practice world's own records, against which the tests compare amounts. */
import { createPublicClient, erc20Abi, getAddress, http } from 'viem'
import type { Reader } from './reader.ts'

/** What each wallet starts with. */
export const GIFT_ASSETS = 10_000_000_000_000n

/** @param who an address, or a variable of the shell */
export function readBalance(reader: Reader, who: string): Promise<bigint> {
  const [rpcUrl, token = '', account = ''] = reader.type(`echo $NEXUS_RPC $TOKEN ${who}`).stdout.trim().split(' ')
  return createPublicClient({ transport: http(rpcUrl) }).readContract({
    address: getAddress(token),
    abi: erc20Abi,
    functionName: 'balanceOf',
    args: [getAddress(account)],
  })
}

/** A place's values from a first to a last day. */
export const readWeather =
  (reader: Reader, latitude: string, longitude: string, variable: string) =>
  (first: string, last: string): number[] => {
    const query = `latitude=${latitude}&longitude=${longitude}&daily=${variable}&start_date=${first}&end_date=${last}`
    return JSON.parse(reader.type(`curl -s "$WEATHER/v1/archive?${query}"`).stdout).daily[variable]
  }

/** The provider records a payout at each change of its state. */
export function readPayouts(reader: Reader, year: number) {
  const lines = reader.read('world/payouts.jsonl').trim().split('\n')
  const records: { payoutId: string; phone: string; amount: string; created: string }[] = lines.map(line =>
    JSON.parse(line),
  )
  return [...new Map(records.map(one => [one.payoutId, one])).values()].filter(({ created }) =>
    created.startsWith(`${year}`),
  )
}

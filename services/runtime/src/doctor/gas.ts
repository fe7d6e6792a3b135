/** Whether an account has gas money in hand. */

import { type Hex, parseGwei } from 'viem'
import { UNLESS_STOLEN } from '../alarms/catalogue.ts'
import { type Chain, readChain } from '../chain/chain.ts'
import { idleMsOf } from '../chain/polling.ts'
import { chainProfile, currencyName, formatNative } from '../chain/profiles.ts'
import { readL1Fee } from '../gas/l1-fee.ts'
import type { Check } from './check.ts'
import { fault } from './fault.ts'
import { type Finding, good } from './finding.ts'

/** A typical transaction of a service. */
export interface Cost {
  gas: bigint
  dataBytes: number
  /** Its name, in the plural. */
  what: string
}

/** Only a yardstick: transactions differ in size. */
export const TRANSACTION: Cost = { gas: 200_000n, dataBytes: 300, what: 'transactions of 200000 gas' }

const MIN_TRANSACTIONS = 10n
/** A balance is read at every tenth look of a service at rest, within these bounds. */
const [LOOKS, MIN_EVERY_MS, MAX_EVERY_MS] = [10, 30_000, 600_000]
/** While the balance suffices, a price serves so many readings: six hours by default. */
const READINGS_PER_PRICE = 36

/** In wei, with the L1 fee. */
export async function priceTransaction(
  client: Parameters<typeof readL1Fee>[0],
  chainId: number | undefined,
  { gas, dataBytes }: Cost,
  gasPrice: bigint,
): Promise<bigint> {
  const l1Fee = chainId === undefined ? 0n : await readL1Fee(client, chainId, { data: dataBytes, gas })
  // An endpoint may suggest less than the chain's nodes accept.
  const minTip = parseGwei(`${chainProfile(chainId)?.minTipGwei ?? 0}`)
  return (gasPrice < minTip ? minTip : gasPrice) * gas + l1Fee
}

export function judgeBalance(
  account: Hex,
  chainId: number | undefined,
  { balance, price, what, payer = account }: { balance: bigint; price: bigint; what: string; payer?: string },
): Finding {
  const count = price === 0n ? MIN_TRANSACTIONS : balance / price
  const found = `${payer} has ${formatNative(balance, chainId)}, enough for about ${count} ${what}`
  if (balance > 0n && count >= MIN_TRANSACTIONS) return good('balance', found)
  const cause = { code: 'gas-low', subject: payer.toLowerCase() }
  return fault('balance', cause, found, `Send some ${currencyName(chainId)} to ${payer}. ${UNLESS_STOLEN}`)
}

export const balanceEveryMs = (config: Chain['config']): number =>
  Math.min(MAX_EVERY_MS, Math.max(MIN_EVERY_MS, LOOKS * idleMsOf(config)))

interface GasOptions {
  cost?: Cost
  /** Names the account, where a service pays from it on several chains. */
  payer?: string
  /** For a service that reads its balance anyway. */
  readBalance?: () => Promise<bigint>
}

export function gasCheck({ client, config }: Chain, address: Hex, options: GasOptions = {}): Check {
  const { cost = TRANSACTION, readBalance = () => readChain(() => client.getBalance({ address })) } = options
  const { payer = address } = options
  const { chainId } = config
  let price: bigint | undefined
  let readings = 0
  return {
    name: `the balance of ${payer}`,
    everyMs: balanceEveryMs(config),
    async run() {
      const balance = await readBalance()
      if (price === undefined || ++readings % READINGS_PER_PRICE === 0 || balance < MIN_TRANSACTIONS * price)
        price = await readChain(async () => priceTransaction(client, chainId, cost, await client.getGasPrice()))
      // On a chain without fees, an empty account is no fault.
      return price === 0n ? [] : [judgeBalance(address, chainId, { balance, price, what: cost.what, payer })]
    },
  }
}

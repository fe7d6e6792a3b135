import { formatEther, type Hex, parseTransaction } from 'viem'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import { type Chain, readChain } from '../chain/chain.ts'
import { formatNative } from '../chain/profiles.ts'
import { readL1Fee } from '../gas/l1-fee.ts'
import type { Log } from '../service/log.ts'

/** Watches whether the account can pay for its transactions, and says so when it cannot. */
export interface Funds {
  /** Whether it can pay `cost` besides what is under way. Remembered until `report`. */
  canPay(cost: bigint, underWay: readonly Hex[]): Promise<boolean>
  /** Notes that a node found too little. */
  lacks(cost: bigint): Promise<void>
  /** Raises or ends the alarm for all that was looked at since the last call. */
  report(): void
  isLacking(): boolean
}

const CODE = 'no-ether'

/** The most that a signed transaction can cost, without the L1 fee. */
export function costOf(raw: Hex): bigint {
  const { gas = 0n, maxFeePerGas, gasPrice, value = 0n } = parseTransaction(raw)
  return gas * (maxFeePerGas ?? gasPrice ?? 0n) + value
}

export function createFunds(
  { client, config: { chainId } }: Chain,
  account: Hex,
  log: Log,
  payer: string = account,
): Funds {
  let lacking: { balance: bigint; needed: bigint } | undefined
  let isRaised = false
  const balanceOf = () => readChain(() => client.getBalance({ address: account }))
  const note = (balance: bigint, needed: bigint) => {
    if (!lacking || needed > lacking.needed) lacking = { balance, needed }
  }
  /** The L1 fees of transactions under way, asked for once each. */
  const l1Fees = new Map<Hex, bigint>()
  async function fullCostOf(raw: Hex): Promise<bigint> {
    const { data = '0x', gas = 0n } = parseTransaction(raw)
    const l1Fee = l1Fees.get(raw) ?? (await readL1Fee(client, chainId, { data, gas }))
    l1Fees.set(raw, l1Fee)
    return costOf(raw) + l1Fee
  }
  return {
    async canPay(cost, underWay) {
      for (const raw of l1Fees.keys()) if (!underWay.includes(raw)) l1Fees.delete(raw)
      const needed = (await Promise.all(underWay.map(fullCostOf))).reduce((sum, one) => sum + one, cost)
      const balance = await balanceOf()
      if (balance >= needed) return true
      note(balance, needed)
      return false
    },
    async lacks(cost) {
      note(await balanceOf(), cost)
    },
    report() {
      if (lacking) {
        const { balance, needed } = lacking
        const need = needed > balance ? formatEther(needed) : 'more, as the node says,'
        const message = `${payer} has ${formatNative(balance, chainId)} and needs ${need} for its next transaction`
        const details = { account, balanceWei: `${balance}`, neededWei: `${needed}` }
        raiseAlarm({ code: CODE, subject: payer, message, details })
      } else if (clearAlarm(CODE, payer) || isRaised) log.info({ account }, 'the account can pay again')
      isRaised = lacking !== undefined
      lacking = undefined
    },
    isLacking: () => isRaised,
  }
}

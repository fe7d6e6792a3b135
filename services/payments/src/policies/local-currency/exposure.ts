/** What the insurer risks by promising local money for a cover in tokens. */
import { moneyText } from '../../formats/currency.ts'

const FALL_PERCENTS = [10, 30]

/** The insurer's loss if the whole sum is paid out after the token has fallen, rounded up. */
export const exposureOf = (sumAmount: bigint): { fallPercent: number; lossAmount: bigint }[] =>
  FALL_PERCENTS.map(fallPercent => ({ fallPercent, lossAmount: (sumAmount * BigInt(fallPercent) + 99n) / 100n }))

export function exposureText(sale: { sumAmount: bigint; currency: string; rate?: string | undefined }): string {
  const { sumAmount, currency, rate } = sale
  const losses = exposureOf(sumAmount).map(
    ({ fallPercent, lossAmount }) => `${moneyText(lossAmount, currency)} if the token falls ${fallPercent} %`,
  )
  const at = rate ? `${rate} ${currency} a token` : 'a fixed rate'
  return `You promise up to ${moneyText(sumAmount, currency)} at ${at}. A full payout costs you ${losses.join(', and ')}. The chain does not fund that`
}

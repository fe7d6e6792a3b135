/** The fields of a loan's trigger that hold for every season. An agreement adds the chain and the cover. */
import { getAddress, isAddress } from 'viem'
import { z } from 'zod'

/** A line break or a change of direction could pass for another field of the notice. Persian needs the joiners, so they stay. */
const line = z
  .string()
  .trim()
  .normalize()
  .max(1_000)
  .regex(/^[^\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]+$/u, 'one line of text')

export const loanFields = {
  clause: z.enum(['credit-line', 'debt-pause']),
  reference: line,
  lender: line,
  borrower: line,
  minPayoutPercent: z
    .number()
    .positive()
    .max(100)
    .refine(percent => /^\d+(\.\d{1,4})?$/.test(`${percent}`), 'at most four decimals'),
  effect: line,
  signer: z
    .string()
    .refine(text => isAddress(text), 'an address')
    .transform(text => getAddress(text)),
}

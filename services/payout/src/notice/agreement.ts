import { isCoverId } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { type Address, getAddress, type Hex, isAddress, isHash } from 'viem'
import { z } from 'zod'

/** The trigger of a loan, as lender and borrower fix it before the cover's window begins. */
export interface LoanAgreement {
  clause: 'credit-line' | 'debt-pause'
  /** Names the loan and its clause. */
  reference: string
  /** Organisations, not people. */
  lender: string
  borrower: string
  chainId: number
  coverId: Hex
  /** The trigger is met when the cover pays at least this part of its sum insured. */
  minPayoutPercent: number
  /** What the clause grants. Nexus only quotes it. */
  effect: string
  /** The account that may give notice. */
  signer: Address
}

/** A line break or a change of direction could pass for another field of the notice. Persian needs the joiners, so they stay. */
const line = z
  .string()
  .trim()
  .normalize()
  .max(1_000)
  .regex(/^[^\p{Cc}\p{Cs}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]+$/u, 'one line of text')

const schema = z.strictObject({
  clause: z.enum(['credit-line', 'debt-pause']),
  reference: line,
  lender: line,
  borrower: line,
  chainId: z.int().positive(),
  coverId: z
    .string()
    .toLowerCase()
    .pipe(z.custom<Hex>(id => isHash(`${id}`) && isCoverId(BigInt(`${id}`)), 'the ID of a cover')),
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
})

/** @throws NexusError `bad-agreement` */
export function parseAgreement(json: unknown, where: string): LoanAgreement {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const problems = explainIssues(parsed.error, json)
  throw inputError('bad-agreement', `${where}: ${problems.join('; ')}`, { problems })
}

import { isCoverId } from '@nexus/cover/onchain/pools/read'
import { loanFields } from '@nexus/cover/playbooks/loan-fields'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { type Address, type Hex, isHash } from 'viem'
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

const schema = z.strictObject({
  ...loanFields,
  chainId: z.int().positive(),
  coverId: z
    .string()
    .toLowerCase()
    .pipe(z.custom<Hex>(id => isHash(`${id}`) && isCoverId(BigInt(`${id}`)), 'the ID of a cover')),
})

/** @throws NexusError `bad-agreement` */
export function parseAgreement(json: unknown, where: string): LoanAgreement {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const problems = explainIssues(parsed.error, json)
  throw inputError('bad-agreement', `${where}: ${problems.join('; ')}`, { problems })
}

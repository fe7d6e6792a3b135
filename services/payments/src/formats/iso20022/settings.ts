import { z } from 'zod'
import { businessDays } from './business-days.ts'
import { isBic, looksLikeIban, storedIbanProblem, usesIban } from './iban.ts'
import { latinText } from './latin.ts'

const text = z.string({ error: ({ input }) => (input === undefined ? 'is missing' : 'must be text in quotes') })
const latin = (max: number) =>
  text
    .transform(name => latinText(name) ?? '')
    .refine(name => name !== '', 'must be written in Latin letters without special signs')
    .refine(name => name.length <= max, `must have at most ${max} characters`)
const shortCode = (what: string) =>
  text
    .transform(written => written.trim().toUpperCase())
    .refine(written => /^[A-Z0-9]{1,5}$/.test(written), `must be ${what}`)
const code = text.transform(written => written.replace(/\s/g, '').toUpperCase())

/** An account from which a bank pays by ISO 20022 files. The page for finance officers explains each field. */
export const bankSettings = z.strictObject({
  kind: z.literal('iso20022'),
  title: text.min(1, 'must not be empty'),
  currency: code,
  /** Where the bank is, if its BIC says otherwise. */
  providerCountry: code
    .refine(country => /^[A-Z]{2}$/.test(country), 'must be the code of a country, such as DE')
    .optional(),
  debtor: z.strictObject({
    name: latin(70),
    account: code
      .refine(
        text => /^[A-Z0-9]{4,34}$/.test(text),
        'must be an IBAN, or an account number of 4 to 34 letters and digits',
      )
      .superRefine((text, context) => {
        // A bridge must start with its old settings. A new import checks the account by all rules.
        const problem = looksLikeIban(text) && usesIban(text.slice(0, 2)) ? storedIbanProblem(text) : null
        if (problem) context.addIssue({ code: 'custom', message: problem })
      }),
    bic: code.refine(isBic, 'must be a BIC of 8 or 11 characters, such as BYLADEM1001'),
    town: latin(35),
    country: code.refine(country => /^[A-Z]{2}$/.test(country), 'must be the code of a country, such as DE'),
    /** The number of the bank in its clearing system, if it asks for that too. */
    clearing: code.refine(member => /^[A-Z0-9]{1,28}$/.test(member), 'must be letters and digits').optional(),
  }),
  /** Older banks take the version of 2009. */
  format: z.enum(['pain.001.001.09', 'pain.001.001.03']).optional(),
  /** The number under which the bank knows who sends files, and what kind of number it is. */
  initiator: z.strictObject({ id: latin(35), scheme: latin(35).optional() }).optional(),
  /** Where banks are known by numbers, such as `GBDSC` for sort codes. The spreadsheet then has them in place of the BIC. */
  clearingSystem: shortCode('a code such as GBDSC').optional(),
  /** Why people are paid, by the code lists of ISO 20022: of each payment, and of the whole group. */
  purposeCode: shortCode('a code such as GOVT').optional(),
  categoryPurpose: shortCode('a code such as SALA').optional(),
  /** `all` keeps names as they are written, for banks that compare them so. */
  letters: z.enum(['latin', 'all']).optional(),
  /** SEPA only: the money arrives in seconds, and the bank may ask a higher fee. */
  instant: z.boolean().default(false),
  /** Outside SEPA: who pays the banks on the way. */
  charges: z.enum(['shared', 'sender']).default('shared'),
  maxPayments: z.int().min(1).max(100_000).default(5_000),
  maxAmount: z.string().optional(),
  businessDays: businessDays.prefault({}),
  screening: z.string().optional(),
})
export type BankSettings = z.infer<typeof bankSettings>

import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { z } from 'zod'

/** What IATI requires and the chain does not know. Codes are those of IATI's codelists. */
export interface IatiActivity {
  /** The publisher's `ref`, a hyphen, and its own code for the activity. */
  identifier: string
  title: string
  description: string
  reportingOrg: { ref: string; type: string | number; name: string }
  /** ISO 3166-1 alpha-2. */
  country: string
  /** A DAC purpose code of five digits. */
  sector: string | number
  /** The ISO 4217 currency that each token stands for, one to one: `{ "USDC": "USD" }`. */
  currencies: Record<string, string>
  /** Of `title`, `description` and `name`. Default: `en`. */
  language?: string | undefined
  /** Default: 2, implementation. */
  status?: string | number | undefined
  humanitarian?: boolean | undefined
  /** Default: the accounts that pay for results, if there are any. */
  funder?: IatiOrganisation | undefined
  /** Default: the accounts that are paid for results. */
  recipient?: IatiOrganisation | undefined
}

export interface IatiOrganisation {
  name: string
  ref?: string | undefined
  type?: string | number | undefined
}

const text = z.string().trim().min(1).max(10_000)
const reference = z.string().regex(/^[^\s/&|?]+$/, 'an identifier without spaces or any of / & | ?')
const code = (pattern: RegExp, expected: string) =>
  z.preprocess(
    value => (typeof value === 'number' ? `${value}` : value),
    z.string().toUpperCase().regex(pattern, expected),
  )

const organisation = z.strictObject({
  name: text,
  ref: reference.optional(),
  type: code(/^\d\d$/, 'an organisation type such as 21').optional(),
})

const schema = z
  .strictObject({
    identifier: reference,
    title: text,
    description: text,
    reportingOrg: z.strictObject({
      ref: reference,
      type: code(/^\d\d$/, 'an organisation type such as 21'),
      name: text,
    }),
    country: code(/^[A-Z]{2}$/, 'a country code such as KE'),
    sector: code(/^\d{5}$/, 'a DAC purpose code such as 43060'),
    currencies: z.record(
      z.string(),
      z
        .string()
        .toUpperCase()
        .refine(one => Intl.supportedValuesOf('currency').includes(one), 'a currency such as USD'),
    ),
    language: z
      .string()
      .toLowerCase()
      .regex(/^[a-z]{2}$/, 'a language code such as en')
      .optional(),
    status: code(/^[1-6]$/, 'an activity status from 1 to 6').optional(),
    humanitarian: z.boolean().optional(),
    funder: organisation.optional(),
    recipient: organisation.optional(),
  })
  .refine(({ identifier, reportingOrg }) => identifier.startsWith(`${reportingOrg.ref}-`), {
    path: ['identifier'],
    error: 'an identifier that begins with reportingOrg.ref and a hyphen',
  })

/** @throws NexusError `bad-activity` */
export function parseIatiActivity(json: unknown, where: string): IatiActivity {
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  const problems = explainIssues(parsed.error, json)
  throw inputError('bad-activity', `${where}: ${problems.join('; ')}`, { problems })
}

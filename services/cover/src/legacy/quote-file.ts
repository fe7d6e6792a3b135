import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, isAddress, type TypedDataDefinition } from 'viem'
import { hashTypedData, verifyTypedData } from 'viem/utils'
import { z } from 'zod'
import { policyIdOf, type Quote } from './policy/quote.ts'

const address = z
  .string()
  .refine(text => isAddress(text), 'an address')
  .transform(text => getAddress(text))
const decimal = z
  .string()
  .regex(/^(0|[1-9]\d{0,77})$/, 'a decimal string')
  .transform(BigInt)
const hex = z.string().regex(/^0x([0-9a-f]{2})+$/, 'lower-case hexadecimal') as z.ZodType<Hex>
const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash')

/** The fields that all quotes have. */
type Offer = Omit<Quote, 'termsHash'>

export interface Signed<Q extends Offer> {
  chainId: number
  book: Address
  quote: Q
  underwriter: Address
  signature: Hex
}

/** The subject of a quote: the field that names it, and the command that takes it. */
const kinds = { termsHash: 'nexus policy bind', coverHash: 'nexus cover bind' } as const

/** A signed quote as it goes from underwriter to whoever binds it. */
export function quoteFormat<Q extends Offer>(
  hashName: keyof typeof kinds,
  typedDataOf: (chainId: number, book: Address, quote: Q) => Omit<TypedDataDefinition, 'message'> & { message: Q },
) {
  const schema = z.strictObject({
    version: z.literal(1),
    chainId: z.int().positive(),
    book: address,
    quote: z.strictObject({
      [hashName]: hash,
      holder: address,
      premium: decimal,
      pool: address,
      nonce: decimal,
      expiry: z.string(),
    }),
    policyId: decimal,
    digest: hex,
    underwriter: address,
    signature: hex,
  })
  const typed = (chainId: number, book: Address, quote: Q) => typedDataOf(chainId, book, quote) as TypedDataDefinition // an interface has no index signature
  const digestOf = (chainId: number, book: Address, quote: Q) => hashTypedData(typed(chainId, book, quote))

  const render = ({ chainId, book, quote, underwriter, signature }: Signed<Q>) => ({
    version: 1,
    chainId,
    book,
    quote: {
      ...quote,
      premium: `${quote.premium}`,
      nonce: `${quote.nonce}`,
      expiry: formatUtcSeconds(quote.expiry),
    },
    policyId: `${policyIdOf(quote.pool, quote.nonce)}`,
    digest: digestOf(chainId, book, quote),
    underwriter,
    signature,
  })

  /**
   * Reads a quote and checks that it says one thing: digest, policy id and signature belong to its fields. Contracts may be underwriters:
   * theirs is a signature of another form, which only the chain can check.
   * @throws NexusError `bad-quote`
   */
  async function read(json: unknown): Promise<Signed<Q>> {
    const parsed = schema.safeParse(json)
    if (!parsed.success) {
      const fields = (json as { quote?: object } | null)?.quote ?? {}
      for (const [name, command] of Object.entries(kinds))
        if (name !== hashName && name in Object(fields))
          throw inputError('bad-quote', `this quote is for another command: use \`${command}\``, { command })
      const problems = explainIssues(parsed.error, json)
      throw inputError('bad-quote', `invalid quote: ${problems[0]}`, { problems })
    }
    const { chainId, book, underwriter, signature, policyId, digest } = parsed.data
    // the schema has the same fields, and the hash under its name
    const quote = { ...parsed.data.quote, expiry: parseUtcSeconds(`${parsed.data.quote.expiry}`) } as unknown as Q
    const expected = { policyId: policyIdOf(quote.pool, quote.nonce), digest: digestOf(chainId, book, quote) }
    if (expected.policyId !== policyId || expected.digest !== digest)
      throw inputError(
        'bad-quote',
        'the quote was changed after signing: its digest or policy ID does not match its fields. Ask the underwriter for a new one',
        expected,
      )
    const isAccountSignature = signature.length === 2 + 2 * 65
    if (isAccountSignature) {
      const isSigned = await verifyTypedData({ ...typed(chainId, book, quote), address: underwriter, signature })
      if (!isSigned)
        throw inputError('bad-quote', `invalid signature: the quote was not signed by its underwriter ${underwriter}`, {
          underwriter,
        })
    }
    return { chainId, book, quote, underwriter, signature }
  }
  return { render, read }
}

/** @throws NexusError `another-book` for a quote of another chain or contract */
export function requireBook(signed: { chainId: number; book: Address }, expected: { chainId: number; book: Address }) {
  if (signed.chainId === expected.chainId && signed.book === getAddress(expected.book)) return
  throw inputError(
    'another-book',
    `the quote is for the contract ${signed.book} on chain ${signed.chainId}, but the manifest names ${expected.book} on chain ${expected.chainId}: check --manifest`,
    { expected, actual: { chainId: signed.chainId, book: signed.book } },
  )
}

/** An operator's public card. Browsers read it too. */
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { hashTypedData, recoverAddress } from 'viem'
import { z } from 'zod'

/** A network publishes its operators' cards under this name, beside its manifest. */
export const CARDS_FILE = 'operators.json'
export const MAX_CARDS = 256
export const MAX_CARDS_BYTES = 2_000_000

const hex = (bytes: number) =>
  z
    .string()
    .regex(new RegExp(`^0x[0-9a-fA-F]{${2 * bytes}}$`), `0x and ${2 * bytes} hex digits`)
    .transform(text => text.toLowerCase() as Hex) // still hex

const baseUrl = z
  .string()
  .max(500)
  .refine(
    text => /^https?:\/\/[^\s\p{C}@?#]*[^\s\p{C}@?#/]$/u.test(text) && URL.canParse(text),
    'an http(s) URL without a login, a query or a final slash',
  )

export const claimsSchema = z.object({
  version: z.literal(1),
  operator: hex(20),
  pqPublicKey: z.base64().max(4_000),
  pqPublicKeyHash: hex(32),
  url: baseUrl,
  certificate: z.string().min(1).max(8_000).nullable(),
  publicUrl: baseUrl.optional(),
  chainId: z.int().positive(),
  registry: hex(20),
  /** Who runs this operator, in its own words. Nobody checks it. */
  organisation: z
    .string()
    .regex(/^(?=.*\S)[^\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]{1,100}$/u, 'a name of 1 to 100 characters on one line'),
  /** Unix seconds. An operator's newest card counts. */
  issuedAt: z.int().nonnegative(),
})
export const cardSchema = claimsSchema.extend({ signature: hex(65) })
export type Card = z.infer<typeof cardSchema>

export interface CardDomain {
  chainId: number
  registry: Hex
}

const types = {
  OperatorCard: [
    { name: 'operator', type: 'address' },
    { name: 'pqPublicKey', type: 'string' },
    { name: 'pqPublicKeyHash', type: 'bytes32' },
    { name: 'url', type: 'string' },
    { name: 'certificate', type: 'string' },
    { name: 'publicUrl', type: 'string' },
    { name: 'organisation', type: 'string' },
    { name: 'issuedAt', type: 'uint64' },
  ],
} as const

/** EIP-712, in a domain of its own, so that no card's signature can pass for a report's. */
export const cardTypedData = (claims: z.infer<typeof claimsSchema>) =>
  ({
    domain: { name: 'Nexus operator card', version: '1', chainId: claims.chainId, verifyingContract: claims.registry },
    types,
    primaryType: 'OperatorCard',
    message: {
      ...claims,
      certificate: claims.certificate ?? '',
      publicUrl: claims.publicUrl ?? '',
      issuedAt: BigInt(claims.issuedAt),
    },
  }) as const

export const hashCard = (claims: z.infer<typeof claimsSchema>): Hex => hashTypedData(cardTypedData(claims))

/** @throws NexusError `bad-card` unless its operator has signed it for this network */
export async function verifyCard(json: unknown, { chainId, registry }: CardDomain, where = 'the card'): Promise<Card> {
  const refuse = (why: string) => inputError('bad-card', `${where} ${why}: ask its operator for its current card.json`)
  const { data: card, error } = cardSchema.safeParse(json)
  if (!card) throw refuse(`is not a signed card (${error.issues[0]?.path.join('.')}: ${error.issues[0]?.message})`)
  if (card.chainId !== chainId || card.registry !== registry.toLowerCase())
    throw refuse(`is for another network, with the registry ${card.registry} on chain ${card.chainId}`)
  const signer = await recoverAddress({ hash: hashCard(card), signature: card.signature }).catch(() => undefined)
  if (signer?.toLowerCase() !== card.operator) throw refuse(`was changed, or not signed by ${card.operator}`)
  return card
}

/** The newest valid card of each of these operators, by its address in lower case. A bad card hides no other. */
export async function selectCards(
  published: unknown,
  domain: CardDomain,
  operators: readonly Hex[],
): Promise<Map<Hex, Card>> {
  const wanted = new Set(operators.map(one => one.toLowerCase()))
  const newest = new Map<Hex, Card>()
  for (const json of Array.isArray(published) ? published.slice(0, MAX_CARDS) : []) {
    if (!wanted.has(cardSchema.safeParse(json).data?.operator ?? '')) continue
    const card = await verifyCard(json, domain).catch(() => undefined)
    if (card && card.issuedAt > (newest.get(card.operator)?.issuedAt ?? -1)) newest.set(card.operator, card)
  }
  return newest
}

import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import type { Address, Hex } from 'viem'
import { z } from 'zod'

const hash = z.string().regex(/^0x[0-9a-f]{64}$/, 'a lower-case 32-byte hash') as unknown as z.ZodType<Hex>
const address = z.string().regex(/^0x[0-9a-f]{40}$/, 'a lower-case address') as unknown as z.ZodType<Address>

/** The households of a list that are paid by bank or phone. It has only salted hashes, and the list's root does not cover it. */
export const fiatSchema = z.strictObject({
  initiator: address,
  approver: address,
  /** `account` is `FiatOrders.accountOf(recipientId)`. */
  recipients: z.array(z.strictObject({ account: address, recipientId: hash })).min(1),
})
export type FiatRecipients = z.infer<typeof fiatSchema>
export type FiatRecipient = FiatRecipients['recipients'][number]

/** Who is owed how much: what a keeper prepares for `nexus fiat order --due`. Amounts are base units. */
const dueSchema = z.strictObject({
  version: z.literal(1),
  chainId: z.int().positive(),
  /** The FiatOrders contract. */
  contract: address,
  distribution: address,
  asset: address,
  initiator: address,
  approver: address,
  owed: z.array(z.strictObject({ recipientId: hash, assets: z.string().regex(/^\d{1,78}$/) })),
})
export type DueOrders = z.infer<typeof dueSchema>

/** @throws NexusError `bad-due-file` */
export function readDueOrders(file: string, json: unknown): DueOrders {
  const parsed = dueSchema.safeParse(json)
  if (parsed.success) return parsed.data
  const [problem] = explainIssues(parsed.error, json)
  throw inputError('bad-due-file', `${file} is not a file from the folder "orders" of a keeper: ${problem}`, { file })
}

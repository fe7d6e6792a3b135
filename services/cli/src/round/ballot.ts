import { MAX_GIFT } from '@nexus/funding/chain/gift'
import type { SignedBallot } from '@nexus/funding/chain/signed-ballot'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { getAddress, type Hex, isAddress, isHash } from 'viem'
import { z } from 'zod'
import { readJson } from '../shared/files.ts'

const address = z
  .string()
  .refine(text => isAddress(text), 'an address')
  .transform(text => getAddress(text))
const hash = z
  .string()
  .refine(text => isHash(text), '0x and 64 hex digits')
  .transform(text => text as Hex)
const whole = z
  .string()
  .regex(/^(0|[1-9]\d{0,77})$/, 'a whole number, as text')
  .transform(text => BigInt(text))
const seconds = z
  .int()
  .min(0)
  .max(2 ** 40 - 1)

const schema = z.strictObject({
  version: z.literal(1),
  chainId: z.int().positive(),
  round: address,
  ballot: z.strictObject({ contributor: address, deadline: seconds, payer: address, attestation: hash, nonce: whole }),
  gifts: z
    .array(
      z.strictObject({
        projectId: z
          .int()
          .min(0)
          .max(2 ** 32 - 1),
        token: z.int().min(0).max(7),
        assets: whole.refine(assets => assets <= MAX_GIFT, 'below 2^112'),
      }),
    )
    .min(1)
    .max(256),
  permits: z.array(
    z.strictObject({
      token: z.int().min(0).max(7),
      v: z.int().min(27).max(28),
      deadline: seconds,
      assets: whole,
      r: hash,
      s: hash,
    }),
  ),
  signature: z
    .string()
    .regex(/^0x([0-9a-f]{2})+$/i, 'hexadecimal bytes')
    .transform(text => text as Hex),
})

/** @throws NexusError `bad-ballot` with the place of what is wrong */
export async function readBallot(file: string): Promise<SignedBallot> {
  const json = await readJson(file)
  const parsed = schema.safeParse(json)
  if (parsed.success) return parsed.data
  throw inputError('bad-ballot', `${file}: ${explainIssues(parsed.error, json)[0]}`, { file })
}

/** JSON has no integers of 256 bits. */
export const ballotDocument = ({ ballot, gifts, permits, ...rest }: SignedBallot) => ({
  version: 1,
  ...rest,
  ballot: { ...ballot, nonce: `${ballot.nonce}` },
  gifts: gifts.map(gift => ({ ...gift, assets: `${gift.assets}` })),
  permits: permits.map(permit => ({ ...permit, assets: `${permit.assets}` })),
})

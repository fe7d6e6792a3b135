/** Turns what wallets and devices return into the signature that the contracts take: of an account, or of a Safe. */

import { withChainErrors } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import {
  type Address,
  compactSignatureToSignature,
  concat,
  type Hex,
  hashTypedData,
  parseAbi,
  parseCompactSignature,
  parseSignature,
  recoverAddress,
  serializeSignature,
  size,
  slice,
  type TypedDataDefinition,
  toHex,
} from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import { isOddToken } from '../money.ts'
import { safeAbi } from '../safe-abi.ts'

/** EIP-712 data of any type. */
export type TypedData = TypedDataDefinition<Record<string, unknown>, string>

const ECDSA_BYTES = 65

/** One signature, or those of a Safe's owners with commas between them. @throws NexusError `bad-signature` */
export function parseSignatures(text: string): Hex {
  const parts = text
    .toLowerCase()
    .split(',')
    .map(part => /^(?:0x)?((?:[0-9a-f]{2})+)$/.exec(part.trim())?.[1])
  if (parts.every(Boolean)) return `0x${parts.join('')}`
  throw inputError('bad-signature', 'invalid signature: expected 0x and an even number of hex digits')
}

/** Devices end a signature with 00 or 01, leave `s` high, or pack it as in EIP-2098. Null if it is no ECDSA signature. */
async function recover(hash: Hex, given: Hex): Promise<{ signer: Address; signature: Hex } | null> {
  if (size(given) !== ECDSA_BYTES && size(given) !== ECDSA_BYTES - 1) return null
  try {
    const {
      r,
      s,
      yParity = 0,
    } = size(given) === ECDSA_BYTES ? parseSignature(given) : compactSignatureToSignature(parseCompactSignature(given))
    const mirrored = secp256k1.Point.Fn.ORDER - BigInt(s)
    const signature = serializeSignature(
      mirrored < BigInt(s) ? { r, s: toHex(mirrored), yParity: 1 - yParity } : { r, s, yParity },
    )
    return { signer: await recoverAddress({ hash, signature }), signature }
  } catch {
    return null
  }
}

/** Null if the address is no Safe. */
export async function readSafe({ client }: GovernedNetwork, address: Address) {
  if (!(await client.getCode({ address }))) return null
  const safe = { address, abi: safeAbi } as const
  return unlessOtherContract(async () => ({
    owners: await client.readContract({ ...safe, functionName: 'getOwners' }),
    threshold: Number(await client.readContract({ ...safe, functionName: 'getThreshold' })),
  }))
}

/** Null if the contract reverts, or answers in another form. A failed request throws. */
const unlessOtherContract = <T>(read: () => Promise<T>): Promise<T | null> =>
  withChainErrors(read).catch(error => {
    if (isOddToken(error)) return null
    throw error
  })

/** What the owners of a Safe (1.3 or later) sign, so that it accepts a digest by ERC-1271. */
export const safeMessage = ({ manifest }: GovernedNetwork, safe: Address, digest: Hex): TypedData => ({
  domain: { chainId: manifest.chainId, verifyingContract: safe },
  types: { SafeMessage: [{ name: 'message', type: 'bytes' }] },
  primaryType: 'SafeMessage',
  message: { message: digest },
})

/** In the order that the Safe wants. Null unless each part is a plain signature of an owner. @throws NexusError `too-few-signatures` */
async function joinOwners(network: GovernedNetwork, address: Address, digest: Hex, given: Hex): Promise<Hex | null> {
  const safe = size(given) % ECDSA_BYTES === 0 ? await readSafe(network, address) : null
  if (!safe) return null
  const hash = hashTypedData(safeMessage(network, address, digest))
  const byOwner = new Map<Address, Hex>()
  for (let at = 0; at < size(given); at += ECDSA_BYTES) {
    const part = await recover(hash, slice(given, at, at + ECDSA_BYTES))
    if (!part || !safe.owners.includes(part.signer)) return null
    byOwner.set(part.signer, part.signature)
  }
  const signature = concat([...byOwner].sort(([a], [b]) => (BigInt(a) < BigInt(b) ? -1 : 1)).map(([, one]) => one))
  if (byOwner.size >= safe.threshold) return signature
  throw refusal(
    'too-few-signatures',
    `${byOwner.size} of the ${safe.threshold} owners that the Safe ${address} needs have signed`,
    { signed: [...byOwner.keys()], needed: safe.threshold, signature },
    [byInput('the next owner repeats the command with', 'signature', ` ${signature}`)],
  )
}

/** Rewrites only what is provably the account's signature. Anything else is left for the contract to judge. */
export async function normalizeSignature(
  network: GovernedNetwork,
  account: Address,
  digest: Hex,
  given: Hex,
): Promise<Hex> {
  const own = await recover(digest, given)
  if (own?.signer === account) return own.signature
  return (await joinOwners(network, account, digest, given)) ?? given
}

const erc1271Abi = parseAbi(['function isValidSignature(bytes32 hash, bytes signature) view returns (bytes4)'])
const ERC1271_VALID = '0x1626ba7e'

/** Checks a signature at once, where it would else fail after everybody has signed. @throws NexusError `bad-signature`, `too-few-signatures` */
export async function requireSignature(
  network: GovernedNetwork,
  account: Address,
  digest: Hex,
  given: Hex,
): Promise<Hex> {
  const signature = await normalizeSignature(network, account, digest, given)
  if ((await recover(digest, signature))?.signer === account) return signature
  const answer = await unlessOtherContract(() =>
    network.client.readContract({
      address: account,
      abi: erc1271Abi,
      functionName: 'isValidSignature',
      args: [digest, signature],
    }),
  )
  if (answer === ERC1271_VALID) return signature
  throw inputError(
    'bad-signature',
    `${account} has not signed this: check the key, and that the command has the same options as for the export. The owners of a Safe sign "safeMessage"`,
    { account, digest },
  )
}

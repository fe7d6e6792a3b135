/**
 * Lets an arbiter open her vote on another device. Her wallet signs a fixed message, and most wallets give the same signature each time
 * (RFC 6979). The salt and a key come from it. The vote follows the commitment in her transaction, encrypted with that key.
 *
 * The backup holds only what her reveal makes public: in a complaint the hash of her reasons, never their words.
 */
import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { readEvents } from '@nexus/runtime/events/read'
import {
  type Address,
  bytesToHex,
  concat,
  type Hex,
  hexToBytes,
  isAddressEqual,
  keccak256,
  numberToHex,
  recoverTypedDataAddress,
  size,
  slice,
  stringToHex,
} from 'viem'
import type { Suite } from '../chain/open.ts'
import { failureOf } from '../wallet/failure.ts'
import { signTyped, type Wallet } from '../wallet/send.ts'
import type { RulingFile } from './kept-ruling.ts'

export interface Seat {
  caseId: bigint
  instance: number
  arbiter: Address
}

const IV_BYTES = 12
const LENGTH_BYTES = 4
/** Backups are padded to a multiple of this, so that their length says little. */
const BLOCK_BYTES = 256
/** The code of an account that has a key and delegates to a contract (EIP-7702). */
const DELEGATION = '0xef0100'

/** Null where no key signs for the account, as for a Safe or a passkey. @throws the wallet's error if the person refuses */
export async function deriveSecret(
  suite: Suite,
  wallet: Wallet,
  { caseId, instance, arbiter }: Seat,
): Promise<Hex | null> {
  if (wallet.order || wallet.isSafeApp || !crypto.subtle) return null
  const code = await suite.client.getCode({ address: arbiter })
  if (code && !code.startsWith(DELEGATION)) return null
  const verifyingContract = grievanceContracts(suite).panels.address
  const typedData = {
    domain: { name: 'Nexus Grievance', version: '1', chainId: suite.manifest.chainId, verifyingContract },
    types: {
      VoteSecret: [
        { name: 'purpose', type: 'string' },
        { name: 'caseId', type: 'uint256' },
        { name: 'instance', type: 'uint8' },
      ],
    },
    primaryType: 'VoteSecret',
    message: { purpose: 'Seal or open my vote. Whoever gets this signature can read the vote.', caseId, instance },
  } as const
  try {
    const signature = await signTyped(wallet, arbiter, typedData)
    const signer = await recoverTypedDataAddress({ ...typedData, signature })
    // wallets write the last byte in two ways
    return isAddressEqual(signer, arbiter) ? keccak256(slice(signature, 0, 64)) : null
  } catch (error) {
    if (failureOf(error) === 'refused') throw error
    return null // this wallet cannot sign such a message
  }
}

const derive = (secret: Hex, use: 'salt' | 'backup'): Hex => keccak256(concat([secret, stringToHex(use)]))
const toBuffer = (hex: Hex) => Uint8Array.from(hexToBytes(hex))
const keyOf = (secret: Hex) =>
  crypto.subtle.importKey('raw', toBuffer(derive(secret, 'backup')), 'AES-GCM', false, ['encrypt', 'decrypt'])

export const saltOf = (secret: Hex): Hex => derive(secret, 'salt')

type Backup = Pick<RulingFile, 'ruling' | 'reasonsHash' | 'reasons'>

/** The bytes that follow the commitment: their length, an IV and the encrypted vote. Contracts ignore them. */
export async function encryptBackup(secret: Hex, { ruling, reasonsHash, reasons }: Backup): Promise<Hex> {
  const json = new TextEncoder().encode(JSON.stringify({ ruling, reasonsHash, reasons }))
  const padded = new Uint8Array(Math.ceil(json.length / BLOCK_BYTES) * BLOCK_BYTES).fill(0x20)
  padded.set(json)
  const iv = crypto.getRandomValues(new Uint8Array(IV_BYTES))
  const encrypted = await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, await keyOf(secret), padded)
  const body = concat([bytesToHex(iv), bytesToHex(new Uint8Array(encrypted))])
  return concat([numberToHex(size(body), { size: LENGTH_BYTES }), body])
}

/** The backup in the transaction that committed a vote. Null if it has none, as those of commands and earlier pages. */
export async function findBackup(suite: Suite, { caseId, instance, arbiter }: Seat): Promise<Hex | null> {
  const commits = await readEvents(suite.client, {
    ...grievanceContracts(suite).panels,
    eventName: 'RulingCommitted',
    args: { caseId, arbiter },
    fromBlock: suite.chain.firstBlock,
    strict: true,
  })
  const commit = commits.find(({ args }) => args.instance === instance)
  if (!commit) return null
  const { input } = await suite.client.getTransaction({ hash: commit.transactionHash })
  // A wallet may have wrapped the call in one of its own.
  const [, rest = ''] = input.split(commit.args.commitment.slice(2))
  const digits = 2 * Number.parseInt(rest.slice(0, 2 * LENGTH_BYTES), 16)
  const body = rest.slice(2 * LENGTH_BYTES, 2 * LENGTH_BYTES + digits)
  return digits > 2 * IV_BYTES && body.length === digits ? `0x${body}` : null
}

/** Null if the wallet has signed differently this time. */
export async function decryptBackup(secret: Hex, backup: Hex): Promise<Backup | null> {
  const cipher = { name: 'AES-GCM', iv: toBuffer(slice(backup, 0, IV_BYTES)) }
  const plain = await crypto.subtle
    .decrypt(cipher, await keyOf(secret), toBuffer(slice(backup, IV_BYTES)))
    .catch(() => null)
  return plain && JSON.parse(new TextDecoder().decode(plain)) // only `encryptBackup` has this key
}

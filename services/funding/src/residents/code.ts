/** The code in a resident's letter: 4 characters of her ID and 20 secret ones (100 bits), in Crockford's base 32. */
import { inputError } from '@nexus/kit/errors'
import { type Address, encodePacked, type Hex, keccak256 } from 'viem'
import { privateKeyToAddress, signTypedData } from 'viem/accounts'

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
export const CODE_LENGTH = 24
const SECRET_BITS = 100

export interface LetterCode {
  id: number
  secret: bigint
}

/** Derived, not stored: the clerk's secret, the list and the chain give every letter again. */
export function deriveLetterSecret(clerkSecret: Hex, register: Address, person: string, replacements: number): bigint {
  const packed = encodePacked(['bytes32', 'address', 'uint32', 'string'], [clerkSecret, register, replacements, person])
  return BigInt.asUintN(SECRET_BITS, BigInt(keccak256(packed)))
}

export function formatCode({ id, secret }: LetterCode): string {
  const digits = ((BigInt(id) << BigInt(SECRET_BITS)) | secret).toString(32).padStart(CODE_LENGTH, '0')
  return digits.replace(/./g, digit => ALPHABET.charAt(Number.parseInt(digit, 32))).replace(/.{4}(?!$)/g, '$&-')
}

/** Takes any case, spaces and dashes, and reads O as 0, and I and L as 1. @returns null if the text is no code */
export function parseCode(text: string): LetterCode | null {
  const plain = text
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[\s\p{Pd}\p{Cf}]/gu, '')
  const digits = [...plain.replaceAll('O', '0').replace(/[IL]/g, '1')].map(sign => ALPHABET.indexOf(sign))
  if (digits.length !== CODE_LENGTH || digits.includes(-1)) return null
  const value = digits.reduce((sum, digit) => sum * 32n + BigInt(digit), 0n)
  return { id: Number(value >> BigInt(SECRET_BITS)), secret: BigInt.asUintN(SECRET_BITS, value) }
}

export const wrongCodeError = () =>
  inputError('wrong-code', `this code is not valid: compare its ${CODE_LENGTH} characters with your newest letter`)

const privateKeyOf = (register: Address, secret: bigint): Hex =>
  keccak256(encodePacked(['address', 'uint256'], [register, secret]))

/** All that the chain knows of a letter. */
export const letterKeyOf = (register: Address, secret: bigint): Address =>
  privateKeyToAddress(privateKeyOf(register, secret))

/** Proves the code for one account, without showing it. */
export const signLetter = (chainId: number, register: Address, code: LetterCode, account: Address): Promise<Hex> =>
  signTypedData({
    privateKey: privateKeyOf(register, code.secret),
    domain: { name: 'Nexus Residents', version: '1', chainId, verifyingContract: register },
    types: {
      Letter: [
        { name: 'id', type: 'uint32' },
        { name: 'account', type: 'address' },
      ],
    },
    primaryType: 'Letter',
    message: { id: code.id, account },
  })

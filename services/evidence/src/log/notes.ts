import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign as signBytes,
  verify as verifyBytes,
} from 'node:crypto'
import { sha256 } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'

/** Signature types of C2SP's signed notes: of a log, and dated ones of those who watch it. */
const OF_LOG = 1
const OF_WITNESS = 4
type Type = typeof OF_LOG | typeof OF_WITNESS

/** Ed25519 keys in DER, without their 32 bytes (RFC 8410). */
const PRIVATE_DER = Buffer.from('302e020100300506032b657004220420', 'hex')
const PUBLIC_DER = Buffer.from('302a300506032b6570032100', 'hex')

export interface PublicKey {
  name: string
  key: Buffer
}
export interface SecretKey extends PublicKey {
  secret: KeyObject
}

const publicBytes = (secret: KeyObject): Buffer =>
  createPublicKey(secret).export({ format: 'der', type: 'spki' }).subarray(PUBLIC_DER.length)

const idOf = ({ name, key }: PublicKey, type: Type): Buffer =>
  Buffer.from(sha256(Buffer.from(`${name}\n`), Uint8Array.of(type), key)).subarray(0, 4)

/** A new secret key, in the text form that Go's `note` package reads too. */
export function newKey(name: string): string {
  if (!/^[^\s+]+$/u.test(name))
    throw inputError('bad-name', `invalid name "${name}": use an address such as example.org/log, without spaces or +`)
  const secret = generateKeyPairSync('ed25519').privateKey
  const seed = secret.export({ format: 'der', type: 'pkcs8' }).subarray(PRIVATE_DER.length)
  const id = idOf({ name, key: publicBytes(secret) }, OF_LOG).toString('hex')
  return `PRIVATE+KEY+${name}+${id}+${Buffer.concat([Uint8Array.of(OF_LOG), seed]).toString('base64')}`
}

/** @throws NexusError `bad-key` */
export function readSecretKey(text: string): SecretKey {
  const [, name, id, encoded] = /^PRIVATE\+KEY\+([^\s+]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/]+=*)$/.exec(text.trim()) ?? []
  const bytes = Buffer.from(encoded ?? '', 'base64')
  if (name && bytes.length === 33 && bytes[0] === OF_LOG) {
    const secret = createPrivateKey({
      ...{ key: Buffer.concat([PRIVATE_DER, bytes.subarray(1)]), format: 'der', type: 'pkcs8' },
    } as const)
    const found = { name, secret, key: publicBytes(secret) }
    if (idOf(found, OF_LOG).toString('hex') === id) return found
  }
  throw inputError('bad-key', 'this is no secret key of a log: make one with `nexus log key`')
}

/** The text with which others check a key's signatures. */
export const publicText = (key: PublicKey): string =>
  `${key.name}+${idOf(key, OF_LOG).toString('hex')}+${Buffer.concat([Uint8Array.of(OF_LOG), key.key]).toString('base64')}`

/** @throws NexusError `bad-key` */
export function readPublicKey(text: string): PublicKey {
  const [, name, id, encoded] = /^([^\s+]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/]+=*)$/.exec(text.trim()) ?? []
  const bytes = Buffer.from(encoded ?? '', 'base64')
  const key = { name: name ?? '', key: bytes.subarray(1) }
  if (bytes.length === 33 && bytes[0] === OF_LOG && idOf(key, OF_LOG).toString('hex') === id) return key
  throw inputError('bad-key', `"${text}" is no public key of a log: it looks like example.org/log+1a2b3c4d+AR…`)
}

const line = (key: PublicKey, type: Type, signature: Uint8Array) =>
  `— ${key.name} ${Buffer.concat([idOf(key, type), signature]).toString('base64')}\n`

const dated = (text: string, seconds: bigint) => Buffer.from(`cosignature/v1\ntime ${seconds}\n${text}`)

/** The line by which a log signs a text. */
export const signatureOf = (text: string, key: SecretKey): string =>
  line(key, OF_LOG, signBytes(null, Buffer.from(text), key.secret))

/** The line by which somebody says: at this time, the log had this state, and had changed nothing that it said before. */
export function cosignatureOf(text: string, key: SecretKey, seconds: bigint): string {
  const time = Buffer.alloc(8)
  time.writeBigUInt64BE(seconds)
  return line(key, OF_WITNESS, Buffer.concat([time, signBytes(null, dated(text, seconds), key.secret)]))
}

export interface Note {
  text: string
  /** Each with its end of line. */
  signatures: string[]
}

/** @throws NexusError `bad-checkpoint` */
export function readNote(note: string): Note {
  const end = note.lastIndexOf('\n\n')
  const signatures = end < 0 ? null : note.slice(end + 2).match(/— [^\n]+\n/g)
  if (signatures?.join('') === note.slice(end + 2)) return { text: note.slice(0, end + 1), signatures }
  throw inputError('bad-checkpoint', 'this is no signed checkpoint of a log')
}

export const noteText = ({ text, signatures }: Note): string => `${text}\n${signatures.join('')}`

/** The bytes that a key signed with; null if none of the lines is this key's. */
function signatureBy({ signatures }: Note, key: PublicKey, type: Type): Buffer | null {
  const id = idOf(key, type)
  for (const one of signatures) {
    const [, name, encoded = ''] = /^— (\S+) (\S+)\n$/.exec(one) ?? []
    const bytes = Buffer.from(encoded, 'base64')
    if (name === key.name && bytes.subarray(0, 4).equals(id)) return bytes.subarray(4)
  }
  return null
}

export const verifyingKey = ({ key }: PublicKey): KeyObject =>
  createPublicKey({ key: Buffer.concat([PUBLIC_DER, key]), format: 'der', type: 'spki' })

const isSigned = (message: Uint8Array, key: PublicKey, signature: Uint8Array) =>
  verifyBytes(null, message, verifyingKey(key), signature)

export function isSignedBy(note: Note, key: PublicKey): boolean {
  const signature = signatureBy(note, key, OF_LOG)
  return signature !== null && isSigned(Buffer.from(note.text), key, signature)
}

/** When somebody signed that they saw this state, in unix seconds; null if they did not. */
export function cosignedAt(note: Note, key: PublicKey): bigint | null {
  const bytes = signatureBy(note, key, OF_WITNESS)
  if (bytes?.length !== 72) return null
  const seconds = bytes.readBigUInt64BE()
  return isSigned(dated(note.text, seconds), key, bytes.subarray(8)) ? seconds : null
}

import { createHash } from 'node:crypto'
import { inputError } from '@nexus/kit/errors'
import { decodeText } from '@nexus/kit/tables/text'

/** Only sealing needs the library. */
const loadAge = () => import('age-encryption')

/** A key pair of age, post-quantum hybrid (ML-KEM-768 with X25519). */
export interface Identity {
  /** The secret, which opens lists. */
  identity: string
  /** The public key, to which colleagues seal them. */
  recipient: string
}

const RECIPIENT = 'age1pq1'
const IDENTITY = 'AGE-SECRET-KEY-PQ-1'
const MAKE_ONE = 'make one with `nexus pay identity` or `age-keygen -pq`'
const BINARY = 'age-encryption.org/v1'
const ARMOR = '-----BEGIN AGE ENCRYPTED FILE-----'

export const newIdentity = async (): Promise<Identity> =>
  completeIdentity(await (await loadAge()).generateHybridIdentity())

/** @throws NexusError `bad-identity` */
export async function completeIdentity(identity: string): Promise<Identity> {
  const age = await loadAge()
  try {
    return { identity, recipient: await age.identityToRecipient(identity) }
  } catch {
    throw damagedIdentity()
  }
}

/** Without the library's error, which quotes the secret. */
const damagedIdentity = () => inputError('bad-identity', 'the identity is damaged: restore its file from your backup')

/** The file that `age-keygen -pq` writes. */
export const identityText = ({ identity, recipient }: Identity): string => `# public key: ${recipient}\n${identity}\n`

/** Short enough to compare by phone: a public key has 1,959 characters. */
export const fingerprint = (recipient: string): string =>
  createHash('sha256')
    .update(recipient)
    .digest('hex')
    .slice(0, 32)
    .replace(/(.{4})(?!$)/g, '$1 ')

/** Mail programs break long lines, so a key goes on until the next one starts. */
function splitKeys(text: string): string[] {
  const keys: string[] = []
  for (const line of text.split(/\r\n?|\n/).map(one => one.trim())) {
    if (line === '' || line.startsWith('#')) continue
    const goesOn = keys.length > 0 && /^[a-z0-9]+$/i.test(line) && !line.startsWith('age1')
    keys.push(goesOn ? keys.pop() + line : line)
  }
  return keys
}

/** Reads public keys, one to a line. @throws NexusError `bad-recipient`, `classic-recipient` */
export function readRecipients(text: string, where: string): string[] {
  if (text.includes('AGE-SECRET-KEY-'))
    throw inputError(
      'bad-recipient',
      `${where} holds a secret identity, which only its owner may have: ask for the public key, which starts with ${RECIPIENT}`,
    )
  const keys = splitKeys(text)
  if (keys.length === 0) throw inputError('bad-recipient', `${where} has no public key: ${MAKE_ONE}`)
  for (const [n, key] of keys.entries()) requireHybrid(key, keys.length === 1 ? where : `key ${n + 1} of ${where}`)
  return keys
}

/** INV-PAY-21: one classic recipient would open the whole list to a quantum computer. The library does not check that. */
function requireHybrid(key: string, where: string): void {
  if (key.startsWith(RECIPIENT)) return
  const advice = `Ask for a key that starts with ${RECIPIENT}: your colleague can ${MAKE_ONE}`
  if (/^(age1|ssh-)/.test(key)) throw inputError('classic-recipient', `${where} is not post-quantum. ${advice}`)
  throw inputError('bad-recipient', `${where} is not a public key of age. ${advice}`)
}

/** @throws NexusError `bad-identity` */
export function readIdentities(text: string, where: string): string[] {
  const identities = splitKeys(text).filter(key => key.startsWith(IDENTITY))
  if (identities.length > 0) return identities
  throw inputError('bad-identity', `${where} has no post-quantum identity (${IDENTITY}…): ${MAKE_ONE}`)
}

/** Each recipient can open the result. It does not say who sealed it. @throws NexusError `bad-recipient`, `classic-recipient` */
export async function sealList(bytes: Uint8Array, recipients: readonly string[]): Promise<Uint8Array> {
  if (recipients.length === 0) throw inputError('bad-recipient', 'name at least one colleague who can open the list')
  const { Encrypter } = await loadAge()
  const encrypter = new Encrypter()
  const advice = 'ask your colleague to send it again, as a file'
  for (const [n, recipient] of [...new Set(recipients)].entries()) {
    requireHybrid(recipient, `public key ${n + 1}`)
    try {
      encrypter.addRecipient(recipient)
    } catch {
      throw inputError('bad-recipient', `public key ${n + 1} is cut short or changed: ${advice}`)
    }
  }
  return encrypter.encrypt(bytes).catch(cause => {
    throw inputError('bad-recipient', `a public key is invalid: ${advice}`, {}, cause)
  })
}

/** An editor may have added a byte-order mark or saved it as UTF-16. */
const startOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.subarray(0, 200))
    .toString('latin1')
    .replace(/[^!-~ ]/g, '')
    .trimStart()

/** Whether this is a file of age, binary or armored. */
export const isSealed = (bytes: Uint8Array): boolean => [BINARY, ARMOR].some(start => startOf(bytes).startsWith(start))

/** `flood.csv.age` holds `flood.csv`, and so has the same purpose. */
export const unsealedName = (file: string): string => file.replace(/(?<=[^/\\])\.age$/i, '')

/** Opens the whole list in memory, or nothing of it. @throws NexusError `not-sealed`, `not-for-you`, `seal-damaged`, `bad-identity` */
export async function openSealed(
  bytes: Uint8Array,
  identities: readonly string[],
  where = 'the list',
): Promise<Uint8Array> {
  if (!isSealed(bytes)) throw inputError('not-sealed', `${where} is not sealed with age: use it as it is`)
  const { Decrypter, armor } = await loadAge()
  const decrypter = new Decrypter()
  try {
    for (const identity of identities) decrypter.addIdentity(identity)
  } catch {
    throw damagedIdentity()
  }
  try {
    const isArmored = startOf(bytes).startsWith(ARMOR)
    return await decrypter.decrypt(
      isArmored ? armor.decode(decodeText(bytes).replace(/[ \t]*(\r\n?|\n)/g, '\n')) : bytes,
    )
  } catch (cause) {
    if (cause instanceof Error && cause.message.startsWith('no identity matched'))
      throw inputError(
        'not-for-you',
        `${where} is not sealed to this identity: send your colleague your public key, and ask for the list again`,
      )
    throw inputError('seal-damaged', `${where} was cut short or changed after sealing: ask for it again`, {}, cause)
  }
}

import { existsSync } from 'node:fs'
import path from 'node:path'
import { notWritten } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import {
  completeIdentity,
  fingerprint,
  identityText,
  isSealed,
  newIdentity,
  openSealed,
  readIdentities,
  readRecipients,
  sealList,
  unsealedName,
} from '@nexus/payments/formats/sealed'
import { createSecretFile } from '@nexus/payments/store/key-file'
import { nexusHome } from '@nexus/runtime/files/home'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import type { Input } from '../shared/fields.ts'
import { readBytes, readDocument, requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import type { identityOptions, sealOptions, unsealOptions } from './fields.ts'
import { lines, MAX_BYTES, writePrivate } from './shared.ts'

interface IdentityOption {
  identity?: string | undefined
}

const identityFile = ({ identity }: IdentityOption): string =>
  path.resolve(identity ?? path.join(nexusHome(), 'identity.txt'))

async function loadIdentities(options: IdentityOption): Promise<string[]> {
  const file = identityFile(options)
  if (!existsSync(file))
    throw inputError(
      'no-identity',
      `there is no identity in ${file}: name yours with --identity, or make one with \`nexus pay identity\` and send its public key to your colleague`,
      { file },
    )
  requirePrivate(file)
  return readIdentities(await readDocument(file), file)
}

/** Writes the user's public key, and makes the identity first if there is none. */
export async function writePublicKey(out: string, options: Input<typeof identityOptions>): Promise<void> {
  await requireAbsent(out)
  const file = identityFile(options)
  const isNew = !existsSync(file)
  const made = isNew && identityText(await newIdentity())
  try {
    if (made) createSecretFile(file, made)
  } catch (cause) {
    throw notWritten(file, cause, 'Name another file with --identity')
  }
  const [identity = ''] = await loadIdentities(options)
  const { recipient } = await completeIdentity(identity)
  await writePrivate(out, `${recipient}\n`)
  emit(options.json === true, { identity: file, isNew, file: out, fingerprint: fingerprint(recipient) }, () =>
    lines(
      isNew && `New identity: ${file}. Keep it secret`,
      `Send ${out} to your colleagues. Its fingerprint: ${fingerprint(recipient)}`,
    ),
  )
}

/** Each is a file of public keys, or a key itself. */
export async function loadRecipients(all: readonly string[]): Promise<string[]> {
  const recipients: string[] = []
  for (const one of all) {
    const isKey = /^(age1|ssh-|AGE-SECRET-KEY-)/.test(one) && !existsSync(one)
    recipients.push(...(isKey ? readRecipients(one, '--to') : readRecipients(await readDocument(one), one)))
  }
  return [...new Set(recipients)]
}

export async function sealFile(file: string, options: Input<typeof sealOptions>): Promise<void> {
  const { out = `${file}.age` } = options
  await requireAbsent(out)
  const recipients = await loadRecipients(options.to)
  const bytes = await readBytes(file, MAX_BYTES)
  if (isSealed(bytes)) throw inputError('sealed-already', `${file} is sealed already: unseal it first`, { file })
  await writePrivate(out, await sealList(bytes, recipients))
  const fingerprints = recipients.map(fingerprint)
  emit(options.json === true, { file: out, fingerprints }, () =>
    lines(`${out} is sealed. Compare the fingerprints with your colleagues by phone:`, ...fingerprints),
  )
}

export async function unsealFile(file: string, options: Input<typeof unsealOptions>): Promise<void> {
  const { out = unsealedName(file) } = options
  if (out === file) throw inputError('usage', `${file} does not end in .age: name the new file with --out`)
  await requireAbsent(out)
  await writePrivate(out, await openSealed(await readBytes(file, MAX_BYTES), await loadIdentities(options), file))
  emit(options.json === true, { file: out }, () => lines(`${out} is in plain text: delete it when you are done`))
}

/** Reads a list, and opens a sealed one in memory. Its name is then that of the list inside. */
export async function readList(file: string, options: IdentityOption): Promise<{ bytes: Uint8Array; file: string }> {
  const bytes = await readBytes(file, MAX_BYTES)
  if (!isSealed(bytes)) return { bytes, file: unsealedName(file) }
  return { bytes: await openSealed(bytes, await loadIdentities(options), file), file: unsealedName(file) }
}

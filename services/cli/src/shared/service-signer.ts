/** Options for a key that a folder will keep. */
import { inputError } from '@nexus/kit/errors'
import { readSignerFile } from '@nexus/runtime/signer/open'
import type { Signer } from '@nexus/runtime/signer/schema'
import { type Input, optional } from './fields.ts'

export const serviceSignerOptions = {
  signer: optional(
    'file',
    'Use the keystore, device or remote signer that this file describes, instead of a new key: see docs/how-to/keys.md',
  ),
  device: optional('file', 'As --signer, for a device whose PIN is in --pin'),
  pin: optional('file', 'File with the PIN of the device; only you may have read access'),
}

export function parseServiceSigner({ signer, device, pin }: Input<typeof serviceSignerOptions>): Signer | undefined {
  if (device === undefined && pin === undefined) return signer === undefined ? undefined : readSignerFile(signer)
  if (signer) throw inputError('usage', '--signer replaces --device and --pin: name the PIN in its file, as "pinFile"')
  if (device && pin) return { keystoreFile: device, passphraseFile: pin }
  throw inputError('usage', '--device and --pin belong together: give both or neither')
}

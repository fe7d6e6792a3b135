import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { newSlhDsaKey } from '@nexus/governance/slh-dsa-key'
import { ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { concat } from 'viem'
import { action } from '../shared/define.ts'
import { jsonOption, required } from '../shared/fields.ts'
import { emit, rows } from '../shared/output.ts'
import { writeSecrets } from '../shared/secrets.ts'

export const key = action({
  description:
    'Make a new key for a seat that withstands quantum computers (SLH-DSA): an encrypted key and its passphrase, in a folder',
  example: 'seat',
  args: { folder: required('folder', 'folder for both files') },
  options: jsonOption,
  run: input => makeSeatKey(input.folder, input),
})

/** Makes a key for a seat that withstands quantum computers, and the file with its passphrase. */
export async function makeSeatKey(folder: string, { json }: { json?: true }): Promise<void> {
  const secret = randomBytes(32).toString('hex')
  const { pem, publicKey } = newSlhDsaKey(secret)
  await writeSecrets(folder, { passphrase: `${secret}\n`, 'seat.pem': pem })
  const files = { pem: path.join(folder, 'seat.pem'), passphrase: path.join(folder, 'passphrase') }
  const signer = concat([placed(ownArtifact('SlhDsaVerifier')).address, publicKey])
  emit(json === true, { publicKey, signer, ...files }, () =>
    [
      rows('New key of a seat', [
        ['public key', `${publicKey}, for "slhDsa" in the file of \`nexus deploy hand-over\``],
        ['signer', `${signer}, where a seat exists already`],
      ]),
      `Sign with --pem ${files.pem} --pem-passphrase ${files.passphrase}`,
      `Keep ${folder} safe: nobody can make its key again.`,
    ].join('\n'),
  )
}

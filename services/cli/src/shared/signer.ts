import { inputError } from '@nexus/kit/errors'
import { openKey } from '@nexus/runtime/keys/keystore'
import type { Command } from 'commander'
import { type PrivateKeyAccount, privateKeyToAccount } from 'viem/accounts'
import { optional } from './fields.ts'

export interface SignerOptions {
  keystore?: string
  passphrase?: string
  keyEnv?: string
}

/** Keys come from files or the environment, never from arguments, which every process on the machine can read. */
export const signerOptions = {
  keystore: {
    ...optional('file', 'Encrypted key file that signs (Web3 Secret Storage v3); needs --passphrase'),
    env: 'NEXUS_KEYSTORE',
  },
  passphrase: {
    ...optional('file', 'File with the passphrase of the keystore; only you may have read access'),
    env: 'NEXUS_PASSPHRASE',
  },
  keyEnv: {
    ...optional('name', 'Sign with the private key in this environment variable instead'),
    env: 'NEXUS_KEY_ENV',
    before: preferTypedKey,
  },
}

/** A key on the command line overrides one in the environment. */
function preferTypedKey(command: Command): void {
  const keystore = ['keystore', 'passphrase']
  const sourceOf = (name: string) => command.getOptionValueSource(name)
  const isTyped = keystore.some(name => sourceOf(name) === 'cli')
  const dropped = isTyped || command.getOptionValue('keyEnv') === undefined ? ['keyEnv'] : keystore
  for (const name of dropped) if (sourceOf(name) === 'env') command.setOptionValue(name, undefined)
}

export const noKeyError = () =>
  inputError('no-key', 'no signing key given: add --keystore FILE and --passphrase FILE, or --key-env NAME')

export const namesKey = ({ keystore, passphrase, keyEnv }: SignerOptions): boolean =>
  [keystore, passphrase, keyEnv].some(Boolean)

/** @throws NexusError `no-key`, `bad-key`, `bad-keystore`, `secret-readable`; none of them says anything of the key */
export async function signerOf({ keystore, passphrase, keyEnv }: SignerOptions): Promise<PrivateKeyAccount> {
  if (keystore && passphrase && !keyEnv)
    return (await openKey({ keystoreFile: keystore, passphraseFile: passphrase })).account
  if (keyEnv && !keystore && !passphrase) {
    const key = process.env[keyEnv]
    if (key === undefined)
      throw inputError('no-key', `the environment variable ${keyEnv} is not set: set it to the private key`, {
        variable: keyEnv,
      })
    if (!/^0x[0-9a-fA-F]{64}$/.test(key))
      throw inputError(
        'bad-key',
        `the environment variable ${keyEnv} is not a private key: expected 0x and 64 hex digits`,
        { variable: keyEnv },
      )
    try {
      return privateKeyToAccount(key as `0x${string}`)
    } catch {
      throw inputError(
        'bad-key',
        `the environment variable ${keyEnv} is not a private key: expected 0x and 64 hex digits`,
        { variable: keyEnv },
      )
    }
  }
  throw noKeyError()
}

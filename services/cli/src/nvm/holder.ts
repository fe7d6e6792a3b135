import { readFile } from 'node:fs/promises'
import type { SeatHolder } from '@nexus/governance/nvm/holder'
import { readSeatKey, type SeatKey } from '@nexus/governance/private-key'
import type { SeatView } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { requirePrivate } from '@nexus/runtime/private-file'
import type { Address } from 'viem'
import { optional } from '../shared/fields.ts'
import { type SignerOptions, signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'

export interface HolderOptions extends SignerOptions {
  pem?: string
  pemPassphrase?: string
  wallet?: string
}

export const holderOptions = {
  pem: optional(
    'file',
    'P-256, RSA or SLH-DSA key of the seat (PEM, readable by its owner only). It signs; --keystore or --key-env only pays for gas',
  ),
  pemPassphrase: optional('file', 'File with the passphrase of --pem, if it is encrypted'),
  wallet: optional('address', 'Contract that holds the seat (ERC-1271). The key signs on its behalf'),
}

/** @throws NexusError `secret-readable`, `bad-key-file`, `no-such-file` */
async function seatKeyIn(file: string, passphraseFile: string | undefined): Promise<SeatKey> {
  const pem = await readSecret(file)
  const [passphrase] = passphraseFile === undefined ? [] : (await readSecret(passphraseFile)).split(/\r?\n/)
  return readSeatKey(pem, file, passphrase)
}

async function readSecret(file: string): Promise<string> {
  const text = await readFile(file, 'utf8').catch(cause => {
    throw inputError('no-such-file', `cannot read ${file}: ${(cause as Error).message}`, { file }, cause)
  })
  requirePrivate(file)
  return text
}

/** By a key file; else by an account, for itself or for a contract. */
export async function holderOf(options: HolderOptions): Promise<SeatHolder> {
  const { pem, pemPassphrase, wallet } = options
  if (pem && wallet)
    throw inputError('usage', 'use either --pem or --wallet: a seat is held by a key or by a contract, not both')
  if (pem) {
    const { kind, publicKey, sign } = await seatKeyIn(pem, pemPassphrase)
    return { by: { kind, publicKey }, sign: async digest => sign(digest) }
  }
  const contract = wallet === undefined ? null : parseAddress(wallet)
  const account = await signerOf(options)
  return {
    by: contract ? { kind: 'contract', address: contract } : { kind: 'account', address: account.address },
    sign: digest => account.sign({ hash: digest }),
  }
}

/** Opens the key of a seat. Null if its owner sends the transaction, which then needs no signature. */
export const holderUnlessOwner = async (
  sender: Address,
  { owner }: SeatView,
  options: HolderOptions,
): Promise<SeatHolder | null> => (owner === sender && !options.pem ? null : holderOf(options))

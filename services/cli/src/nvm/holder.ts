import { readFile } from 'node:fs/promises'
import { type SeatHolder, signerOfSeat } from '@nexus/governance/nvm/holder'
import { readSeatKey, type SeatKey } from '@nexus/governance/private-key'
import { requireSeat, type SeatView } from '@nexus/governance/seats'
import { isSignedRight } from '@nexus/governance/signed-file'
import { parseSignatures, readSafe, requireSignature, safeMessage } from '@nexus/governance/signing/signature'
import { inputError } from '@nexus/kit/errors'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { type Address, concat, type Hex } from 'viem'
import { optional } from '../shared/fields.ts'
import { type CommandNetwork, type NetworkOptions, openNetwork, withChainErrors } from '../shared/network.ts'
import { namesKey, type SignerOptions, signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { requireFrom } from '../shared/unsigned.ts'

export interface HolderOptions extends SignerOptions, NetworkOptions {
  pem?: string
  pemPassphrase?: string
  wallet?: string
  from?: string
  signature?: string
  /** Signs in place of any key. */
  holder?: SeatHolder
}

export const holderOptions = {
  pem: optional(
    'file',
    'P-256, RSA or SLH-DSA key of the seat (PEM, readable by its owner only). It signs; --keystore or --key-env only pays for gas',
  ),
  pemPassphrase: optional('file', 'File with the passphrase of --pem, if it is encrypted'),
  wallet: optional(
    'address',
    'Contract that holds the seat (ERC-1271). The key signs on its behalf; for a Safe as an owner, which needs --rpc',
  ),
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

/** Whose signature is wanted: that of the named account, or else of the seat's key. */
export async function findSigner(
  network: CommandNetwork,
  options: HolderOptions,
  seatId?: number,
): Promise<SeatHolder['by']> {
  if (options.wallet) return { kind: 'contract', address: parseAddress(options.wallet) }
  if (seatId !== undefined) {
    const seat = await withChainErrors(() => requireSeat(network, seatId))
    if (!options.from || requireFrom(options) === seat.owner) return signerOfSeat(seat)
  }
  const address = requireFrom(options)
  return { kind: (await withChainErrors(() => readSafe(network, address))) ? 'contract' : 'account', address }
}

/** Whether `--wallet` names a Safe, as far as the chain can be asked. */
export async function namesSafe(options: HolderOptions): Promise<boolean> {
  const { wallet, rpc } = options
  if (!wallet || !rpc) return false
  const network = await openNetwork(options)
  return (await withChainErrors(() => readSafe(network, parseAddress(wallet)))) !== null
}

/** Takes the signatures that were made elsewhere. With `--wallet`, a key that owns that Safe adds its own. */
async function collectingHolder(options: HolderOptions, seatId: number | undefined): Promise<SeatHolder> {
  const network = await openNetwork(options)
  const by = await findSigner(network, options, seatId)
  const given = options.signature === undefined ? '0x' : parseSignatures(options.signature)
  async function ownPart(safe: Address, digest: Hex): Promise<Hex> {
    if (given !== '0x' && !(options.wallet && namesKey(options))) return '0x'
    const account = await signerOf(options)
    if ((await readSafe(network, safe))?.owners.includes(account.address))
      return account.signTypedData(safeMessage(network, safe, digest))
    if (given !== '0x') return '0x'
    throw inputError('not-the-seats-key', `${account.address} is no owner of the Safe ${safe}: use an owner's key`)
  }
  async function sign(digest: Hex): Promise<Hex> {
    if ('address' in by)
      return requireSignature(network, by.address, digest, concat([given, await ownPart(by.address, digest)]))
    if (await isSignedRight(digest, by, given)) return given
    throw inputError(
      'bad-signature',
      `the key of seat ${seatId} has not signed the digest ${digest}: export and sign it again`,
    )
  }
  return { by, sign: digest => withChainErrors(() => sign(digest)) }
}

/** By signatures from elsewhere, or a key file; else by an account, for itself or for a contract. */
export async function holderOf(options: HolderOptions, seatId?: number): Promise<SeatHolder> {
  const { pem, pemPassphrase, wallet, signature, holder } = options
  if (holder) return holder
  if (pem && wallet)
    throw inputError('usage', 'use either --pem or --wallet: a seat is held by a key or by a contract, not both')
  if (signature !== undefined || (await namesSafe(options))) return collectingHolder(options, seatId)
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

/** Whether something else signs than the account that sends. */
export const signsApart = ({ pem, signature, holder }: HolderOptions): boolean =>
  (pem ?? signature ?? holder) !== undefined

/** Opens the key of a seat. Null if its owner sends the transaction, which then needs no signature. */
export const holderUnlessOwner = async (
  sender: Address,
  { owner, seatId }: SeatView,
  options: HolderOptions,
): Promise<SeatHolder | null> => (owner === sender && !signsApart(options) ? null : holderOf(options, seatId))

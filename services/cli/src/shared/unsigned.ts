/** The options for an account whose key is not here, and the export of its calls for a Safe's app or a hardware wallet. */
import { type Unsigned, unsignedDocument } from '@nexus/governance/signing/unsigned'
import { inputError } from '@nexus/kit/errors'
import { type Account, type Address, type Hex, isHash } from 'viem'
import { toAccount } from 'viem/accounts'
import { flag, optional } from './fields.ts'
import { requireAbsent, writeJson } from './files.ts'
import { type CommandNetwork, withChainErrors } from './network.ts'
import { emit } from './output.ts'
import { parseAddress } from './suite.ts'
import type { Plan } from './write.ts'

export interface ExportOptions {
  safe?: Address
  safeTx?: Hex
  again?: true
  unsigned?: string
  forSafe?: string
  json?: true
}

function parseSafeHash(text: string): Hex {
  if (isHash(text)) return text
  throw inputError('usage', `invalid --safe-tx "${text}": expected the hash that the first owner's command printed`)
}

export const safeOptions = {
  safe: optional(
    'address',
    "Act as this Safe, with an owner's key: each owner approves, and the last one sends. With --unsigned, write a file for Safe's app instead",
    text => parseAddress(text),
  ),
  safeTx: optional(
    'hash',
    "For each further owner of the Safe: the hash that the first one's command printed",
    parseSafeHash,
  ),
  again: flag('With --safe: start a new transaction, although an owner has approved the same calls before'),
  unsigned: optional(
    'file',
    'Send nothing: write the calls and the typed data to this new file, for a Safe or a hardware wallet. Needs no key',
  ),
}

export const exportOptions = {
  ...safeOptions,
  forSafe: optional('file', 'The same as --unsigned, but only if the account is a contract, such as a Safe'),
  from: optional('address', 'With --unsigned or --signature: the account that acts (default for a seat: its holder)'),
}

export const signatureOption = {
  signature: optional(
    'hex',
    'Signature of the typed data that --unsigned wrote; for a Safe, those of its owners with commas between them',
  ),
}

export const isExport = ({ unsigned, forSafe }: ExportOptions): boolean => (unsigned ?? forSafe) !== undefined

/** Other commands have a `--from` of another type, so no shared type of options has it. @throws NexusError `no-account` */
export function requireFrom(options: object): Address {
  if ('safe' in options && typeof options.safe === 'string') return parseAddress(options.safe)
  if ('from' in options && typeof options.from === 'string') return parseAddress(options.from)
  throw inputError(
    'no-account',
    'no account given: name the Safe with --safe ADDRESS, or the account of the device with --from ADDRESS',
  )
}

function refuseToSign(): never {
  throw inputError(
    'usage',
    "this command needs the signature of the account's own key: leave out --safe and --unsigned",
  )
}

/** An account for which a command plans, and cannot sign. */
export const toKeyless = (address: Address): Account =>
  toAccount({ address, signMessage: refuseToSign, signTransaction: refuseToSign, signTypedData: refuseToSign })

export const isKeyless = (account: Account): boolean => account.signTypedData === refuseToSign

/** @throws NexusError `not-a-safe`, `file-exists` */
export async function exportUnsigned(
  network: CommandNetwork,
  options: ExportOptions,
  unsigned: Unsigned & Pick<Plan, 'effects' | 'before'>,
): Promise<void> {
  const { from, calls, typedData, text, effects } = unsigned
  const file = `${options.unsigned ?? options.forSafe}`
  if (
    (options.forSafe ?? options.safe) !== undefined &&
    !(await withChainErrors(() => network.client.getCode({ address: from })))
  )
    throw inputError('not-a-safe', `${from} is a key and not a Safe: sign with that key, or use --unsigned FILE`, {
      owner: from,
    })
  await requireAbsent(file)
  const document = await withChainErrors(() => unsignedDocument(network, unsigned, Date.now()))
  await unsigned.before?.()
  await writeJson(file, document)
  const sign = 'safeMessage' in document ? 'Have the owners sign its "safeMessage"' : 'Sign its "typedData"'
  const send =
    from === network.manifest.governance?.safe
      ? `A seat proposes it with \`nexus nvm open --calls ${file}\`.`
      : `Send its "calls" from ${from}. For a Safe, drop the file into the Transaction Builder of Safe's app.`
  const ways = [
    ...(calls.length > 0 ? [send] : []),
    ...(typedData ? [`${sign}, and repeat this command with --signature HEX in place of the export.`] : []),
  ]
  emit(options.json === true, { effects, file, sent: false }, () =>
    [text, `Wrote ${file}.`, ways.join('\nOr: ')].join('\n'),
  )
}

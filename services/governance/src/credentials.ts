import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isHash, keccak256, stringToHex, toFunctionSelector } from 'viem'
import { railsOf } from './contracts.ts'
import { deskTerms } from './grievance/terms.ts'

/** The fields that contracts of a network ask for, and what a credential allows there. A rail can ask for others. */
export const knownFields: ReadonlyMap<string, string> = new Map([
  ['arbitration', 'decide complaints as an arbiter'],
  ['engineering', 'sign the height of a dyke for a rail'],
  ['equity', 'complain without a bond'],
  ['instruments', 'test field stations'],
])

export const MAX_LEVEL = 5

/** @param field its name, or its ID. @throws NexusError `bad-field` */
export function fieldId(field: string): Hex {
  if (isHash(field)) return field.toLowerCase() as Hex // still a hash
  if (/^\S(.{0,62}\S)?$/.test(field) && !field.startsWith('0x')) return keccak256(stringToHex(field))
  const names = [...knownFields.keys()].join(', ')
  throw inputError('bad-field', `invalid field "${field}": expected a name such as ${names}, or an ID of 32 bytes`)
}

export const ARBITRATION = fieldId('arbitration')

/** What an issuer of arbiters' credentials could do. */
export const issuerWarning = (issuer: Address): string =>
  `${issuer} alone can choose arbiters. With a panel of its own accounts it could decide complaints, award itself compensation, and have true evidence found false`

/** The name of a known field; otherwise its ID. */
export const fieldName = (id: Hex): string => [...knownFields.keys()].find(name => fieldId(name) === id) ?? id

export const competenceAt = (manifest: Manifest) =>
  ({ address: railsOf(manifest).competence, abi: competenceCredentialsAbi }) as const

export interface Issuer {
  issuer: Address
  field: Hex
}

/** Who may issue credentials now, in the order of their appointment. */
export async function listIssuers({ client, manifest }: SmallChainReader): Promise<Issuer[]> {
  if (!manifest.rails) return []
  const events = await readEvents(client, {
    ...competenceAt(manifest),
    eventName: 'IssuerSet',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const issuers = new Map<string, Issuer>()
  for (const { args } of events) {
    const key = `${args.issuer} ${args.field}`
    if (args.allowed) issuers.set(key, { issuer: args.issuer, field: args.field })
    else issuers.delete(key)
  }
  return [...issuers.values()]
}

/** Whether an account has the role that appoints issuers and revokes any credential. */
export async function managesIssuers({ client, manifest }: SmallChainReader, account: Address): Promise<boolean> {
  const [isAllowed] = await client.readContract({
    address: manifest.accessManager,
    abi: accessManagerAbi,
    functionName: 'canCall',
    args: [account, competenceAt(manifest).address, toFunctionSelector('function setIssuer(address,bytes32,bool)')],
  })
  return isAllowed
}

export interface CredentialView {
  id: bigint
  holder: Address
  field: Hex
  level: number
  issuer: Address
  /** Unix seconds, exclusive. */
  expiresAt: number
  /** The hash of its file, if it has one. */
  evidenceHash: Hex
  state: 'valid' | 'expired' | 'revoked'
}

/** All credentials, or those of some holders or of one field; oldest first. */
export async function listCredentials(
  { client, manifest }: SmallChainReader,
  filter: { holder?: Address[]; field?: Hex } = {},
): Promise<CredentialView[]> {
  const range = { ...competenceAt(manifest), fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [issued, revoked, { timestamp }] = await Promise.all([
    readEvents(client, { ...range, eventName: 'CredentialIssued', args: filter }),
    readEvents(client, { ...range, eventName: 'CredentialRevoked' }),
    client.getBlock(),
  ])
  const revokedIds = new Set(revoked.map(({ args }) => args.credentialId))
  return issued.map(({ args: { credentialId, holder, field, level, issuer, expiresAt, evidenceHash } }) => {
    const unlessRevoked = timestamp < expiresAt ? 'valid' : 'expired'
    const state = revokedIds.has(credentialId) ? 'revoked' : unlessRevoked
    return { id: credentialId, holder, field, level, issuer, expiresAt, evidenceHash, state }
  })
}

/** The lowest level that counts in a field. Panels draw only arbiters from the level in the terms of complaints. */
export const readMinLevel = async (chain: SmallChainReader, field: Hex): Promise<number> =>
  fieldName(field) === 'arbitration' ? (await deskTerms(chain)).terms.leastLevel : 1

/**
 * Sorts accounts into those that need a credential, and the valid credentials of the others.
 * @throws NexusError `has-credential` if an account has a valid one of another level
 */
export async function findMissingCredentials(
  chain: SmallChainReader,
  accounts: Address[],
  field: Hex,
  level: number,
): Promise<{ missing: Address[]; kept: CredentialView[] }> {
  const kept = (await listCredentials(chain, { holder: accounts, field })).filter(({ state }) => state === 'valid')
  const other = kept.find(one => one.level !== level)
  if (other)
    throw inputError(
      'has-credential',
      `${other.holder} has a valid credential of level ${other.level}: revoke it first with \`nexus credential revoke ${other.id}\``,
      { holder: other.holder, id: `${other.id}` },
    )
  return { missing: accounts.filter(account => !kept.some(({ holder }) => holder === account)), kept }
}

/** Tells whether an account is an issuer of a field, can appoint itself, or neither. */
export async function readIssuerStatus(
  chain: SmallChainReader,
  account: Address,
  field: Hex,
): Promise<{ status: 'issuer' | 'can-appoint' | 'none'; issuers: Address[] }> {
  const issuers = (await listIssuers(chain)).filter(one => one.field === field).map(one => one.issuer)
  if (issuers.includes(account)) return { status: 'issuer', issuers }
  return { status: (await managesIssuers(chain, account)) ? 'can-appoint' : 'none', issuers }
}

/** @throws NexusError `no-such-credential`, `not-valid` */
export async function findValidCredential(chain: SmallChainReader, id: string): Promise<CredentialView> {
  const credential = (await listCredentials(chain)).find(one => `${one.id}` === id)
  if (!credential)
    throw inputError('no-such-credential', `there is no credential "${id}": \`nexus credential show\` lists them`)
  const { state } = credential
  if (state !== 'valid') throw inputError('not-valid', `credential ${id} is ${state} already`, { state })
  return credential
}

/** The issuer and the holder call `revoke`. Any other sender needs the role COMPETENCE for `revokeFor`. */
export const revokeFunction = ({ issuer, holder }: CredentialView, sender: Address | null): 'revoke' | 'revokeFor' =>
  sender === issuer || sender === holder ? 'revoke' : 'revokeFor'

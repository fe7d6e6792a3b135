import { governanceOf } from '@nexus/governance/contracts'
import {
  competenceAt,
  fieldId,
  fieldName,
  findMissingCredentials,
  knownFields,
  listCredentials,
  MAX_LEVEL,
  readIssuerStatus,
  readMinLevel,
  revokeFunction,
} from '@nexus/governance/credentials'
import { createCredential } from '@nexus/governance/identity/credential'
import { toDidPkh } from '@nexus/governance/identity/did'
import { toIssueArguments } from '@nexus/governance/identity/verify'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, type Input, optional, required, requiredList, withDefault } from '../shared/fields.ts'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, openNetwork, withChainErrors } from '../shared/network.ts'
import { emit, listed, type Row } from '../shared/output.ts'
import { reasonHashOf } from '../shared/reason.ts'
import { transact } from '../shared/transact.ts'
import type { Deps, SentCall } from '../shared/write.ts'
import { credentialFile, openSigningKey, writeCredential } from './files.ts'
import { setIssuerCall } from './issuer.ts'
import { ADDRESS, FIELDS, parseHolder, senderSettings, sendOptions } from './options.ts'

const args = { accounts: requiredList('holder', 'Who gets the credential: an address, did:pkh or did:key') }
const fields = {
  field: withDefault(optional('name', FIELDS), 'arbitration'),
  level: optional(
    'n',
    `1 to ${MAX_LEVEL} (default: for arbitration the lowest that panels draw, otherwise 1)`,
    parseLevel,
  ),
  until: required('time', 'When it expires, in UTC, such as 2029-03-01', text => parseUtcSeconds(text)),
  replace: flag(
    'Revoke the valid credential of an account first, and keep its level. In a decision, the account is never without one',
  ),
  out: withDefault(optional('folder', "Folder for each holder's file and QR code"), 'credentials'),
  site: optional('url', "Address of the network's web pages. The QR code then opens the credential there", parseSite),
  signingKey: optional(
    'file',
    'Key of your did:key, created if the file is missing (default: a key for this run only)',
  ),
  ...sendOptions,
}

export const issue = action({
  description:
    'Issue a Verifiable Credential to each account that has no valid one. Only an issuer of the field can; an account with the role COMPETENCE appoints itself first. With --as-calls, the seats issue it.',
  example: `${ADDRESS} --until 2029-03-01 --reason "Ten years as a mediator" ${sending}`,
  args,
  options: fields,
  run: issueCredentials,
})

/** An account keeps a credential that it has, so an interrupted run can be repeated. */
async function issueCredentials(options: Input<typeof args> & Input<typeof fields>): Promise<void> {
  const { accounts, until: expiresAt, out, site } = options
  const field = fieldId(options.field)
  const reasonHash = await reasonHashOf(options)
  const network = await openNetwork(options)
  const { chainId } = network.manifest
  const given = new Map(accounts.map(text => [parseHolder(text, chainId), text.startsWith('did:') ? text : null]))
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  if (expiresAt <= timestamp)
    throw inputError('bad-time', `--until is in the past: it is ${formatUtcSeconds(Number(timestamp))} on this chain`)
  const minLevel = await withChainErrors(() => readMinLevel(network, field))
  const level = options.level ?? minLevel
  const named = [...given.keys()]
  const replaced = options.replace
    ? (await withChainErrors(() => listCredentials(network, { holder: named, field }))).filter(
        ({ state }) => state === 'valid',
      )
    : []
  const { missing: holders, kept } = options.replace
    ? { missing: named, kept: [] }
    : await withChainErrors(() => findMissingCredentials(network, named, field, level))
  const levelOf = (account: Address) =>
    options.level ?? replaced.find(({ holder }) => holder === account)?.level ?? level
  for (const one of kept)
    process.stderr.write(
      `${one.holder} keeps credential ${one.id}, which is valid until ${formatUtcSeconds(one.expiresAt)}\n`,
    )
  if (holders.length === 0)
    return emit(options.json === true, { effects: { holders }, sent: false }, () => 'each has this credential already')

  const use = knownFields.get(fieldName(field))
  const { key, save } = await openSigningKey(options.signingKey)
  const plan = async (deps: Deps): Promise<NamedPlan> => {
    const issuer = options.asCalls ? governanceOf(network.manifest).safe : deps.account.address
    // a decision is carried out days later, so it brings its own appointment
    const appoints = options.asCalls || (await needsAppointment(network, issuer, options.field))
    const claims = {
      chainId,
      contract: competenceAt(network.manifest).address,
      issuer,
      field: options.field,
      validFrom: Number(timestamp),
      validUntil: expiresAt,
      reasonHash,
    }
    const credentials = holders.map(holder =>
      createCredential(
        { ...claims, level: levelOf(holder), holderDid: given.get(holder) ?? toDidPkh(chainId, holder) },
        key,
      ),
    )
    const contract = 'CompetenceCredentials'
    const issues = credentials.flatMap((one): NamedCall[] => [
      ...replaced
        .filter(({ holder }) => holder === one.claims.holder)
        .map(
          (old): NamedCall => ({
            contract,
            function: revokeFunction(old, options.asCalls ? null : issuer),
            args: [old.id, reasonHash],
          }),
        ),
      { contract, function: 'issue', args: toIssueArguments(one) },
    ])
    const files = credentials.map(one => credentialFile(out, one))
    // The files come first: the chain has only their hashes.
    async function writeFiles(): Promise<void> {
      await save?.()
      for (const credential of credentials) await writeCredential(out, credential, site)
    }
    if (options.asCalls && !options.dryRun) await writeFiles()
    const rows: Row[] = [
      ...listed('holders', holders),
      ...listed(
        'replaces',
        replaced.map(
          one => `credential ${one.id} of ${one.holder}, from ${one.issuer}; level ${levelOf(one.holder)} afterwards`,
        ),
      ),
      ['field', `${options.field}: ${use ? `lets the holder ${use}` : 'counts only where a rail or gate asks for it'}`],
      ['level', level < minLevel ? `${level}: too low to be drawn for a panel, which needs ${minLevel}` : `${level}`],
      ['until', formatUtcSeconds(expiresAt)],
      ['issuer', appoints ? `${issuer}, which this appoints first` : issuer],
      ...listed('files', files),
    ]
    return {
      title: 'Issue credentials',
      calls: appoints ? [setIssuerCall(issuer, field, true), ...issues] : issues,
      effects: { holders, field, level, expiresAt, issuer, reasonHash, files },
      rows,
      before: writeFiles,
      after: async sent => `${issuedText(sent)}\nGive each holder their file or QR code from the folder ${out}.`,
    }
  }
  await transact(options, plan, senderSettings(options))
}

function parseLevel(text: string): number {
  if (/^[1-9]$/.test(text) && Number(text) <= MAX_LEVEL) return Number(text)
  throw inputError('bad-level', `invalid --level "${text}": expected a whole number from 1 to ${MAX_LEVEL}`, { text })
}

function parseSite(text: string): string {
  const url = URL.parse(text)
  if (url && /^https?:$/.test(url.protocol)) return url.href
  throw inputError('bad-site', `invalid --site "${text}": expected an address such as https://nexus.example.org`)
}

/** @throws NexusError `not-issuer` if the account is no issuer and cannot appoint itself */
async function needsAppointment(network: CommandNetwork, account: Address, field: string): Promise<boolean> {
  const { status, issuers } = await withChainErrors(() => readIssuerStatus(network, account, fieldId(field)))
  if (status !== 'none') return status === 'can-appoint'
  const ways = [
    ...(issuers.length > 0 ? [`sign as ${issuers.join(' or ')}`] : []),
    network.manifest.governance
      ? 'add --as-calls for a decision of the seats'
      : 'ask whoever deployed the network to run `nexus credential issuer add`',
  ]
  throw inputError('not-issuer', `${account} may not issue credentials of ${field}: ${ways.join(', or ')}`, { issuers })
}

const issuedText = (sent: readonly SentCall[]): string =>
  sent
    .flatMap(({ events }) => events)
    .filter(({ event }) => event === 'CredentialIssued')
    .map(({ args }) => `credential ${args['credentialId']}: ${args['holder']}`)
    .join('\n')

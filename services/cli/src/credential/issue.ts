import { governanceOf } from '@nexus/governance/contracts'
import {
  fieldId,
  fieldName,
  findMissingCredentials,
  knownFields,
  MAX_LEVEL,
  readIssuerStatus,
  readMinLevel,
} from '@nexus/governance/credentials'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type Address, zeroAddress } from 'viem'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { type Input, optional, required, requiredList, withDefault } from '../shared/fields.ts'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { type Network, openNetwork, reading } from '../shared/network.ts'
import { emit, listed, type Row } from '../shared/output.ts'
import { reasonHashOf } from '../shared/reason.ts'
import { parseAddress } from '../shared/suite.ts'
import { transact } from '../shared/transact.ts'
import type { Deps, SentCall } from '../shared/write.ts'
import { setIssuerCall } from './issuer.ts'
import { ADDRESS, FIELDS, senderSettings, sendOptions } from './options.ts'

const args = { accounts: requiredList('holder', 'Accounts that get the credential', parseHolder) }
const fields = {
  field: withDefault(optional('name', FIELDS), 'arbitration'),
  level: optional(
    'n',
    `1 to ${MAX_LEVEL} (default: for arbitration the lowest that panels draw, otherwise 1)`,
    parseLevel,
  ),
  until: required('time', 'When it expires, in UTC, such as 2029-03-01', text => parseUtcSeconds(text)),
  ...sendOptions,
}

export const issue = action({
  description:
    'Issue a credential to each account that has no valid one. Only an issuer of the field can; an account with the role COMPETENCE appoints itself first. With --as-calls, the six institutions issue it.',
  example: `${ADDRESS} --until 2029-03-01 --reason "Ten years as a mediator" ${sending}`,
  args,
  options: fields,
  run: issueCredentials,
})

/** An account keeps a credential that it has, so an interrupted run can be repeated. */
async function issueCredentials(options: Input<typeof args> & Input<typeof fields>): Promise<void> {
  const { accounts, until: expiresAt } = options
  const field = fieldId(options.field)
  const evidenceHash = await reasonHashOf(options)
  const network = await openNetwork(options)
  const { timestamp } = await reading(() => network.client.getBlock())
  if (expiresAt <= timestamp)
    throw inputError('bad-time', `--until is in the past: it is ${formatUtcSeconds(Number(timestamp))} on this chain`)
  const minLevel = await reading(() => readMinLevel(network, field))
  const level = options.level ?? minLevel
  const { missing: holders, kept } = await reading(() =>
    findMissingCredentials(network, [...new Set(accounts)], field, level),
  )
  for (const one of kept)
    process.stderr.write(
      `${one.holder} keeps credential ${one.id}, which is valid until ${formatUtcSeconds(one.expiresAt)}\n`,
    )
  if (holders.length === 0)
    return emit(options.json === true, { effects: { holders }, sent: false }, () => 'each has this credential already')

  const use = knownFields.get(fieldName(field))
  const issues = holders.map(
    (holder): NamedCall => ({
      contract: 'CompetenceCredentials',
      function: 'issue',
      args: [holder, field, level, expiresAt, evidenceHash],
    }),
  )
  const plan = async (deps: Deps): Promise<NamedPlan> => {
    const issuer = options.asCalls ? governanceOf(network.manifest).safe : deps.account.address
    // a decision is carried out days later, so it brings its own appointment
    const appoints = options.asCalls || (await needsAppointment(network, issuer, options.field))
    const rows: Row[] = [
      ...listed('holders', holders),
      ['field', `${options.field}: ${use ? `lets the holder ${use}` : 'counts only where a rail or gate asks for it'}`],
      ['level', level < minLevel ? `${level}: too low to be drawn for a panel, which needs ${minLevel}` : `${level}`],
      ['until', formatUtcSeconds(expiresAt)],
      ['issuer', appoints ? `${issuer}, which this appoints first` : issuer],
    ]
    return {
      title: 'Issue credentials',
      calls: appoints ? [setIssuerCall(issuer, field, true), ...issues] : issues,
      effects: { holders, field, level, expiresAt, issuer, evidenceHash },
      rows,
      after: async sent => issuedText(sent),
    }
  }
  await transact(options, plan, senderSettings(options))
}

function parseLevel(text: string): number {
  if (/^[1-9]$/.test(text) && Number(text) <= MAX_LEVEL) return Number(text)
  throw inputError('bad-level', `invalid --level "${text}": expected a whole number from 1 to ${MAX_LEVEL}`, { text })
}

function parseHolder(text: string): Address {
  const holder = parseAddress(text)
  if (holder === zeroAddress) throw inputError('bad-holder', 'the zero address cannot hold a credential')
  return holder
}

/** @throws NexusError `not-issuer` if the account is no issuer and cannot appoint itself */
async function needsAppointment(network: Network, account: Address, field: string): Promise<boolean> {
  const { status, issuers } = await reading(() => readIssuerStatus(network, account, fieldId(field)))
  if (status !== 'none') return status === 'can-appoint'
  const ways = [
    ...(issuers.length > 0 ? [`sign as ${issuers.join(' or ')}`] : []),
    network.manifest.governance
      ? 'add --as-calls for a decision of the institutions'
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

import { governanceOf } from '@nexus/governance/contracts'
import {
  fieldId,
  fieldName,
  knownFields,
  listCredentials,
  listIssuers,
  MAX_LEVEL,
  managesIssuers,
} from '@nexus/governance/credentials'
import { deskTerms } from '@nexus/governance/grievance/terms'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { type Address, getAddress, type Hex, zeroAddress } from 'viem'
import {
  act,
  type ReasonOptions,
  type RecordCall,
  type RecordPlan,
  reasonHashOf,
  type WriteOptions,
} from '../shared/act-by-role.ts'
import { type Network, openNetwork, reading } from '../shared/network.ts'
import { emit, listed, type Row } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import type { SentCall } from '../shared/write.ts'
import { setIssuerCall } from './issuer.ts'

interface IssueOptions extends WriteOptions, ReasonOptions {
  field: string
  level?: string
  until: string
}

/** Issues a credential to each holder. Who has one already keeps it, so a run that was cut off can be repeated. */
export async function issue(texts: string[], options: IssueOptions): Promise<void> {
  const wanted = [...new Set(texts.map(text => getAddress(parseAddress(text))))]
  if (wanted.includes(zeroAddress)) throw inputError('bad-holder', 'the zero address cannot hold a credential')
  const field = fieldId(options.field)
  const expiresAt = parseUtcSeconds(options.until)
  const evidenceHash = await reasonHashOf(options)
  const network = await openNetwork(options)
  const { timestamp } = await reading(() => network.client.getBlock())
  if (expiresAt <= timestamp)
    throw inputError('bad-time', `--until is in the past: it is ${formatUtcSeconds(Number(timestamp))} on this chain`)
  const isArbiter = fieldName(field) === 'arbitration'
  const minLevel = isArbiter ? (await reading(() => deskTerms(network))).terms.leastLevel : 1
  const level = options.level === undefined ? minLevel : parseLevel(options.level)
  const holders = await withoutCredential(network, wanted, field, level)
  if (holders.length === 0)
    return emit(options.json === true, { effects: { holders }, sent: false }, () => 'each has this credential already')

  const use = knownFields.get(fieldName(field))
  const issues = holders.map(
    (holder): RecordCall => ({
      contract: 'CompetenceCredentials',
      function: 'issue',
      args: [holder, field, level, expiresAt, evidenceHash],
    }),
  )
  const plan = async (_: Network, account: () => Promise<Address>): Promise<RecordPlan> => {
    const issuer = options.asCalls ? governanceOf(network.manifest).safe : await account()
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
  await act(options, plan, { restricted: options.asCalls === true })
}

function parseLevel(text: string): number {
  if (/^[1-9]$/.test(text) && Number(text) <= MAX_LEVEL) return Number(text)
  throw inputError('bad-level', `invalid --level "${text}": expected a whole number from 1 to ${MAX_LEVEL}`, { text })
}

/** @throws NexusError `has-credential` if somebody has a valid one of another level */
async function withoutCredential(network: Network, wanted: Address[], field: Hex, level: number): Promise<Address[]> {
  const all = await reading(() => listCredentials(network, { holder: wanted, field }))
  const held = all.filter(({ state }) => state === 'valid')
  const other = held.find(one => one.level !== level)
  if (other)
    throw inputError(
      'has-credential',
      `${other.holder} has a valid credential of level ${other.level}: revoke it first with \`nexus credential revoke ${other.id}\``,
      { holder: other.holder, id: `${other.id}` },
    )
  for (const { holder, id, expiresAt } of held)
    process.stderr.write(`${holder} keeps credential ${id}, which is valid until ${formatUtcSeconds(expiresAt)}\n`)
  return wanted.filter(account => !held.some(({ holder }) => holder === account))
}

/** @throws NexusError `not-issuer` if the account is no issuer and cannot appoint itself */
async function needsAppointment(network: Network, account: Address, field: string): Promise<boolean> {
  const issuers = (await listIssuers(network)).filter(one => one.field === fieldId(field)).map(one => one.issuer)
  if (issuers.includes(account)) return false
  if (await managesIssuers(network, account)) return true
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

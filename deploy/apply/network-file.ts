/** Reads the network file, and refuses what is wrong in it on any chain. */

import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { observatorySchema } from '@nexus/evidence/observatory/config'
import { relayerSchema } from '@nexus/evidence/relayer/config'
import { watchSchema } from '@nexus/governance/watch/config'
import { inputError } from '@nexus/kit/errors'
import { explainIssues } from '@nexus/kit/issues'
import { readJsonFile } from '@nexus/kit/read-file'
import { DAY } from '@nexus/kit/time'
import { deskSchema } from '@nexus/payments/desk/settings'
import { bridgeSchema, memberSchema } from '@nexus/payments/formats/config/bridge'
import { settingsSchema as gasPayerSchema } from '@nexus/payments/payouts/passkeys/config'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { describeName, resolveName } from '@nexus/runtime/files/own-names'
import { chooseSignerForm } from '@nexus/runtime/signer/schema'
import { z } from 'zod'
import { replaceNames } from '../engine/named-ids.ts'
import { listSecretPlaces } from '../engine/secrets.ts'
import { names } from './folder.ts'
import { checkMirrors, findCoverFields } from './mirrors/entries.ts'
import { isObject, listLeaves, readPath } from './overlay.ts'
import { checkCountry } from './payments/schema.ts'
import { withRails } from './rails.ts'
import { listOwnOperators, type NetworkFile, networkSchema, ownOperatorSchema, partnerSchema } from './schema.ts'
import { checkSystems } from './systems.ts'

export const badNetwork = (fileName: string, ...problems: string[]) =>
  inputError('bad-network', `${fileName}: ${problems.slice(0, 10).join('; ')}`, { file: fileName, problems })

/** @param say tells what a name in the file stands for @throws NexusError `bad-network` */
export function readNetworkFile(fileName: string, say?: (line: string) => void): NetworkFile {
  let json: unknown
  try {
    json = readJsonFile(fileName)
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException // readJsonFile throws only errors
    throw badNetwork(
      fileName,
      code === 'ENOENT' ? 'no such file: `nexus deploy init` writes one' : `not JSON: ${message}`,
    )
  }
  return withRails(parseNetworkFile(withPoolIds(json, fileName, say), fileName), fileName)
}

/** An offer can name a pool that was created from the network's folder. */
function withPoolIds(json: unknown, fileName: string, say?: (line: string) => void): unknown {
  const folder = path.dirname(fileName)
  function toId(word: string): string {
    const manifest = readManifest(path.join(folder, names.manifest))
    const note = resolveName(word, { kinds: ['pool'], manifest, folder })
    say?.(describeName(word, note))
    return note.id
  }
  const place = ['payments', 'premiums', 'offers', '*', 'pool']
  return replaceNames(json, place, toId, problem => badNetwork(fileName, problem))
}

/** @throws NexusError `bad-network` with the place of each problem */
export function parseNetworkFile(json: unknown, fileName: string): NetworkFile {
  const ofCovers = findCoverFields(json)
  if (ofCovers.length > 0) throw badNetwork(fileName, ...ofCovers)
  const parsed = networkSchema.safeParse(json)
  if (!parsed.success) {
    const issues = parsed.error.issues.flatMap(issue => narrowIssue(issue, json))
    throw badNetwork(fileName, ...explainIssues(new z.ZodError(issues), json))
  }
  checkNetworkFile(parsed.data, fileName, json)
  return parsed.data
}

/** The rules that the schema cannot state. @param json as it was written @throws NexusError `bad-network` */
export function checkNetworkFile(file: NetworkFile, fileName: string, json?: unknown): void {
  const own = listOwnOperators(file)
  const problems = [
    ...findSecrets(json),
    ...checkSystems(file, json ?? file),
    ...(file.payments ? checkCountry(file.payments) : []),
    ...checkMirrors(file),
    ...checkDay('arbiters.until', file.arbiters?.until),
    ...(file.seats ?? []).flatMap(({ until }, n) => checkDay(`seats.${n}.until`, until)),
    ...findRepeats(own.map(({ name }) => name)).map(name => `two operators are named ${name}`),
    ...own
      .filter(({ name }) => /^payments$|-member$/.test(name))
      .map(({ name }) => `an operator cannot be named ${name}: that name is for payments`),
    ...(file.contacts && own.some(({ name }) => name === names.watcher)
      ? [`an operator cannot be named ${names.watcher}: that service tells the contacts`]
      : []),
    ...(file.gasPayer && own.some(({ name }) => name === names.gasPayer)
      ? [`an operator cannot be named ${names.gasPayer}: a service has that name`]
      : []),
    ...findRepeats(Object.values(file.safes ?? {}).flatMap(one => one.address ?? [])).map(
      one => `safes has ${one} twice`,
    ),
    ...findRepeats(file.arbiters?.accounts ?? []).map(account => `arbiters.accounts has ${account} twice`),
    ...Object.entries(file.settings).flatMap(([name, settings]) => checkSettings(file, name, settings)),
    ...['manifest', 'rpcUrls']
      .filter(key => key in file.site.settings)
      .map(key => `apply writes site.settings.${key}: remove it`),
  ]
  if (file.rules.challengeWindow < 3_600 || file.rules.challengeWindow > 30 * DAY)
    problems.push('rules.challengeWindow must be from 1 hour to 30 days')
  if (file.run === 'helm' && file.site.listen)
    problems.push('the chart does not serve the site: remove site.listen, and publish the folder yourself')
  if (file.run === 'helm' && (file.backup || file.heartbeat))
    problems.push("the chart has no backup and no heartbeat: remove these fields, and use your cluster's")
  if (file.trustee && (file.run === 'helm' || !file.payments?.premiums))
    problems.push('"trustee" needs the book of payments.premiums, on a node that the chart does not run')
  if (file.trustee && file.trustee.keyFile === file.backup?.keyFile)
    problems.push('trustee.keyFile is the key of your backups, which opens every key of the node: make another')
  if (problems.length > 0) throw badNetwork(fileName, ...problems)
}

const checkDay = (field: string, day: string | undefined): string[] =>
  z.iso.date().optional().safeParse(day).success ? [] : [`${field}: the calendar has no ${day}`]

export const findRepeats = <T>(items: readonly T[]): T[] => [
  ...new Set(items.filter((one, n) => items.indexOf(one) < n)),
]

/** Operators and signers have several forms. Their fields say which one the author meant. */
function narrowIssue(issue: z.core.$ZodIssue, json: unknown): z.core.$ZodIssue[] {
  const entry = readPath(json, issue.path)
  const isSigner = issue.path.at(-1) === 'signer'
  const isOperator = issue.path.length === 2 && issue.path[0] === 'operators'
  if (issue.code !== 'invalid_union' || !(isSigner || isOperator) || !isObject(entry)) return [issue]
  const operatorForm = 'card' in entry ? partnerSchema : ownOperatorSchema
  const { error } = (isSigner ? chooseSignerForm(entry) : operatorForm).safeParse(entry)
  return (
    error?.issues.flatMap(inner => narrowIssue({ ...inner, path: [...issue.path, ...inner.path] }, json)) ?? [issue]
  )
}

/** The address of a dataset is part of the public evidence. The step that publishes it looks for keys. */
const DATASET_URL = /^(sources|feeds)\.[^.]+\.url(\.\d(\.url)?)?$/

const findSecrets = (json: unknown): string[] =>
  listSecretPlaces(json, DATASET_URL).map(
    name =>
      `${name} seems to contain a key, and this file must have no secret: give your own endpoint ${name.startsWith('mirrors.') ? 'in "rpcFile"' : 'with --rpc'}, and other keys in a "loginFile", "urlFile" or "secretFile"`,
  )

const MANAGED =
  /^(operator|account|sources|publish|lists\.publish|tls|relayerConfig|providers|contactsFile|manifestFile|network\.(source|accessManager)|chain\.(chainId|registry|fiatOrders|payoutRuns|rpcUrls)|mirrors\.[^.]+\.(outbox|feeds|chain\.(chainId|mirror|rpcUrls)))(\.|$)/
const MANAGED_ON_DESK = /^payouts\.(bridge|account)(\.|$)/

/** Checks a part of a configuration with the service's own schema. */
function checkSettings(file: NetworkFile, name: string, settings: Record<string, unknown>): string[] {
  const schemas = new Map<string, z.ZodType>([
    ['keeper', keeperSchema],
    ['watcher', watchSchema],
    ['relayer', relayerSchema],
    ['observatory', observatorySchema],
    ['payments', bridgeSchema],
    ['desk', deskSchema],
    ['gas-payer', gasPayerSchema],
    ['payment-member', memberSchema],
  ])
  for (const own of listOwnOperators(file))
    schemas
      .set(own.name, relayerSchema)
      .set(`${own.name}-observatory`, observatorySchema)
      .set(`${own.name}-member`, memberSchema)
  const schema = schemas.get(name)
  if (!schema) return [`settings.${name} names no service; use one of: ${[...schemas.keys()].join(', ')}`]
  const issues =
    schema.safeParse(settings).error?.issues.filter(({ path }) => readPath(settings, path) !== undefined) ?? []
  const placed = issues.map(issue => ({ ...issue, path: ['settings', name, ...issue.path] }))
  const managed = listLeaves(settings)
    .map(path => path.join('.'))
    .filter(path => (schema === deskSchema ? MANAGED_ON_DESK : MANAGED).test(path))
  return [
    ...(placed.length > 0 ? explainIssues(new z.ZodError(placed), file) : []),
    ...managed.map(path => `apply writes settings.${name}.${path}: remove it`),
  ]
}

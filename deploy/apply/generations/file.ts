/** The network file as each generation of contracts sees it. */
import { isDeepStrictEqual } from 'node:util'
import { DAY, parseUtcSeconds } from '@nexus/kit/time'
import { badNetwork, checkNetworkFile } from '../network-file.ts'
import { mergeSettings, readPath, type Settings } from '../overlay.ts'
import { listOwnOperators, type NetworkFile } from '../schema.ts'

export const PORTS_PER_GENERATION = 100
/** Leaves room for the suffix. */
const MAX_STEM_LENGTH = 22
/** Two services cannot share these. */
const EXCLUSIVE_SETTINGS = ['listen.port', 'probes.port', 'url', 'vault', 'book', 'databaseUrl', 'packs.s3']
/** One of each serves all generations. */
const SHARED_SERVICES = ['watcher', 'gas-payer']

const isShared = (first: unknown, later: unknown): boolean =>
  first !== undefined && isDeepStrictEqual(first, later ?? first)

export const suffixOf = (generation: number): string => `-g${generation}`

export const countGenerations = ({ generations = {} }: NetworkFile): number =>
  Math.max(1, ...Object.keys(generations).map(Number))

/** The end of the day `otherPoolsUntil`, in unix seconds. */
export function findOtherPoolsEnd({ generations }: NetworkFile, generation: number): number | undefined {
  const day = generations?.[generation]?.otherPoolsUntil
  return day === undefined ? undefined : parseUtcSeconds(day) + DAY
}

/**
 * Only one process may send from an account. So a later generation gets the same services with other keys, names and ports.
 * @throws NexusError `bad-network` for what cannot be derived
 */
export function deriveFile(file: NetworkFile, fileName: string, generation: number): NetworkFile {
  const { retired: _, otherPoolsUntil: __, ...own } = file.generations?.[generation] ?? {}
  const place = `generations.${generation}`
  if (generation === 1) {
    if (Object.keys(own).length > 0)
      throw badNetwork(
        fileName,
        `${place} takes only "retired" and "otherPoolsUntil": the rest of the file describes the first generation`,
      )
    return file
  }
  const port = own.port ?? file.port + PORTS_PER_GENERATION * (generation - 1)
  const rename = (name: string) => `${name.slice(0, MAX_STEM_LENGTH)}${suffixOf(generation)}`
  const movePort = (text: string) => {
    const url = new URL(text)
    url.port = `${Number(url.port || (url.protocol === 'https:' ? 443 : 80)) + port - file.port}`
    return url.href.replace(/\/$/, '')
  }
  const operators =
    own.operators ??
    file.operators.map(one => {
      if ('card' in one)
        return {
          ...one,
          card: one.card.replace(/(\.json)?$/i, `${suffixOf(generation)}$1`),
          member: one.member && movePort(one.member),
        }
      if (one.store || one.signer)
        throw badNetwork(
          fileName,
          `${one.name} cannot share its "store" or "signer" with its successor: list the new operators in ${place}.operators`,
        )
      return { ...one, name: rename(one.name), url: movePort(one.url) }
    })

  for (const first of listOwnOperators(file))
    for (const later of listOwnOperators({ ...file, operators }))
      for (const field of ['name', 'signer', 'store'] as const)
        if (later[field] && isShared(first[field], later[field]))
          throw badNetwork(
            fileName,
            `${place}.operators: ${later.name} needs another ${field} than ${first.name} of generation 1`,
          )

  const settings: Record<string, Settings> = { ...own.settings }
  for (const [service, inherited] of Object.entries(file.settings)) {
    const operator = listOwnOperators(file).find(({ name }) => name === service.replace(/-(member|observatory)$/, ''))
    if (SHARED_SERVICES.includes(service) || (operator && own.operators)) continue
    const name = operator ? service.replace(operator.name, rename(operator.name)) : service
    const shared = EXCLUSIVE_SETTINGS.find(path =>
      isShared(readPath(inherited, path.split('.')), readPath(settings[name], path.split('.'))),
    )
    if (shared)
      throw badNetwork(
        fileName,
        `two services cannot share settings.${service}.${shared}: add another in ${place}.settings.${name}`,
      )
    settings[name] = mergeSettings(inherited, settings[name])
  }
  for (const service of ['keeper', 'desk', 'payments'] as const)
    if (isShared(file[service]?.signer, own[service]?.signer))
      throw badNetwork(fileName, `two services cannot share ${service}.signer: add another in ${place}.${service}`)
  const payments = file.payments && {
    ...file.payments,
    signer: own.payments?.signer,
    funding: own.payments?.funding ?? file.payments.funding,
  }
  const derived = {
    ...file,
    keeper: own.keeper,
    desk: own.desk,
    port,
    operators,
    settings,
    payments,
    contacts: undefined,
    gasPayer: undefined,
  }
  checkNetworkFile(derived, `${fileName}: ${place}`)
  return derived
}

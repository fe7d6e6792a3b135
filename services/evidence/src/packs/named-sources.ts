/** Datasets that describe a live service, and the feeds that are made from them. */
import { canonicalJson } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import type { DatasetEntry } from './manifest.ts'
import type { Choice, Service, Variable } from './service.ts'

export type NamedSource = DatasetEntry & { service: Service }
/** By name; `variable` names one of the service's variables. */
export type Choices = Readonly<Record<string, string>>

export interface Datasets {
  datasets(): readonly DatasetEntry[]
}
type Described = Pick<NamedSource, 'id' | 'options' | 'service'>

/** The choice that is the start of an address, for a source that everyone runs on a server of their own. */
const SERVER = 'server'
/** The seller weighs a quick payout against revised values, so the description only has its default. */
const FINAL_AFTER = 'finalAfterDays'
/** No parser takes a longer option, and matching one can take quadratic time. */
const MAX_OPTION_LENGTH = 2_000
const PLACEHOLDER = /\{([a-z][a-zA-Z]*)\}/g

export const namedSources = (catalogue: Datasets): readonly NamedSource[] =>
  catalogue.datasets().filter((dataset): dataset is NamedSource => dataset.service !== undefined)

/** @throws NexusError `unknown-source` */
export function namedSource(catalogue: Datasets, name: string): NamedSource {
  const all = namedSources(catalogue)
  const found = all.find(({ id }) => id === name)
  if (found !== undefined) return found
  const known = all.map(({ id }) => id)
  throw inputError('unknown-source', `unknown source "${name}"; use one of: ${known.join(', ')}`, { known })
}

/** The reader of storm tracks, which only the source `variables` has. */
export const TRACKS = 'storms'

/** Whether a source publishes the tracks of all storms, in which each feed names its own site. */
export const isTrackSource = ({ adapter }: DatasetEntry): boolean => adapter === TRACKS

/** The publisher's address. Null for a source that has no public server. */
export const publisherUrl = ({ access }: DatasetEntry): string | null =>
  access.kind === 'http' ? access.baseUrl : null

/** Whether an operator can get a dataset without listing it under `sources`. */
export const needsNoSetup = (dataset: DatasetEntry): boolean =>
  dataset.service === undefined ||
  (dataset.componentId === undefined &&
    publisherUrl(dataset) !== null &&
    dataset.options['address'] !== undefined &&
    !dataset.service.login?.required)

/**
 * The description behind a feed's source, or a plan's. Its address decides where there is one: a table of the user's can have the name of a
 * source too.
 */
export function findNamedSource(
  catalogue: Datasets,
  { dataset, options }: { dataset: string; options: Params },
): NamedSource | null {
  // A marketplace pack describes its own datasets only, whatever their address.
  const ofPack = namedSources(catalogue).find(({ id, componentId }) => componentId !== undefined && id === dataset)
  if (ofPack) return ofPack
  const candidates = namedSources(catalogue).filter(source => {
    if (source.componentId !== undefined) return false
    const url = publisherUrl(source)
    if (hasOwnServer(source)) return dataset.startsWith(`${source.id}-at-`)
    if (url !== null && options['address'] !== undefined) return `${options['address']}`.startsWith(asFolder(url))
    return dataset === source.id && source.options['address'] === undefined
  })
  return candidates.find(source => choicesIn(source, options) !== null) ?? candidates[0] ?? null
}

/** Such a source has one dataset for each server, so that an operator can list several. */
export const hasOwnServer = ({ service }: Described): boolean => Object.hasOwn(service.choices, SERVER)

export interface BoundSource {
  dataset: string
  options: Params
  /** With their defaults, and the name of the variable. */
  choices: Choices
  variable: Variable
}

/** All that a user can choose. */
export const choiceNames = ({ service }: Described): readonly string[] => [
  'variable',
  ...Object.keys({ ...service.choices, ...service.extras }),
  FINAL_AFTER,
]

export const exampleChoices = ({ choices }: Service): Choices =>
  Object.fromEntries(Object.entries(choices).map(([name, { example }]) => [name, example]))

/** What a new design chooses unless its author says otherwise. */
export const defaultExtras = ({ extras = {} }: Service): Choices =>
  Object.fromEntries(
    Object.entries(extras).flatMap(([name, extra]) => (extra.default === undefined ? [] : [[name, extra.default]])),
  )

/** The answer that leaves an extra out. */
const NONE = 'none'

/** The description as it is, and with each of its extras as an ordinary choice. */
export function listVariants({ id, options, service: { extras = {}, ...service } }: Described): Described[] {
  const variants = Object.entries(extras).map(([name, { options: own, ...choice }]) => ({
    id,
    options: { ...options, ...own },
    service: { ...service, choices: { ...service.choices, [name]: choice } },
  }))
  return [{ id, options, service }, ...variants]
}

/** The dataset and the parser's options of a feed on a named source. @throws NexusError `bad-param` */
export function bindSource(described: Described, given: Choices): BoundSource {
  const extra = Object.keys(described.service.extras ?? {}).findIndex(name => (given[name] ?? NONE) !== NONE)
  const source = listVariants(described)[extra + 1] ?? described
  const { id, service } = source
  const known = choiceNames(described)
  const unknown = Object.keys(given).find(name => !known.includes(name))
  if (unknown !== undefined) throw badChoice(unknown, `${id} has no "${unknown}"; use one of: ${known.join(', ')}`)
  const names = Object.keys(service.variables)
  const name = given['variable'] ?? names[0] ?? ''
  const variable = names.includes(name) ? service.variables[name] : undefined
  if (variable === undefined)
    throw badChoice('variable', `${id} has no variable "${name}"; use one of: ${names.join(', ')}`)
  const chosen = Object.fromEntries(
    Object.entries(service.choices).map(([key, choice]) => [key, readChoice(id, key, choice, given[key])]),
  )
  const days = given[FINAL_AFTER]
  if (days !== undefined && !/^\d{1,3}$/.test(days))
    throw badChoice(FINAL_AFTER, `invalid ${FINAL_AFTER} "${days}": expected a number of days, such as 30`)
  const server = chosen[SERVER]?.replace(/^https?:\/\//, '').toLowerCase()
  return {
    dataset: server === undefined ? id : `${id}-at-${server.replace(/[^a-z0-9]+/g, '-').replace(/-$/, '')}`,
    options: { ...fill(templateFor(source, name), chosen), ...(days !== undefined && { [FINAL_AFTER]: Number(days) }) },
    choices: { variable: name, ...chosen, ...(days !== undefined && { [FINAL_AFTER]: days }) },
    variable,
  }
}

/** The choices that give exactly these options; null if none do. */
export function choicesIn(source: Described, options: Params): Choices | null {
  return (
    listVariants(source)
      .map(variant => matchChoices(variant, options))
      .find(Boolean) ?? null
  )
}

function matchChoices(source: Described, { [FINAL_AFTER]: _, ...options }: Params): Choices | null {
  const { choices, variables } = source.service
  for (const variable of Object.keys(variables)) {
    const { [FINAL_AFTER]: __, ...template } = templateFor(source, variable)
    const found = readPlaceholders(template, options, choices)
    if (found === null) continue
    const isValid = Object.entries(choices).every(([name, choice]) => fits(choice, found[name] ?? choice.example))
    if (isValid && canonicalJson(fill(template, found)) === canonicalJson(options)) return { variable, ...found }
  }
  return null
}

/** The choices in a link that the user copied from the publisher. @throws NexusError `bad-param` */
export function choicesInLink({ id, options, service }: Described, link: string): Choices {
  const address = `${options['address']}`
  const found = readPlaceholders({ address }, { address: link }, service.choices)
  if (found !== null) return found
  throw badChoice('address', `"${link}" is not an address of ${id}, which has the form ${address}`)
}

const asFolder = (url: string): string => url.replace(/\/?$/, '/')
const badChoice = (param: string, message: string) => inputError('bad-param', message, { param })
const fits = ({ pattern }: Choice, text: string): boolean => new RegExp(`^(?:${pattern})$`, 'u').test(text)

function readChoice(id: string, name: string, choice: Choice, given: string | undefined): string {
  const text = (name === SERVER ? given?.replace(/\/+$/, '') : given) ?? choice.default
  const help = `${choice.description}, such as ${choice.example}`
  if (text === undefined) throw badChoice(name, `${id} needs ${name}=: ${help}`)
  if (!fits(choice, text)) throw badChoice(name, `invalid ${name} "${text}" for ${id}: expected ${help}`)
  return text
}

/** The options of one variable, with the user's choices still open. */
function templateFor({ options, service }: Described, name: string): Params {
  const variable = service.variables[name]
  const [min = '', max = ''] = variable?.range?.map(String) ?? []
  const words = { code: variable?.code ?? '', unit: variable?.unit ?? '{unit}', min, max }
  return fill({ ...options, ...variable?.options }, words)
}

/** Other placeholders, such as `{first}`, stay for the request. */
const fill = (template: Params, words: Choices): Params =>
  Object.fromEntries(
    Object.entries(template).map(([option, value]) => {
      if (typeof value !== 'string') return [option, value]
      const filled = value.replace(PLACEHOLDER, (all, name: string) => {
        const word = Object.hasOwn(words, name) ? words[name] : undefined
        if (word === undefined) return all
        return option === 'address' && name !== SERVER ? encodeURIComponent(word) : word
      })
      return [option, filled]
    }),
  )

/** What stands in the options where the template has a choice. */
function readPlaceholders(template: Params, options: Params, choices: Service['choices']): Choices | null {
  const found: Record<string, string> = {}
  for (const [option, value] of Object.entries(template)) {
    if (typeof value !== 'string') continue
    const names: string[] = []
    // the odd parts are the names of placeholders
    const parts = value.split(PLACEHOLDER).map((part, n) => {
      if (n % 2 === 0) return literally(part)
      if (!Object.hasOwn(choices, part)) return literally(`{${part}}`)
      names.push(part)
      return option === 'address' && part !== SERVER ? '([^&/?]*?)' : '([^;]*?)'
    })
    if (`${options[option]}`.length > MAX_OPTION_LENGTH) return null
    const match = new RegExp(`^${parts.join('')}$`).exec(`${options[option]}`)
    if (match === null) return null
    for (const [n, name] of names.entries()) {
      const text = match[n + 1] ?? ''
      found[name] ??= option === 'address' && name !== SERVER ? decoded(text) : text
    }
  }
  return found
}

const literally = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

function decoded(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text // filled in again, it is another text, so it matches nothing
  }
}

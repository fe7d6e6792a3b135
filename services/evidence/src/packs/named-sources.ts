/** Datasets that describe a live service, and the feeds that are made from them. */
import { canonicalJson } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Params } from '@nexus/kit/observation'
import type { DatasetEntry } from './manifest.ts'
import type { Choice, Service } from './service.ts'

export type NamedSource = DatasetEntry & { service: Service }
/** By name; `variable` names one of the service's variables. */
export type Choices = Readonly<Record<string, string>>

interface Datasets {
  datasets(): readonly DatasetEntry[]
}
type Described = Pick<NamedSource, 'id' | 'options' | 'service'>

/** The choice that is the start of an address, for a source that everyone runs on a server of their own. */
const SERVER = 'server'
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

/** The publisher's address. Null for a source that has no public server. */
export const publisherUrl = ({ access }: DatasetEntry): string | null =>
  access.kind === 'http' ? access.baseUrl : null

/** The description behind a feed's source, or a plan's: by its dataset, or else by its address. */
export function findNamedSource(catalogue: Datasets, source: { dataset: string; options: Params }): NamedSource | null {
  const all = namedSources(catalogue)
  const address = `${source.options['address'] ?? ''}`
  const isAt = (url: string | null) => url !== null && address.startsWith(asFolder(url))
  return (
    all.find(one => isDatasetOf(one, source.dataset)) ??
    all.find(one => isAt(publisherUrl(one)) && choicesIn(one, source.options) !== null) ??
    all.find(one => isAt(publisherUrl(one))) ??
    null
  )
}

/** A source without a public server has one dataset for each server, so that an operator can list several. */
export const isDatasetOf = ({ id, service }: Described, dataset: string): boolean =>
  dataset === id || (Object.hasOwn(service.choices, SERVER) && dataset.startsWith(`${id}-at-`))

/** The dataset and the parser's options of a feed on a named source. @throws NexusError `bad-param` */
export function bindSource(source: Described, given: Choices): { dataset: string; options: Params; choices: Choices } {
  const { id, service } = source
  const known = ['variable', ...Object.keys(service.choices)]
  const unknown = Object.keys(given).find(name => !known.includes(name))
  if (unknown !== undefined) throw badChoice(unknown, `${id} has no "${unknown}"; use: ${known.join(', ')}`)
  const variables = Object.keys(service.variables)
  const variable = given['variable'] ?? variables[0] ?? ''
  if (!variables.includes(variable))
    throw badChoice('variable', `${id} has no variable "${variable}"; use one of: ${variables.join(', ')}`)
  const chosen = Object.fromEntries(
    Object.entries(service.choices).map(([name, choice]) => [name, readChoice(id, name, choice, given[name])]),
  )
  const server = chosen[SERVER]?.replace(/^https?:\/\//, '').toLowerCase()
  return {
    dataset: server === undefined ? id : `${id}-at-${server.replace(/[^a-z0-9]+/g, '-').replace(/-$/, '')}`,
    options: fill(templateFor(source, variable), chosen),
    choices: { variable, ...chosen },
  }
}

/** The choices that give exactly these options; null if none do. */
export function choicesIn(source: Described, options: Params): Choices | null {
  for (const variable of Object.keys(source.service.variables)) {
    const found = readPlaceholders(templateFor(source, variable), options, source.service.choices)
    if (found === null) continue
    const { choices } = source.service
    const examples = Object.fromEntries(Object.entries(choices).map(([name, { example }]) => [name, example]))
    const all = { ...examples, ...found }
    if (!Object.entries(choices).every(([name, choice]) => fits(choice, all[name] ?? ''))) continue
    if (canonicalJson(fill(templateFor(source, variable), all)) === canonicalJson(options))
      return { variable, ...found }
  }
  return null
}

/** The options with which a mirror is asked instead of the publisher. The feed keeps the publisher's address. */
export function atMirror(source: NamedSource, options: Params, mirror: string | null): Params {
  const [published, { address }] = [publisherUrl(source), options]
  if (mirror === null || published === null || typeof address !== 'string') return options
  const isPublishers = address.startsWith(asFolder(published)) && !address.startsWith(asFolder(mirror))
  return isPublishers ? { ...options, address: asFolder(mirror) + address.slice(asFolder(published).length) } : options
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
  return fill({ ...options, ...variable?.options }, { code: variable?.code ?? '', unit: variable?.unit ?? '{unit}' })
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

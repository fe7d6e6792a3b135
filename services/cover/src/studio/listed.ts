/** The only sources that a node reads for the studio. No address of a request is ever added to them. */
import type { ObservatoryConfig } from '@nexus/evidence/observatory/config'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { accessOf, type SourceAccess } from '@nexus/evidence/packs/fetch'
import { needsNoSetup } from '@nexus/evidence/packs/named-sources'
import type { Sources } from '@nexus/evidence/packs/sources-config'
import { inputError } from '@nexus/kit/errors'

/** A source with a login is listed only by its name in `studio.datasets`. @throws NexusError `bad-config` */
export function listSources(
  catalogue: Catalogue,
  { sources, usesCatalogue, studio }: Pick<ObservatoryConfig, 'sources' | 'usesCatalogue' | 'studio'>,
): Sources {
  const published = catalogue.datasets().filter(one => one.access.kind === 'http' && needsNoSetup(one))
  const builtIn = usesCatalogue === false ? [] : published.map(one => [one.id, accessOf(one)] as const)
  const all = new Map([...builtIn, ...Object.entries(sources)])
  const unknown = studio?.datasets?.find(name => !all.has(name))
  if (unknown !== undefined)
    throw inputError('bad-config', `studio.datasets: unknown "${unknown}"; use some of: ${[...all.keys()].join(', ')}`)
  const hasLogin = (access: SourceAccess) => 'loginFile' in access && access.loginFile !== undefined
  return Object.fromEntries([...all].filter(([name, access]) => studio?.datasets?.includes(name) ?? !hasLogin(access)))
}

/** @throws NexusError `not-listed` */
export function requireListed(listed: Sources, dataset: string): SourceAccess {
  const access = Object.hasOwn(listed, dataset) ? listed[dataset] : undefined
  if (access !== undefined) return access
  throw inputError(
    'not-listed',
    `this node does not read the dataset ${JSON.stringify(dataset.slice(0, 64))}: ask the operators to add it, or use one of: ${Object.keys(listed).join(', ')}`,
  )
}

/** Puts the dataset's name in place of each path and address of the configuration. */
export function redact(listed: Sources, message: string): string {
  const hidden = Object.entries(listed).flatMap(([name, access]) =>
    locations(access).flatMap(text => (text ? { name, text } : [])),
  )
  return hidden
    .sort((a, b) => b.text.length - a.text.length)
    .reduce((rest, { name, text }) => rest.replaceAll(text, `[${name}]`), message)
}

function locations(access: SourceAccess) {
  if (access.kind === 'pinned') return [access.path]
  if (access.kind === 'evidence') return []
  return access.kind === 'stations' ? access.receivers : [access.baseUrl, access.loginFile]
}

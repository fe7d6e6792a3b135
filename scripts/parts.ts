interface Component {
  'bom-ref': string
  name: string
  version: string
  scope?: string
  properties?: { name: string; value: string }[]
}

/** The fields that we use of the list that `npm sbom` writes (CycloneDX). */
interface Parts {
  serialNumber?: string
  metadata: { timestamp: string; component: Component }
  components: Component[]
  dependencies: { ref: string; dependsOn: string[] }[]
}

/** In dist/package.json: the packages whose code is in ours, and those that it fetches when a command needs them. */
interface Contents {
  parts: readonly string[]
  fetched: Record<string, string>
}

/** To npm, all packages are tools for development, since their code is built into ours. */
const DEVELOPMENT = 'cdx:npm:package:development'

/**
 * Of all packages in a checkout, those that are in the package that people install. The same commit gives the same list.
 * @throws Error if npm does not know one of them
 */
export function partsOf({ serialNumber: _, ...all }: Parts, { parts, fetched }: Contents, committedAt: string): Parts {
  const optional = Object.entries(fetched).map(([name, version]) => `${name}@${version}`)
  const wanted = new Set([...parts, ...optional])
  const components = all.components
    .filter(component => wanted.delete(component['bom-ref']))
    .map(({ properties = [], ...component }) => ({
      ...component,
      scope: optional.includes(component['bom-ref']) ? 'optional' : 'required',
      properties: properties.filter(({ name }) => name !== DEVELOPMENT),
    }))
  if (wanted.size > 0) throw new Error(`npm sbom does not list ${[...wanted].join(', ')}`)
  const own = all.metadata.component
  const refs = new Set([own['bom-ref'], ...components.map(component => component['bom-ref'])])
  return {
    ...all,
    // npm takes the name of the folder
    metadata: { ...all.metadata, timestamp: committedAt, component: { ...own, name: 'nexus' } },
    components,
    dependencies: all.dependencies
      .filter(({ ref }) => refs.has(ref))
      .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter(one => refs.has(one)) })),
  }
}

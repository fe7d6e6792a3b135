/** Apply owns some settings of a JSON file. Those that people or other commands added stay. */
export type Settings = Record<string, unknown>
export type Path = readonly string[]

export const isObject = (value: unknown): value is Settings =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

export const readPath = (document: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce((node, key) => (node instanceof Object ? Reflect.get(node, key) : undefined), document)

/** The paths of all values but objects. A list is one value. */
export const listLeaves = (settings: Settings): string[][] =>
  Object.entries(settings).flatMap(([key, value]) => {
    if (value === undefined) return []
    return isObject(value) ? listLeaves(value).map(path => [key, ...path]) : [[key]]
  })

/** Later layers win. An undefined value changes nothing. */
export function mergeSettings(...layers: (Settings | undefined)[]): Settings {
  const merged = new Map<string, unknown>()
  for (const [key, value] of layers.flatMap(layer => Object.entries(layer ?? {}))) {
    const below = merged.get(key)
    if (isObject(value)) merged.set(key, mergeSettings(isObject(below) ? below : {}, value))
    else if (value !== undefined) merged.set(key, value)
  }
  return Object.fromEntries(merged)
}

/** Also removes the objects that become empty. */
function removePath(settings: Settings, [key = '', ...rest]: Path): Settings {
  const { [key]: value, ...others } = settings
  if (rest.length === 0) return others
  if (!isObject(value)) return settings
  const left = removePath(value, rest)
  return Object.keys(left).length > 0 ? { ...settings, [key]: left } : others
}

/** @param owned the leaves of the last overlay */
export const applyOverlay = (present: Settings, owned: readonly Path[], overlay: Settings): Settings =>
  mergeSettings(owned.filter(path => readPath(overlay, path) === undefined).reduce(removePath, present), overlay)

export function listDifferences(before: Settings, after: Settings): string[] {
  const differs = (path: Path) => JSON.stringify(readPath(before, path)) !== JSON.stringify(readPath(after, path))
  return [...new Set([...listLeaves(before), ...listLeaves(after)].filter(differs).map(path => path.join('.')))]
}

import { readFileSync, writeFileSync } from 'node:fs'

/** Changes a configuration file. A section keeps the fields that `changes` does not name. */
export function editConfig(file: string, changes: Readonly<Record<string, unknown>>): void {
  const config: Record<string, unknown> = JSON.parse(readFileSync(file, 'utf8'))
  const isSection = (value: unknown): value is object =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
  for (const [name, value] of Object.entries(changes)) {
    const before = config[name]
    config[name] = isSection(before) && isSection(value) ? { ...before, ...value } : value
  }
  writeFileSync(file, `${JSON.stringify(config, null, 2)}\n`)
}

/**
 * Writes the record in `current/` anew, and prints what was removed or changed: `node test/releases/update.ts`. Arguments, such as
 * `commands` or `sdk`, update these parts only.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { parts, recordOf } from './current.ts'
import { listLosses, writeListing } from './surface/listing.ts'

const asked = process.argv.slice(2)
for (const name of asked.length > 0 ? asked : Object.keys(parts)) {
  const part = parts[name]
  if (!part) throw new Error(`the record has no part "${name}"; use one of: ${Object.keys(parts).join(', ')}`)
  const file = recordOf(name)
  const today = writeListing(await part.list())
  const losses = existsSync(file) ? listLosses(readFileSync(file, 'utf8'), today) : []
  writeFileSync(file, today)
  console.log(`${name}: ${losses.length} removed or changed`)
  for (const loss of losses) console.log(`  ${loss}`)
}
console.log('For each of these that breaks a program, add the upgrade step to CHANGELOG.md.')
process.exit() // modules that commands load may keep the process running

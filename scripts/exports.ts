/**
 * Updates the `exports` list of each package, by the rules of export-lists.ts, and the SDK's error codes: `npm run exports`. With `--check`,
 * it changes nothing and fails if a list is out of date.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { ERROR_CODES_FILE, renderErrorCodes } from './error-codes.ts'
import { planExportLists } from './export-lists.ts'

const { manifests, problems } = planExportLists('.')

function update(file: string, text: string): void {
  if (text === readFileSync(file, 'utf8')) return
  if (process.argv.includes('--check')) problems.push(`${file} is out of date: run \`npm run exports\``)
  else writeFileSync(file, text)
}

for (const [file, manifest] of manifests) update(file, `${JSON.stringify(manifest, null, 2)}\n`)

await import('./compat.mjs')
if (problems.length === 0) update(ERROR_CODES_FILE, renderErrorCodes())

for (const problem of problems) console.error(`exports: ${problem}`)
if (problems.length > 0) process.exitCode = 1

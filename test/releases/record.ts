/**
 * Records what a release stores: `node test/releases/record.ts NAME CHECKOUT`. NAME is its format version, such as `v8`. CHECKOUT has the
 * release, installed, and `./nexus up --once` has run in it. More arguments, such as `abis` or `contracts`, record these kinds only.
 */

import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { recordContractCode } from './contract-code.ts'
import { recordEvidenceCode } from './evidence-code.ts'
import { recordChain, recordFiles } from './kept/record.ts'
import { ordinalOf, releaseAt } from './releases.ts'
import { keepRunFolder } from './run-folder.ts'
import { recordStoredRun } from './stored-run.ts'
import { kinds } from './surface/kinds.ts'

const [name, checkout, ...only] = process.argv.slice(2)
if (!name || !checkout) throw new Error('use: node test/releases/record.ts NAME CHECKOUT')
const root = path.resolve(checkout)
const release = releaseAt(name)
const { folder } = release

mkdirSync(path.join(folder, 'surface'), { recursive: true })
if (only.length === 0) await recordEvidenceCode(ordinalOf(release), root)
if (only.length === 0 || only.includes('contracts')) recordContractCode(ordinalOf(release), root)
for (const [kind, { factsOf }] of Object.entries(kinds)) {
  if (only.length > 0 && !only.includes(kind)) continue
  const facts = Object.entries(await factsOf({ root }))
  const lines = facts.map(([key, fact]) => `${JSON.stringify(key)}: ${JSON.stringify(fact)}`)
  writeFileSync(path.join(folder, 'surface', `${kind}.json`), `{\n${lines.join(',\n')}\n}\n`)
  console.log(`${kind}: ${facts.length}`)
}
const run = path.join(root, '.nexus/last-run')
if (only.length === 0) {
  keepRunFolder({ folder }, run)
  recordStoredRun({ folder }, run)
}
for (const [kind, record] of Object.entries({ files: recordFiles, chain: recordChain }))
  if (only.length === 0 || only.includes(kind)) await record(release, root)
process.exit() // modules that commands load may keep the process running

/**
 * Records a release: `node test/releases/record.ts NAME CHECKOUT`, where CHECKOUT has the release, installed, and `./nexus up --once --no-legacy` has run in it.
 * Commands and modules that are looked at are that release's own. More arguments, such as `abis` or `contracts`, record these kinds only.
 */

import { spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { recordContractCode } from './contract-code.ts'
import { recordEvidenceCode } from './evidence-code.ts'
import { recordChain, recordFiles } from './kept/record.ts'
import { ordinalOf, releaseAt } from './releases.ts'
import { keepRunFolder } from './run-folder.ts'
import { recordSdk } from './sdk.ts'
import { recordStoredRun } from './stored-run.ts'
import type { Run } from './surface/documents.ts'
import { kinds } from './surface/kinds.ts'
import { fileOf, importerIn } from './surface/resolve.ts'

const [name, checkout, ...only] = process.argv.slice(2)
if (!name || !checkout) throw new Error('use: node test/releases/record.ts NAME CHECKOUT')
const root = path.resolve(checkout)
const release = releaseAt(name)
const { folder } = release

const main = fileOf(importerIn(root), '@nexus/cli/main') ?? ''
const nexus: Run = async (args, cwd) => {
  const child = spawn(process.execPath, [main, ...args], { cwd })
  const ended = new Promise<number>(resolve => child.once('close', status => resolve(status ?? 1)))
  const [stdout, stderr, status] = await Promise.all([text(child.stdout), text(child.stderr), ended])
  return { status, stdout, stderr }
}

mkdirSync(path.join(folder, 'surface'), { recursive: true })
if (only.length === 0) await recordEvidenceCode(ordinalOf(release), root)
if (only.length === 0 || only.includes('contracts')) recordContractCode(ordinalOf(release), root)
for (const [kind, { factsOf }] of Object.entries(kinds)) {
  if (only.length > 0 && !only.includes(kind)) continue
  const facts = Object.entries(await factsOf({ root, nexus }))
  const lines = facts.map(([key, fact]) => `${JSON.stringify(key)}: ${JSON.stringify(fact)}`)
  writeFileSync(path.join(folder, 'surface', `${kind}.json`), `{\n${lines.join(',\n')}\n}\n`)
  console.log(`${kind}: ${facts.length}`)
}
const run = path.join(root, '.nexus/last-run')
if (only.length === 0) {
  keepRunFolder({ folder }, run)
  recordStoredRun({ folder }, run)
}
for (const [kind, record] of Object.entries({ files: recordFiles, chain: recordChain, sdk: recordSdk }))
  if (only.length === 0 || only.includes(kind)) await record(release, root)
process.exit() // modules that commands load may keep the process running

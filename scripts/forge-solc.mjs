#!/usr/bin/env node
// npm's solc with the two options of the native one that forge uses, so that forge downloads no compiler.
import { existsSync } from 'node:fs'
import { text } from 'node:stream/consumers'

if (!existsSync(new URL('../node_modules/solc', import.meta.url))) {
  console.error('The Solidity compiler and libraries are not installed: run `npm install`')
  process.exit(1)
}
if (process.features.typescript) await import('./solc.ts') // makes the compiler faster
const { default: solc } = await import('solc')

if (process.argv.includes('--version')) console.log(`Version: ${solc.version()}`)
else console.log(solc.compile(await text(process.stdin)))

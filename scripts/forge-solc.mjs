#!/usr/bin/env node
// npm's solc with the two options of the native one that forge uses, so that forge downloads no compiler.
import { text } from 'node:stream/consumers'
import solc from 'solc'

if (process.argv.includes('--version')) console.log(`Version: ${solc.version()}`)
else console.log(solc.compile(await text(process.stdin)))

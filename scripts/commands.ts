/** Writes docs/reference/commands.md and docs/released/commands.md from the help of each command: `npm run commands`. */
import { writeFileSync } from 'node:fs'
import { legacyReference, reference } from '@nexus/cli/reference'

writeFileSync(new URL('../docs/reference/commands.md', import.meta.url), await reference())
writeFileSync(new URL('../docs/released/commands.md', import.meta.url), await legacyReference())
console.error('commands: docs/reference/commands.md and docs/released/commands.md written')

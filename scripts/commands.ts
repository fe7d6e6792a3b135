/** Writes the two pages of commands from their help, and the help's main commands from the guide: `npm run commands`. */
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { guideCommandsModule, legacyReference, reference } from '@nexus/cli/reference'

const root = new URL('../', import.meta.url)
const guide = globSync('docs/guide/[0-9]*.md', { cwd: root })
  .sort()
  .map(page => readFileSync(new URL(page, root), 'utf8'))
const files = {
  'docs/reference/commands.md': await reference(),
  'docs/released/commands.md': await legacyReference(),
  'services/cli/src/guide-commands.ts': await guideCommandsModule(guide),
}
for (const [file, text] of Object.entries(files)) writeFileSync(new URL(file, root), text)
console.error(`commands: wrote ${Object.keys(files).join(', ')}`)

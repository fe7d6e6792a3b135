/**
 * Keeps a release's programme: `node test/releases/programme/record.ts NAME CHECKOUT FOLDER`. CHECKOUT has the release, installed, and
 * `npm pack` has run in it. The work happens in FOLDER, whose path stays in the databases. After a failure, the same command goes on.
 * More arguments, such as `ledger`, record these parts only.
 */
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { mirrorFeed, postMatch, reachFirstStorm, reachMidMarch } from './alone.ts'
import { packFolder } from './archive.ts'
import { readFacts } from './facts.ts'
import { archiveOf, factsOf, type Part } from './files.ts'
import { correctLists } from './ledger.ts'
import { reachMidSeason } from './story.ts'
import { openUser, type User } from './user.ts'

const [name, checkout, work, ...only] = process.argv.slice(2)
if (!name || !checkout || !work) throw new Error('use: node test/releases/programme/record.ts NAME CHECKOUT FOLDER')

const stories: [Part, (user: User) => Promise<object>][] = [
  ['ledger', correctLists],
  ['round', postMatch],
  ['feed', mirrorFeed],
  ['storm', reachFirstStorm],
  ['index', reachMidMarch],
  ['programme', async user => readFacts(user, await reachMidSeason(user))],
]

const folder = path.join(import.meta.dirname, '..', name)
mkdirSync(folder, { recursive: true })
for (const [part, tell] of stories) {
  const recorded = path.resolve(work, `${part}-recorded`)
  if (existsSync(recorded) || (only.length > 0 && !only.includes(part))) continue
  const user = await openUser(path.resolve(checkout), path.resolve(work), part)
  const facts = await tell(user).finally(user.close)
  packFolder(user.folder, path.join(folder, archiveOf(part)))
  writeFileSync(path.join(folder, factsOf(part)), `${JSON.stringify(facts, null, 1)}\n`)
  // An opened copy would find the journals that its databases name, and write there.
  renameSync(user.folder, recorded)
}

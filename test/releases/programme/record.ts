/**
 * Keeps a release's programme: `node test/releases/programme/record.ts NAME CHECKOUT FOLDER`. CHECKOUT has the release, installed, and
 * `npm pack` has run in it. The work happens in FOLDER, whose path stays in the databases. After a failure, the same command goes on.
 */
import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { packFolder } from './archive.ts'
import { readFacts } from './facts.ts'
import { ARCHIVE, FACTS } from './files.ts'
import { reachMidSeason } from './story.ts'
import { openUser } from './user.ts'

const [name, checkout, work] = process.argv.slice(2)
if (!name || !checkout || !work) throw new Error('use: node test/releases/programme/record.ts NAME CHECKOUT FOLDER')

const user = await openUser(path.resolve(checkout), path.resolve(work))
const facts = await reachMidSeason(user)
  .then(sales => readFacts(user, sales))
  .finally(user.close)

const folder = path.join(import.meta.dirname, '..', name)
mkdirSync(folder, { recursive: true })
packFolder(user.folder, path.join(folder, ARCHIVE))
writeFileSync(path.join(folder, FACTS), `${JSON.stringify(facts, null, 1)}\n`)
// An opened copy would find the journals that its databases name, and write there.
renameSync(user.folder, `${user.folder}-recorded`)

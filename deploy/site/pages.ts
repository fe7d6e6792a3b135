import { cp, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'

const INDEX = 'index.html'

/** The index comes last, so that a visitor never gets one whose scripts are missing. Earlier scripts stay, for open tabs. */
export async function copyPages(build: (scratch: string) => Promise<string>, site: string): Promise<void> {
  const scratch = await mkdtemp(path.join(tmpdir(), 'nexus-pages-'))
  try {
    const pages = await build(path.join(scratch, 'pages'))
    // A developer's checkout may have a nexus.json of its own.
    await cp(pages, site, {
      recursive: true,
      filter: file => ![INDEX, 'nexus.json'].includes(path.relative(pages, file)),
    })
    await writeFileDurably(path.join(site, INDEX), await readFile(path.join(pages, INDEX)))
  } finally {
    await rm(scratch, { recursive: true, force: true })
  }
}

/**
 * The archive has databases that the eighth release's watcher wrote on test networks, with the duties and the news that
 * were open there. Those of version 1 are from its `openWatch`, which knew no duties.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { readWatchConfig } from '@nexus/governance/watch/config'
import { type DutyJournal, openDutyJournal } from '@nexus/lib/duties/watch/journal'
import { nextNotice } from '@nexus/lib/duties/watch/reminders'
import { expect } from 'chai'

interface Stored {
  title: string
  settings: object
  /** In base64. */
  database: string
  now: number
  duties: { id: string; deadline: number | null; wasTold: boolean }[]
  news: { kind: string; subject: string }[]
}

const archive = readFileSync(new URL('stored-watchers.json.br', import.meta.url))
const watchers: Stored[] = JSON.parse(`${brotliDecompressSync(archive)}`)
const ALERTS = { key: '', channels: [] }

describe('a stored watcher', () => {
  let folder: string
  let journal: DutyJournal
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-watcher-'))
  })
  afterEach(() => {
    journal.close()
    rmSync(folder, { recursive: true })
  })

  function open({ settings, database }: Stored): void {
    const file = path.join(folder, 'watch.json')
    writeFileSync(file, JSON.stringify({ ...settings, alerts: { webhook: { url: 'https://hooks.example.org' } } }))
    writeFileSync(path.join(folder, 'told.sqlite'), Buffer.from(database, 'base64'))
    journal = openDutyJournal(readWatchConfig(file).databaseFile)
  }
  const find = (title: string) => watchers.find(one => one.title === title) ?? expect.fail(title)

  for (const watcher of watchers)
    it(`tells nothing twice, and all that it has not told: ${watcher.title}`, () => {
      open(watcher)
      const { duties, news, now } = watcher
      expect([...duties, ...news]).not.to.be.empty
      for (const { id, deadline, wasTold } of duties)
        expect(nextNotice(journal.toldOf(ALERTS, id), deadline, now).occasion, id).to.equal(
          wasTold ? undefined : 'began',
        )
      for (const one of news) expect(journal.isTold(ALERTS, { ...one, message: '' }), one.kind).to.equal(true)
    })

  it('tells the next step of a complaint that has moved on since', () => {
    open(find('an arbiter who must commit, version 1'))
    expect(journal.toldOf(ALERTS, 'complaint.commit:1.1 seat')).not.to.equal(undefined)
    for (const id of ['complaint.reveal:1.1 reveal', 'complaint.commit:1.2 seat'])
      expect(journal.toldOf(ALERTS, id), id).to.equal(undefined)
  })

  for (const [title, prefix, occasion] of [
    ['a seat that must vote, version 1', 'nvm.vote:', 'soon'],
    ['a dispute that ends soon, version 1', 'dispute.hear:', undefined],
    ['a dispute that ends soon, version 2', 'dispute.hear:', undefined],
  ] as const)
    it(`reminds only if it has not yet: ${title}`, () => {
      const { duties, now } = find(title)
      open(find(title))
      const { id, deadline } = duties.find(one => one.id.startsWith(prefix)) ?? expect.fail(prefix)
      const { told } = nextNotice(journal.toldOf(ALERTS, id), deadline, now)
      const end = deadline ?? expect.fail('no deadline')
      expect(nextNotice(told, end, end - Math.floor((end - now) / 5)).occasion).to.equal(occasion)
    })
})

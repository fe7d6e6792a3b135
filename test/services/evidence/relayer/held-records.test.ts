import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openHeldRecords } from '@nexus/evidence/relayer/held-records'
import { expect } from 'chai'
import { bytesOf, DAY, FIRST, gauge, levels, recordsOf, signedBy, station } from '../stations/records/river.ts'

describe('The signed records that an operator has obtained', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-held-'))
  after(() => rmSync(folder, { recursive: true, force: true }))
  const feedId = `0x${'11'.repeat(32)}` as const
  const window = (n: number) => ({ from: FIRST + n * DAY, to: FIRST + (n + 1) * DAY })
  const one = gauge('upper')
  const records = recordsOf([station(one, signedBy(one, levels(['2.1'])))], 1)

  it('are there after a restart; a damaged file counts as none, and old windows make room', async () => {
    const held = openHeldRecords(folder, 2)
    await held.keep(feedId, window(0), bytesOf(records))
    writeFileSync(path.join(folder, 'cut-off.tmp'), 'half')
    const again = openHeldRecords(folder, 2)
    expect(again.read(feedId, window(0))).to.deep.equal(records)
    expect(again.read(feedId, window(1))).to.equal(undefined)
    for (const file of readdirSync(folder)) writeFileSync(path.join(folder, file), '{"stations":[')
    expect(again.read(feedId, window(0))).to.equal(undefined)
    for (const n of [1, 2, 3]) await again.keep(feedId, window(n), bytesOf(records))
    expect(readdirSync(folder)).to.have.length(2)
    expect(again.read(feedId, window(3))).to.deep.equal(records)
  })
})

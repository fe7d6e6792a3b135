import { appendFile, copyFile, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readVisits, recordVisit } from '@nexus/evidence/stations/visits'
import { expect } from 'chai'

describe('visits', () => {
  let folder: string
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-visits-'))
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))

  it('of several laptops are joined, each once, the oldest first', async () => {
    await recordVisit(folder, { station: 'ahero', at: 1_766_200_000, by: 'Achieng', note: 'washed\nand "levelled"' })
    const { file } = await recordVisit(folder, { station: 'kibos', at: 1_766_100_000 })
    expect((await readFile(file, 'utf8')).trim().split('\n')).to.have.length(2)
    await copyFile(file, path.join(folder, 'visits-2.jsonl'))
    await recordVisit(folder, { station: 'sondu', at: 1_766_300_000 })
    const { visits, problems } = await readVisits(folder)
    expect(problems).to.deep.equal([])
    expect(visits.map(({ station }) => station)).to.deep.equal(['kibos', 'ahero', 'sondu'])
    expect(visits[1]).to.include({ at: 1_766_200_000, by: 'Achieng', note: 'washed\nand "levelled"' })
  })

  it('are not lost by half a line before them', async () => {
    const { file } = await recordVisit(folder, { station: 'ahero', at: 1_766_200_000 })
    await appendFile(file, '{"id":"3f')
    await recordVisit(folder, { station: 'kibos', at: 1_766_300_000 })
    const { visits, problems } = await readVisits(folder)
    expect(visits.map(({ station }) => station)).to.deep.equal(['ahero', 'kibos'])
    expect(problems).to.deep.equal(['visits.jsonl: line 2 is not a visit, and was left out'])
  })
})

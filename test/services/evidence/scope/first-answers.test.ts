import { globSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { expect } from 'chai'
import { cover, DAY, days, MARCH } from './fixture.ts'
import { CUMULATIVE, feedId, firstDays, openRainSeason } from './rain-season.ts'

describe('the cumulative readings that one operator asks for (INV-REL-20)', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-first-answers-'))
  })
  after(() => rmSync(folder, { recursive: true, force: true }))

  /** The honest services have measured the table on its last day. */
  async function openMeasured(table: string, sold?: SoldWindow[]) {
    const season = openRainSeason(folder, sold)
    season.publish(table.split(' ').length, table)
    await season.run()
    return season
  }

  const [SEASON, RAISED] = ['0 125 0 0 0 0 0 0', '0 200 0 0 0 0 0 0']

  it('are refused months after the season, also by a relayer that has lost its answers', async () => {
    const season = await openMeasured(SEASON)
    season.publish(170, RAISED)
    season.restart(false)
    expect([await season.ask(firstDays(7)), await season.ask(firstDays(8))]).to.deep.equal([
      'out-of-order',
      'out-of-order',
    ])
    expect(season.readPayout()).to.equal(25)
  })

  it('keep the first answer of a window that was not worth anchoring, across a restart', async () => {
    const season = await openMeasured('0 90 0')
    season.publish(3.5, '0 190 0')
    season.restart(true)
    expect([await season.ask(firstDays(3)), await season.ask(firstDays(2))]).to.deep.equal(['in-doubt', 'in-doubt'])
  })

  it('wait for data that reach their end, but no longer than a day after these are due', async () => {
    const season = await openMeasured('0 90')
    season.publish(3.5, '0 190')
    expect(await season.ask(firstDays(3))).to.equal('not-now')
    season.publish(4)
    await season.run()
    expect(season.readPayout(), 'a source that has stopped still pays').to.equal(90)
  })

  it('cannot shut out a higher reading that waits for its anchor', async () => {
    const season = openRainSeason(folder)
    season.publish(7, '0 180 0 0 0 0 0')
    await season.collect()
    season.publish(8, SEASON)
    expect(await season.ask(firstDays(8))).to.equal('not-now')
    await season.run()
    season.publish(8.25)
    await season.run()
    expect([season.readPayout(), season.isClosed()]).to.deep.equal([80, true])
  })

  it('close after 14 days if the higher reading finds no quorum', async () => {
    const season = openRainSeason(folder)
    season.publish(7, '0 180 0 0 0 0 0')
    await season.collect()
    season.restart(false)
    const closed: boolean[] = []
    for (const day of [8, 20, 21.5, 21.75]) {
      season.publish(day, SEASON)
      await season.run()
      closed.push(season.isClosed())
    }
    expect([closed[1], closed[3], season.readPayout()]).to.deep.equal([false, true, 25])
  })

  it('close on the present answer after 14 days, if operators hold different ones', async () => {
    const season = openRainSeason(folder)
    season.publish(8, SEASON)
    await season.relayer().collect()
    for (const [day, isClosed] of [
      [8.1, false],
      [22.2, true],
    ] as const) {
      season.publish(day, RAISED)
      await season.run()
      expect(season.isClosed(), `day ${day}`).to.equal(isClosed)
    }
  })

  it('stay out while the later pack is disputed, and come in once it is void', async () => {
    const season = await openMeasured('0 125 0 0')
    season.setState(4, 'disputed')
    expect(await season.ask(firstDays(3))).to.equal('out-of-order')
    season.setState(4, 'void')
    expect(await season.ask(firstDays(3))).to.equal('anchored')
  })

  it('include the replacement of a void pack after the closing one', async () => {
    const season = await openMeasured('0 125 0')
    season.publish(8, SEASON)
    await season.run()
    season.setState(3, 'void')
    expect([season.isClosed(), await season.ask(firstDays(3))]).to.deep.equal([true, 'anchored'])
  })

  it('follow a corrected table only through a dispute, of which the observatory tells', async () => {
    const season = await openMeasured('0 1250 0')
    await season.listAlarms()
    season.publish(3.5, '0 125 0')
    expect(await season.ask(firstDays(3))).to.equal('out-of-order')
    expect((await season.listAlarms()).join()).to.include('its source now gives 125')
    season.setState(3, 'void')
    await season.run()
    expect(season.readPayout()).to.equal(25)
  })

  for (const [what, terms] of [
    ['a cover of the whole season', {}],
    ['a fallback that is not needed', { fallback: 1, isStandby: true }],
  ] as const)
    it(`replace the reading of ${what} only through a dispute`, async () => {
      const season = openRainSeason(folder, [cover(1, days(1, 9, feedId), terms)])
      season.publish(8, SEASON)
      expect(await season.ask(firstDays(8))).to.equal('anchored')
      season.publish(8.5, RAISED)
      expect([await season.ask(firstDays(8)), season.readPayout()]).to.deep.equal(['out-of-order', 25])
      season.setState(8, 'void')
      expect([await season.ask(firstDays(8)), season.readPayout()]).to.deep.equal(['anchored', 100])
    })

  it('include a window that another cover is owed, with its first answer', async () => {
    const other = cover(2, days(1, 4, feedId))
    const season = openRainSeason(folder, [CUMULATIVE, other])
    season.publish(8, SEASON)
    expect(await season.ask(firstDays(8))).to.equal('anchored')
    season.publish(20, RAISED)
    expect(await season.ask(firstDays(3))).to.equal('in-doubt')
    await season.run() // this observatory has only the raised table
    season.publish(20.5, SEASON)
    expect([await season.ask(firstDays(3)), season.readPayout()]).to.deep.equal(['anchored', 25])
  })

  it('do not include the window of a fallback that is not needed', async () => {
    const season = await openMeasured(SEASON, [
      CUMULATIVE,
      cover(2, days(1, 4, feedId), { fallback: 1, isStandby: true }),
    ])
    expect(await season.ask(firstDays(3))).to.equal('out-of-order')
  })

  it('are not shut out by a later pack with another start, or one that the cover does not accept', async () => {
    for (const change of [{ from: MARCH + DAY }, { provisional: true }, { eql: 0 }]) {
      const season = await openMeasured('0 125 0 0')
      Object.assign(season.fake.anchors[0] ?? expect.fail('it was anchored'), change)
      expect(await season.ask(firstDays(3)), JSON.stringify(change)).to.equal('anchored')
    }
  })

  it('cannot take a window with a pack whose licence puts it below the level of the cover', async () => {
    const season = openRainSeason(folder, [{ ...CUMULATIVE, accepts: { minEql: 3, acceptsProvisional: false } }])
    season.publish(8, SEASON)
    expect(await season.ask(firstDays(8), 'none')).to.equal('anchored')
    for (const day of [8.1, 8.2, 9]) {
      season.publish(day)
      await season.run()
    }
    expect(season.fake.anchors.map(({ value, eql }) => [value, eql])).to.deep.equal([
      [125n, 2],
      [125n, 3],
    ])
  })

  it('wait while the endpoint has not given the latest anchor', async () => {
    const season = await openMeasured(SEASON)
    season.fake.anchors.pop()
    expect(await season.ask(firstDays(7))).to.equal('unknown')
  })

  it('wait while a first answer is damaged, and never read the source in its place', async () => {
    const season = await openMeasured('0 90 0')
    for (const file of globSync(`${season.relayer().storeDir}/**/documents/*`)) writeFileSync(file, 'torn')
    season.publish(3.5, '0 190 0')
    expect(await season.ask(firstDays(3))).to.equal('not-now')
  })

  it('leave the disk with their season, but for a document that another season needs', async () => {
    const season = await openMeasured('0 90 0')
    const { store, storeDir } = season.relayer()
    const [old, next] = [
      { feedId, from: MARCH },
      { feedId, from: MARCH + 365 * DAY },
    ]
    const answer = store.list(old)[0] ?? expect.fail('it was collected')
    const inputs = store.read(old, answer)
    await store.add(next, answer, inputs)
    const listDocuments = () => globSync(`${storeDir}/**/documents/*`)
    for (const file of listDocuments()) utimesSync(file, 0, 0)
    store.removeBefore(MARCH + DAY)
    expect([store.list(old), store.read(next, answer)]).to.deep.equal([[], inputs])
    store.removeBefore(next.from + DAY)
    expect(listDocuments()).to.deep.equal([])
  })

  for (const seed of [1, 2])
    it(`change no payout in random season ${seed}, whose source revises twice a day`, async () => {
      let state = seed * 7_919
      const draw = (max: number) => {
        state = (state * 48_271) % 2_147_483_647
        return state % max
      }
      const edit = (day: number) =>
        Array.from({ length: Math.min(8, day) }, () => draw(Math.round(200 / Math.min(8, day))))
      const script = [1, 2, 3, 4, 5, 6, 7, 8, 9, 30].map(day => ({ day, first: edit(day), revised: edit(day) }))
      const sums = script.slice(0, 8).map(({ first }) => first.reduce((sum, mm) => sum + mm, 0))

      async function play(isAsking: boolean): Promise<number> {
        const season = openRainSeason(folder)
        async function askAll(day: number): Promise<void> {
          for (let count = Math.min(8, day); isAsking && count > 0; count--) await season.ask(firstDays(count))
        }
        for (const { day, first, revised } of script) {
          season.publish(day, first.join(' '))
          await season.collect()
          // It is ahead of the observatory on odd days.
          if (day % 2 === 1) await askAll(day)
          await season.run()
          season.publish(day + 0.5, revised.join(' '))
          await askAll(day)
          await season.run()
        }
        expect(season.isClosed()).to.equal(true)
        return season.readPayout()
      }
      const expected = Math.min(200, Math.max(100, ...sums)) - 100
      expect(expected, 'the season could pay more, and less').to.be.within(1, 99)
      expect([await play(false), await play(true)]).to.deep.equal([expected, expected])
    })
})

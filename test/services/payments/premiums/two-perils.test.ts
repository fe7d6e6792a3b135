import { writeFileSync } from 'node:fs'
import { expect } from 'chai'
import { type Hex, toHex } from 'viem'
import { pageMessage } from '../../../../services/payments/src/desk/messages.ts'
import type { Offer } from '../../../../services/payments/src/policies/premiums/offer.ts'
import type { ListResult } from '../../../../services/payments/src/policies/sell-list.ts'
import { listOpenOffers } from '../../../../services/payments/src/policies/ussd/offers.ts'
import { commandText } from '../../../support/command-words.ts'
import { nexus } from '../../../support/nexus.ts'
import { EAST, type Office, openOffice } from './office.ts'

const id = (n: number) => toHex(n, { size: 32 })
const [FLOOD, QUAY, DYKE] = [id(0x1_0000), id(0x1_0002), id(0x1_0003)]
const [HEAT, TOWN] = [id(0x2_0000), id(0x2_0002)]
const ROWS = ['1,Wanza Mutua,31000001,0712000150,Quay,1000', '2,Ben Otieno,31000002,0712000250,Dyke,2000']

describe('a list for quarters with flood cover, in a town with heat cover', () => {
  let office: Office
  beforeEach(async () => {
    office = await openOffice()
  })
  afterEach(() => office.close())

  async function offer(ofRails: Hex[], heat: object = {}) {
    const model = await office.deps.offers.read(EAST)
    const create = (poolId: Hex, coverId: Hex, place: string, peril: string) => ({
      ...model,
      coverId,
      sale: 'on-sale',
      pool: { ...model.pool, poolId },
      untrustedDocument: { name: `Municipal Council of the Lower Delta ${peril}`, place: { name: place } },
      parts: [{ untrusted: { peril } }],
    })
    const all = [
      create(FLOOD, QUAY, 'Quay', 'flood'),
      create(FLOOD, DYKE, 'Dyke', 'flood'),
      { ...create(HEAT, TOWN, 'Town', 'heat'), ...heat },
    ] as unknown as Offer[] // they have what selling reads
    const read = async (cover: Hex) => all.find(one => one.coverId === cover) ?? model
    const listPool = async (poolId: Hex) => all.filter(({ pool }) => pool.poolId === poolId)
    Object.assign(office.deps.offers, { read, recent: read, listPool })
    office.deps.config.offers = [FLOOD, HEAT].map(pool => ({ pool, rate: '125', ofRail: ofRails.includes(pool) }))
  }
  const sold = () =>
    office.store.all<{ cover: Hex }>("SELECT cover FROM sales WHERE state = 'new' ORDER BY cover").map(one => one.cover)
  const notes = ({ rows }: ListResult, render = commandText) =>
    rows.map(({ outcome }) => {
      const reason = 'problem' in outcome ? outcome.problem : outcome.warning
      return reason && render({ reason, remedies: outcome.remedies })
    })

  it("is refused with the choices, if either pool is a rail's", async () => {
    for (const ofRails of [[FLOOD], [HEAT]])
      for (const heat of [{}, { sale: 'suspended' }, { sale: 'sold-out' }, { parts: [{}] }]) {
        await offer(ofRails, heat)
        const result = await office.sell(ROWS, { isByPlace: true })
        expect([result.counts.refused, sold()]).to.deep.equal([2, []])
        expect(notes(result)[0]).to.include(FLOOD).and.include(HEAT)
      }
    await offer([FLOOD, HEAT])
    expect(notes(await office.sell(ROWS), pageMessage)[0]).to.equal(
      'Several perils are on sale: choose the offer when you upload the list: "flood, Quay" or "heat, Town".',
    )
  })

  it('gets the pool that it names, at each place', async () => {
    await offer([FLOOD, HEAT])
    await office.sell(ROWS, { cover: FLOOD, payer: 'Hill' })
    expect(sold()).to.deep.equal([QUAY, DYKE])
    expect((await office.sell(ROWS.slice(1), { cover: FLOOD, payer: 'Hill' })).missing).to.have.length(1)
    writeFileSync(office.file('list.csv'), ['member id,name,national id,phone,place,amount', ...ROWS].join('\n'))
    const command = `fiat sell --list list.csv --cooperative hill --consent forms --by Olive --cover ${HEAT} --bridge ${office.url} --token-file token`
    const { status, stderr } = await nexus(command.split(' '), { cwd: office.file(''), env: { HOME: office.file('') } })
    expect([status, sold()], stderr).to.deep.equal([0, [QUAY, DYKE, TOWN, TOWN]])
  })

  it('holds a sum of ten times the usual one, until the command confirms it', async () => {
    await offer([])
    const rows = [1_000, 1_200, 10_000, 900].map((sum, n) => `${n + 1},Farmer ${n + 1},07123450${n + 1}0,Town,${sum}`)
    async function sell(more = '') {
      writeFileSync(office.file('list.csv'), ['id,name,phone,place,amount', ...rows].join('\n'))
      const command = `fiat sell --list list.csv --cooperative hill --consent forms --by Olive --paid-by Coop --cover ${HEAT} --bridge ${office.url} --token-file token${more}`
      const { stdout, stderr } = await nexus(command.split(' '), {
        cwd: office.file(''),
        env: { HOME: office.file('') },
      })
      return stdout + stderr
    }
    expect(await sell()).to.match(/^3 people to be insured for 3,100 KES.*row 4: .*10 times the usual sum/s)
    expect(await sell(' --confirm 3')).to.match(/^1 person to be insured for 10,000 KES/)
  })

  it('keeps its peril when a policy moves', async () => {
    await offer([FLOOD, HEAT])
    const [row] = (await office.sell(ROWS.slice(0, 1), { cover: FLOOD })).rows
    const policy = (row && 'policy' in row.outcome && row.outcome.policy) || expect.fail()
    expect(await office.client.correct({ policy, by: 'Olive', place: 'Town' })).to.include({ kind: 'refused' })
    await office.client.correct({ policy, by: 'Olive', place: 'Dyke' })
    expect(sold()).to.deep.equal([DYKE])
  })

  it('needs no choice while one peril is on sale', async () => {
    for (const heat of [{ sale: 'upcoming' }, { sale: 'closed' }, { parts: [{ untrusted: { peril: 'flood' } }] }]) {
      await offer([FLOOD, HEAT], heat)
      expect([notes(await office.sell(ROWS)), sold()]).to.deep.equal([
        [undefined, undefined],
        [QUAY, DYKE],
      ])
    }
  })

  it('is sold by place on request, where no rail takes part', async () => {
    await offer([])
    expect(notes(await office.sell(ROWS, { isByPlace: true }))[0])
      .to.include('the people of Quay get')
      .and.include(`--cover ${TOWN}`)
    expect(sold()).to.deep.equal([QUAY, DYKE])
  })

  it('is refused there too, without that request', async () => {
    await offer([])
    expect(notes(await office.sell(ROWS))[0]).to.include('several perils are on sale')
    expect(sold()).to.deep.equal([])
  })

  it('gets the only offer, whatever a column with a less usual header says of places', async () => {
    await offer([])
    office.deps.config.offers = [{ pool: HEAT, rate: '125' }]
    await office.sell(ROWS, {}, 'id,name,national id,phone,Quartier,amount')
    expect(sold()).to.deep.equal([TOWN, TOWN])
  })

  it("has a menu that names each peril, however long the rail's name is", async () => {
    await offer([FLOOD, HEAT])
    const names = (await listOpenOffers(office.deps)).map(({ name }) => name)
    expect(names).to.deep.equal(['flood, Quay', 'flood, Dyke', 'heat, Town'])
  })
})

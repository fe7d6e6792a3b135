import { WAD } from '@nexus/kit/bigint'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { createVoice } from '../../../../services/payments/src/formats/sms/phrases.ts'
import { policiesOf } from '../../../../services/payments/src/policies/policies.ts'
import { createQueue } from '../../../../services/payments/src/policies/premiums/routes.ts'
import { buy } from '../../../../services/payments/src/policies/ussd/buy.ts'
import { type Office, openOffice, WEST } from './office.ts'

const PHONE = '0712000150'
const akinyi = (sum: number) => `1,Akinyi,,${PHONE},East,${sum}`

describe('buying by USSD', () => {
  let office: Office
  beforeEach(async () => {
    office = await openOffice()
    const { offers, config } = office.deps
    const recent = async (cover: Hex) => ({ ...(await offers.read(cover)), parts: [], maxPayoutWad: WAD })
    Object.assign(offers, { recent })
    Object.assign(config, { sms: { ask: '0800' } })
  })
  afterEach(() => office.close())

  /** @returns a function that types keys, and gives the last screen */
  async function dial() {
    const dialogue = buy({ ...office.deps, enqueue: createQueue() }, createVoice('en'), '+254712000150')
    let screen = (await dialogue.next()).value
    return async (...keys: string[]) => {
      for (const key of keys) screen = (await dialogue.next(key)).value
      return screen
    }
  }

  it('tops up the chosen one of two policies on a phone, and sells no other district', async () => {
    office.pawapay.network.pinPrompt = 'MANUAL'
    await office.sell([akinyi(500), `2,Otieno,,${PHONE},East,2000`], { payer: 'Hill', confirmed: ['1', '2'] })
    await office.settle()
    const type = await dial()
    const [, hers = ''] = new RegExp(`(\\d) ${policiesOf(office.store, 'hill::1')[0]?.number}`).exec(await type()) ?? []
    expect(await type(hers, '1')).to.include('1 Add to my sum')
    expect(await type('1', '1', '4500')).to.include('Price 225 KES. Pays up to 5,000 KES.')
    expect(await type('1')).to.match(/To pay, dial \*[\d*]+#/)
    expect(await (await dial())(hers, '1'), 'while it is under way').not.to.include('Add to my sum')
    expect(await (await dial())(hers, '2')).to.include('cannot buy this cover: you are registered in another place')
    await office.settle()
    expect([office.pools.covers(), office.pools.covers(WEST), office.moves(PHONE)]).to.deep.equal([
      [2_000, 5_000],
      [],
      [225],
    ])
  })

  it('says before the price that one party could decide the payout', async () => {
    await office.sell([akinyi(500)], { payer: 'Hill' })
    await office.settle()
    expect(await (await dial())('1', '1')).to.match(/not your loss\.\n1 Continue/)
    const { recent } = office.deps.offers
    office.deps.offers.recent = async cover => ({ ...(await recent(cover)), hasOneSigner: true })
    expect(await (await dial())('1', '1')).to.match(/could decide the payout\.\n1 Continue/)
  })

  it('adds nothing to a sum that rose while she read the price', async () => {
    await office.sell([akinyi(500)], { payer: 'Hill' })
    await office.settle()
    const type = await dial()
    expect(await type('1', '1', '1', '4500')).to.include('1 Pay')
    await office.sell([akinyi(5_000)], { payer: 'Hill' })
    await office.settle()
    expect(await type('1')).to.include('Nothing was bought')
    await office.settle()
    expect([office.pools.covers(), office.moves(PHONE)]).to.deep.equal([[5_000], []])
  })
})

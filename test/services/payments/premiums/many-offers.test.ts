import { connectSales } from '@nexus/payments/policies/premiums/client'
import { expect } from 'chai'
import { toHex } from 'viem'
import { createVoice } from '../../../../services/payments/src/formats/sms/phrases.ts'
import { buy } from '../../../../services/payments/src/policies/ussd/buy.ts'

describe('a seller with thirty districts', () => {
  it("lists this season's offers on the phone without reading each, and refuses a chosen one that is sold out", async () => {
    const createPool = (first: number, startsAt: number) =>
      Array.from({ length: 30 }, (_, n) => ({
        coverId: toHex(first + n),
        sale: 'sold-out',
        saleEndsAt: startsAt + 10_000,
        untrustedDocument: { place: { name: `P${first + n}` } },
        pool: { startsAt, endsAt: startsAt + 10_000, readAt: 21_000 },
      }))
    const pools = { last: createPool(100, 0), this: createPool(200, 20_000), next: createPool(300, 40_000) }
    const read: number[] = []
    const deps = {
      config: { offers: Object.keys(pools).map(pool => ({ pool, name: 'Maize' })) },
      store: { all: () => [] },
      buyers: { peopleAt: () => [], recipientKey: () => '0x01' },
      offers: {
        listPool: async (pool: keyof typeof pools) => pools[pool],
        async recent(cover: string) {
          read.push(Number(cover))
          return Object.values(pools)
            .flat()
            .find(one => one.coverId === cover)
        },
      },
    }
    const voice = createVoice('en')
    const dialogue = buy(deps as never, voice, '+254712345650') // all that the menu uses of them
    let screens = ''
    do screens += (await dialogue.next('99')).value
    while (screens.endsWith('More'))
    expect(screens.match(/P\d+/g)).to.deep.equal(Array.from({ length: 30 }, (_, n) => `P${200 + n}`))
    expect((await dialogue.next('8')).value).to.equal(voice.say('noOffers'))
    expect(read).to.deep.equal([100, 200, 300, 207])
  })

  it('sends a mixed list place by place, and returns the outcomes in the order of its rows', async () => {
    const placesOfRequests: number[] = []
    async function request({ body }: { body: Uint8Array }) {
      const { buyers }: { buyers: { person: string; place: string }[] } = JSON.parse(Buffer.from(body).toString())
      placesOfRequests.push(new Set(buyers.map(one => one.place)).size)
      return {
        status: 200,
        bytes: Buffer.from(JSON.stringify(buyers.map(one => ({ kind: 'refused', problem: one.person })))),
      }
    }
    const buyers = Array.from({ length: 150 }, (_, n) => ({
      person: `${n}`,
      place: `P${n % 30}`,
      phone: '',
      sumAmount: 1n,
    }))
    const client = connectSales({ request } as never, 'http://127.0.0.1', '.mocharc.json') // any file serves as the token
    const outcomes = await client.start({ buyers, consent: '', by: '' })
    expect(placesOfRequests).to.deep.equal([10, 10, 10])
    expect(outcomes).to.deep.equal(buyers.map(one => ({ kind: 'refused', problem: one.person })))
  })
})

import { hash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { serveSite } from '@nexus/deploy/site/serve'
import type { MemberConfig } from '@nexus/payments/formats/config/bridge'
import { memberPath } from '@nexus/payments/payouts/list-store/protocol'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { lower } from '../../../../services/cover/src/runs/bytes.ts'
import { buildMembers } from '../../../../services/cover/src/runs/formats.ts'
import { type ListSource, loadList } from '../../../../services/cover/src/runs/list.ts'
import { readLists } from '../../../../services/cover/src/runs/stores.ts'
import { openDiskCache } from '../../../../services/payments/src/payouts/list-store/disk-cache.ts'
import { listMessage } from '../../../../services/payments/src/payouts/list-store/protocol.ts'
import { createRateSender } from '../../../../services/payments/src/payouts/list-store/send-rates.ts'
import { uploadList, uploadRate } from '../../../../services/payments/src/payouts/list-store/upload.ts'
import { type OfferRate, rateMessage } from '../../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { fetchRates, ratePath } from '../../../../services/payments/src/policies/local-currency/rate-file.ts'
import { startListStore } from '../../../support/list-stores.ts'
import { startPostgres } from '../../../support/postgres.ts'
import { eventually } from '../../../support/process.ts'

const word = (n: number) => toHex(n, { size: 32 })
const domain = { chainId: 1, registry: toHex(1, { size: 20 }) }
const [publisher, stranger] = [privateKeyToAccount(word(100)), privateKeyToAccount(word(101))]
const committee = { operators: [1, 2, 3, 4].map(n => privateKeyToAccount(word(n)).address.toLowerCase()), quorum: 3 }
const makeList = (length: number) =>
  buildMembers(
    word(0),
    Array.from({ length }, (_, n) => ({ member: word(n + 1), assets: BigInt(length) })),
  )
const list = makeList(1_100)
const nameOf = (bytes: Uint8Array): Hex => `0x${hash('sha256', bytes)}`
const names = [list.head, ...list.chunks].map(nameOf)
const refusal = (work: Promise<unknown>) => work.then(() => 'no refusal', String)

describe("the operators' stores of lists", () => {
  let folder: string
  let nowMs: number
  const running: { stop(): Promise<unknown> }[] = []
  const at = (...parts: string[]) => path.join(folder, ...parts)

  async function start(operator: number, settings: MemberConfig['lists'] = {}, file = `${operator}.db`) {
    const clock = { ...systemClock, nowMs: () => nowMs }
    const member = await startListStore(
      domain,
      word(operator),
      at(file),
      { publishers: [publisher.address], ...settings },
      0,
      clock,
    )
    running.push(member)
    return {
      ...member,
      held: () => member.store.all<{ hash: Hex }>('SELECT hash FROM list_blobs').map(one => one.hash),
    }
  }
  async function startSite(members: readonly string[] = []) {
    mkdirSync(at('site', 'lists'), { recursive: true })
    const site = await serveSite(at('site'), { host: '127.0.0.1', port: 0 }, members)
    running.push(site)
    return site
  }
  function upload(members: readonly { url: string }[], { account = publisher, quorum = 1, sent = list } = {}) {
    const transport = httpTransport()
    const deps = {
      transport,
      domain,
      account,
      members: members.map(({ url }) => url),
      committee: { ...committee, quorum },
    }
    return uploadList(deps, sent).finally(transport.close)
  }
  async function expectWhole(source: ListSource): Promise<void> {
    const { head, chunks } = await loadList(source, list.root.hash)
    expect([head, ...chunks].map(nameOf)).to.deep.equal(names)
  }

  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-lists-'))
    nowMs = Date.parse('2027-02-01')
  })
  afterEach(async () => {
    while (running.length > 0) await running.pop()?.stop()
    rmSync(folder, { recursive: true })
  })

  it('takes a list from another machine through the site, which opens no other route of a member', async () => {
    const members = await Promise.all([start(1), start(2), start(3)])
    const site = await startSite(members.map(({ url }) => url))
    const stores = members.map(({ url }) => ({ url: site.url + memberPath(url) }))
    await members[2].stop()
    expect(await refusal(upload(stores, { account: privateKeyToAccount(word(77)) }))).to.include('may not store lists')
    expect(await refusal(upload(stores, { quorum: 3 })))
      .to.include('and 2 did')
      .and.not.include(members[2].url)
    await expectWhole(readLists({ publicStores: stores.map(({ url }) => url) }))
    const answers = await Promise.all(
      ['lists/rule', 'ready', 'lists/other'].map(name => fetch(`${stores[0]?.url}/${name}`)),
    )
    expect(answers.map(({ status }) => status)).to.deep.equal([200, 404, 404])
  })

  it('needs a quorum of distinct operators of the committee, which keep the list over a restart', async () => {
    const [down, ...others] = await Promise.all([start(4), start(1), start(2), start(2, {}, 'twin.db'), start(9)])
    await down.stop()
    expect(await refusal(upload([down, ...others], { quorum: 3 })))
      .to.include('and 2 did')
      .and.include(down.url)
      .and.include('not signed by an operator of the committee')
    const third = await start(3)
    await upload([down, ...others, third], { quorum: 3 })
    await third.stop()
    await expectWhole(readLists({ publicStores: [(await start(3)).url] }))
  })

  it("stores nothing of a stranger, and nothing else under a publisher's signature", async () => {
    const member = await start(1)
    expect(await refusal(upload([member], { account: stranger }))).to.include(
      `${stranger.address.toLowerCase()} may not store`,
    )
    const signature = await publisher.signTypedData(listMessage(domain, 'StoreList', list.root.hash))
    async function post(name: string, bytes: Uint8Array = new Uint8Array(1), signed: string = signature) {
      const headers = { 'content-type': 'application/octet-stream', 'nexus-signature': signed }
      return (await fetch(`${member.url}/lists/${name}`, { method: 'POST', headers, body: Buffer.from(bytes) })).text()
    }
    const [root, other] = [list.root.hash, makeList(2)]
    expect(await post(root, list.head, '0x12')).to.include('has no signature')
    expect(await post(other.root.hash, other.head)).to.include('unknown-publisher')
    expect(await post(root, other.head)).to.include('this is the head of')
    expect(await post(root, new Uint8Array(2 ** 20 + 1))).to.include('too large')
    expect(await post(`${root}/0`, list.chunks[0])).to.include('before its chunks')
    expect(member.held()).to.deep.equal([])
    expect(await post(root, list.head)).to.equal('{"missing":[0,1]}')
    for (const n of [0, 2]) expect(await post(`${root}/${n}`, list.chunks[1])).to.include('list-invalid')
    await post(`${root}/1`, list.chunks[1])
    expect(await post(root, list.head)).to.equal('{"missing":[0]}')
  })

  it('limits what a publisher stores in a day, and charges no repeat', async () => {
    const member = await start(1, { maxMegabytesPerDay: 0.08 })
    await upload([member])
    const sent = makeList(1_000)
    expect(await refusal(upload([member], { sent }))).to.include('may store 0.08 MB in a day')
    await upload([member])
    nowMs += 86_400_000
    await upload([member], { sent })
  })

  it("keeps room for a member's verdicts when a provider's have used up their quota", async () => {
    const { lists, held } = await start(1, { maxMegabytesPerDay: 0.01 })
    const keep = (byte: number, quota: string) => lists.keepOwn([new Uint8Array(6_000).fill(byte)], quota)
    keep(1, 'verdicts for the provider')
    expect(() => keep(2, 'verdicts for the provider')).to.throw('may store 0.01 MB in a day')
    keep(2, 'verdicts for a member')
    expect(held()).to.have.length(2)
  })

  it('fetches and keeps what it missed, or what its disk has damaged', async () => {
    const first = await start(1)
    await upload([first])
    const second = await start(2, { stores: [first.url] })
    await expectWhole(second.lists)
    second.store.run('UPDATE list_blobs SET bytes = ?', new Uint8Array(3))
    await expectWhole(second.lists)
    await first.stop()
    await expectWhole(readLists({ publicStores: [second.url] }))
  })

  it('copies lists to the public store, fills an emptied one again, and recovers from it', async () => {
    const { url } = await startSite()
    const publish = { publicUrl: url, folder: at('site') }
    const member = await start(1, { publish })
    for (const _ of ['at first', 'after it was emptied']) {
      rmSync(at('site', 'lists'), { recursive: true })
      nowMs += 3_600_000
      await upload([member])
      const readBack = () => member.store.all('SELECT name FROM published WHERE checked_at_ms = ?', nowMs)
      await eventually('the public copy', async () => readBack().length === 3 || undefined)
      expect(readdirSync(at('site', 'lists'))).to.have.members(names)
    }
    await member.stop()
    await expectWhole((await start(1, { publish }, 'empty.db')).lists)
  })

  async function signRate(rate: string, seller = publisher, chainId = 1): Promise<OfferRate> {
    const token = { asset: domain.registry, symbol: 'USDC', decimals: 6 }
    const terms = {
      ...token,
      chainId,
      cover: word(7),
      rate,
      currency: 'XOF',
      reference: 1,
      fixedAt: '2027-10-01',
      exceptions: word(0),
      seller: lower(seller.address),
    }
    return { ...terms, signature: await seller.signMessage({ message: rateMessage(terms) }) }
  }
  function sendRate({ url }: { url: string }, rate: OfferRate, account = publisher) {
    const transport = httpTransport()
    const deps = { transport, domain, account, members: [url], committee: { ...committee, quorum: 1 } }
    return uploadRate(deps, rate).finally(transport.close)
  }

  it('keeps the first rate of each seller and cover, also after it has lost its database, and no forged one', async () => {
    const { url } = await startSite()
    const publish = { publicUrl: url, folder: at('site') }
    const member = await start(1, { publish })
    const [first, second] = [await signRate('605.5'), await signRate('550')]
    for (const wrong of [{ ...first, rate: '550' }, await signRate('550', publisher, 2)])
      expect(await refusal(sendRate(member, wrong))).to.include('that its seller has signed')
    expect(await refusal(sendRate(member, first, stranger))).to.include('may not store')
    for (const rate of [await signRate('1', stranger), first, first]) await sendRate(member, rate)
    await eventually('the public copy', async () => (await fetchRates([url], first))[0])
    for (const one of [member, await start(1, { publish }, 'empty.db')]) {
      expect(await refusal(sendRate(one, second))).to.include('the first one stands')
      expect(await fetchRates([one.url], first)).to.deep.equal([first])
      expect(one.held()).to.deep.equal([])
    }
    for (const forged of [
      { ...first, rate: '550' },
      await signRate('550', stranger),
      await signRate('550', publisher, 2),
    ]) {
      writeFileSync(at('site', ratePath(first)), JSON.stringify(forged))
      expect(await fetchRates([url, member.url], first)).to.deep.equal([first])
    }
  })

  it("gets the rate of a cover that was sold earlier, under the seller's former and present key", async () => {
    const sold = await signRate('605.5', stranger)
    const publishers: Hex[] = []
    const member = await start(1, { publishers })
    const pass = createRateSender({
      account: publisher,
      listRates: () => [sold],
      upload: rate => sendRate(member, rate),
      clock: { nowMs: () => nowMs },
      log: silentLog,
    })
    async function isAlarmedAnHourLater(): Promise<boolean> {
      nowMs += 3_600_000
      await pass()
      return listAlarms().some(({ code }) => code === 'offer-rate-not-stored')
    }
    expect([await isAlarmedAnHourLater(), await isAlarmedAnHourLater()]).to.deep.equal([false, true])
    publishers.push(publisher.address)
    expect(await isAlarmedAnHourLater()).to.equal(false)
    for (const rate of [sold, await signRate('605.5')])
      expect(await fetchRates([member.url], rate)).to.deep.equal([rate])
  })

  it('keeps, limits and publishes lists with PostgreSQL (deep)', async () => {
    const [database, { url }] = await Promise.all([startPostgres(), startSite()])
    running.push(database)
    const settings = {
      publishers: [publisher.address],
      maxMegabytesPerDay: 0.08,
      publish: { publicUrl: url, folder: at('site') },
    }
    const member = await startListStore(domain, word(1), database.url, settings)
    running.push(member)
    await upload([member])
    await eventually(
      'the public copy',
      async () => member.store.all('SELECT name FROM published').length === 3 || undefined,
    )
    await expectWhole(readLists({ publicStores: [url] }))
    expect(await refusal(upload([member], { sent: makeList(1_000) }))).to.include('may store 0.08 MB')
  })

  it('reads past a store that is down or wrong, never takes that for "missing", and mends its cache', async () => {
    const [down, member, wrong] = await Promise.all([start(1), start(2), startSite()])
    await upload([member])
    await down.stop()
    for (const name of names) writeFileSync(at('site', 'lists', name), 'other bytes')
    const open = (...stores: { url: string }[]) =>
      readLists({ publicStores: stores.map(({ url }) => url) }, { cache: openDiskCache(at('cache')) })
    expect(await open(member, wrong).get(word(1))).to.equal(undefined)
    expect(await refusal(open(member, down).get(word(1)))).to.include(down.url)
    expect(await refusal(open(wrong).get(list.root.hash))).to.include('serves other bytes')
    await expectWhole(open(down, wrong, member))
    await expectWhole(open(down))
    writeFileSync(at('cache', list.root.hash), 'cut off')
    await expectWhole(open(member))
    expect(nameOf(readFileSync(at('cache', list.root.hash)))).to.equal(list.root.hash)
  })
})

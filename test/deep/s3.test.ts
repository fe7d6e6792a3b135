import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { receiptName, receiptsRoot } from '@nexus/evidence/aep/receipt'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { statusOf } from '@nexus/evidence/relayer/operator/status'
import { openSite } from '@nexus/evidence/relayer/publish/site'
import { checkBuckets } from '@nexus/evidence/relayer/s3/check'
import { openBucket } from '@nexus/evidence/relayer/s3/client'
import { openBucketLedger } from '@nexus/evidence/relayer/s3/ledger'
import type { Hex } from '@nexus/kit/canonical'
import { packSource } from '@nexus/payout/reconstruct/store'
import { expect } from 'chai'
import { samplePack } from '../services/evidence/aep/fixtures.ts'
import { type Cluster, deliver, type Node, startCluster } from '../services/evidence/relayer/support/cluster.ts'
import { s3Relayer } from '../services/evidence/relayer/support/s3.ts'
import { eventually, getJson } from '../support/process.ts'
import { type Seaweed, startSeaweed } from '../support/seaweedfs.ts'

/** Of the receipts in a sound pack. */
function receiptsRootIn(zip: Uint8Array | null | undefined, aepId: Hex): Hex | undefined {
  if (!zip) return undefined
  const { ok, receipts } = verifyPack(zip, { aepId })
  if (!ok || receipts.length === 0) return undefined
  const files = unzipPack(zip)
  return receiptsRoot(
    receipts.map(({ operator }) => ({ operator, bytes: files.get(receiptName(operator)) ?? new Uint8Array() })),
  )
}

describe('SeaweedFS', () => {
  let root: string
  let weed: Seaweed
  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-weed-'))
    weed = await startSeaweed(path.join(root, 'weed'), { isPublic: true })
  })
  after(async () => {
    await weed?.stop()
    rmSync(root, { recursive: true })
  })

  async function objectAt(key: string): Promise<Uint8Array | undefined> {
    const response = await weed.request(key)
    const bytes = new Uint8Array(await response.arrayBuffer())
    return response.ok ? bytes : undefined
  }

  it('tells a missing object from a missing bucket and from a wrong key', async () => {
    const config = weed.bucket('client')
    expect(await openBucket(config).get('nothing')).to.equal(undefined)
    const credentialsFile = path.join(root, 'wrong.json')
    writeFileSync(credentialsFile, '{"AccessKeyId":"operator","SecretAccessKey":"wrong"}', { mode: 0o600 })
    const failure = (change: object) =>
      openBucket({ ...config, ...change })
        .get('nothing')
        .catch(error => error.message)
    expect(await failure({ credentialsFile })).to.contain('HTTP 403 SignatureDoesNotMatch')
    expect(await failure({ url: `${weed.endpoint}/no-such-bucket/client` })).to.contain('HTTP 404 NoSuchBucket')
  })

  it('gives strangers the files of a public store', async () => {
    const { aepId, files } = samplePack()
    const file = { name: `packs/${aepId}.zip`, contentType: 'application/zip', bytes: zipPack(files) }
    const s3 = weed.bucket('site')
    const [site, stranger] = [openSite({ publicUrl: s3.url, s3 }), packSource(s3.url)]
    const { signal } = new AbortController()
    expect([await site.serves(file, signal), await stranger.zip(aepId)]).to.deep.equal([false, null])
    await site.write(file, signal)
    expect([await site.serves(file, signal), await stranger.zip(aepId)]).to.deep.equal([true, file.bytes])
  })

  it('lists 1,050 objects as they were written, and deletes a pruned pack', async () => {
    const { aepId, files } = samplePack()
    const s3 = weed.bucket('many/packs')
    for (let n = 1; n < 1_050; n++) {
      const key = `many/packs/0x${`${n}`.padStart(64, '0')}.zip`
      expect((await weed.request(key, { method: 'PUT', body: 'abc' })).status).to.equal(200)
    }
    const relayer = s3Relayer(path.join(root, 'many'))
    const store = relayer.open({ s3 })
    await store.receive(aepId, files)
    await store.keep(aepId, [])
    while ((await store.maintain()) === 0);
    const ledger = openBucketLedger(relayer.database, s3.url)
    const size = (await objectAt(`many/packs/${aepId}.zip`))?.length ?? 0
    expect({ ...ledger.totals() }).to.deep.equal({ packs: 1_050, packBytes: 1_049 * 3 + size })
    expect(relayer.events, 'the listing has the ETag of the upload').to.deep.equal(['up'])

    store.discard(aepId)
    await store.maintain()
    expect([await objectAt(`many/packs/${aepId}.zip`), ledger.totals().packs]).to.deep.equal([undefined, 1_049])
    store.close()
  })

  describe('under one of the five relayers that a quorum needs', () => {
    let cluster: Cluster
    let node: Node
    let nodes: Node[]
    const anchored: { aepId: Hex; receiptsRoot: Hex }[] = []
    const config = () => readRelayerConfig(cluster.layout.operator(0).config)
    const zipsOnDisk = () => readdirSync(config().storeDir).filter(name => /\.(zip|pack)$/.test(name))

    before(async () => {
      cluster = await startCluster('s3')
      await cluster.clock.moveTo(Date.UTC(2018, 1, 8) / 1000)
      nodes = cluster.nodes.slice(0, 5)
      node = nodes[0] ?? expect.fail('there are seven')
      await Promise.all(nodes.map(one => one.start()))
    })
    after(() => cluster?.stop())

    async function restartWith(packs: object, others: object = {}) {
      await node.stop()
      cluster.configure(0, settings => Object.assign(settings, others, { packs: { pullMs: 1_000, ...packs } }))
      await node.start()
    }
    async function deliverNext(): Promise<Hex> {
      const sequence = anchored.length + 1
      const { feed } = cluster.scenario.covers.hualien
      const pack = await cluster.pack({ feed, from: '2018-02-01', to: `2018-02-0${sequence + 1}` }, sequence)
      for (const { url } of nodes) expect((await deliver(url, pack.zip)).status).to.equal(202)
      return pack.aepId
    }
    const awaitAnchor = async (aepId: Hex) =>
      anchored.push(await eventually('the anchor', async () => (await cluster.anchors(aepId))[0]))
    /** Waits until a place has every anchored pack with the receipts of its anchor. */
    async function awaitAllIn(place: string, read: (aepId: Hex) => Promise<Uint8Array | null | undefined>) {
      for (const { aepId, receiptsRoot: wanted } of anchored)
        await eventually(
          `pack ${aepId} in ${place}`,
          async () => receiptsRootIn(await read(aepId), aepId) === wanted || undefined,
          180_000,
        )
    }
    const awaitAllInBucket = () => awaitAllIn('the bucket', aepId => objectAt(`own/${aepId}.zip`))
    const statusAt = async (route: string) => (await fetch(`${node.url}${route}`)).status

    it('takes over the packs of the folder, and publishes them for strangers', async () => {
      await awaitAnchor(await deliverNext())
      expect(zipsOnDisk()).to.have.length(1)
      const publicUrl = weed.bucket('public').url
      await restartWith({ s3: weed.bucket('own') }, { publish: { publicUrl, s3: weed.bucket('public') } })
      await awaitAllInBucket()
      await eventually('an empty folder', async () => zipsOnDisk().length === 0 || undefined)
      await awaitAllIn('the public store', aepId => packSource(publicUrl).zip(aepId))
      expect(await getJson(`${publicUrl}/refusals`)).to.deep.equal({ refusals: [] })
    })

    it('holds up the receipt while it is down, and the relayer goes on by itself', async () => {
      await weed.stop()
      const aepId = await deliverNext()
      const ready = await eventually('the alarm', async () => {
        const response = await fetch(`${node.url}/ready`)
        return response.status === 503 ? ((await response.json()) as { alarms: { code: string }[] }) : undefined
      })
      expect(ready.alarms.map(({ code }) => code)).to.include('pack-store-unavailable')
      expect((await node.outcome(aepId))?.outcome).to.equal('pending')
      expect([await statusAt(`/receipts/${aepId}`), await statusAt(`/packs/${anchored[0]?.aepId}.zip`)]).to.deep.equal([
        409, 503,
      ])
      expect(await cluster.anchors(aepId)).to.deep.equal([])
      expect(await (await fetch(`${node.url}/metrics`)).text()).to.contain('nexus_relayer_pack_store_up 0')
      expect(await checkBuckets(config(), node.operator)).to.have.nested.property('[0].state', 'bad')

      await weed.start()
      await awaitAnchor(aepId)
      await awaitAllInBucket()
      expect(await statusAt('/ready')).to.equal(200)
      expect(await checkBuckets(config(), node.operator)).to.have.nested.property('[0].state', 'good')
      expect(node.log()).not.to.contain('missing or damaged')
    })

    it('gets a damaged and a deleted pack back from peers', async () => {
      const [first, second] = anchored.map(({ aepId }) => aepId)
      // The relayer would ask its own public store first.
      for (const { aepId } of anchored) await weed.request(`public/packs/${aepId}.zip`, { method: 'DELETE' })
      await weed.request(`own/${first}.zip`, { method: 'PUT', body: 'damaged' })
      await weed.request(`own/${second}.zip`, { method: 'DELETE' })
      expect([await statusAt(`/packs/${first}.zip`), await statusAt(`/packs/${second}.zip`)]).to.deep.equal([404, 404])
      await awaitAllInBucket()
      const sizes = await Promise.all([first, second].map(async id => (await objectAt(`own/${id}.zip`))?.length ?? 0))
      await node.stop()
      const { bucket, disk } = await statusOf(config())
      expect([bucket?.packs, bucket?.packBytes, disk.packs]).to.deep.equal([2, sizes.reduce((a, b) => a + b), 0])
    })

    it('gives the packs back to the folder, without the help of peers', async () => {
      await Promise.all(nodes.map(one => one.stop()))
      await restartWith({ previousS3: weed.bucket('own') })
      await eventually('the end of the move', async () => node.log().includes('all packs are copied') || undefined)
      await awaitAllIn('the folder', aepId => packSource(config().storeDir).zip(aepId))
    })
  })
})

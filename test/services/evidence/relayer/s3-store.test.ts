import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { receiptName } from '@nexus/evidence/aep/receipt'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'
import { completePacks } from '@nexus/evidence/relayer/complete'
import { decide } from '@nexus/evidence/relayer/decide'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { createPeers } from '@nexus/evidence/relayer/peers'
import { createPublisher } from '@nexus/evidence/relayer/publish/publisher'
import { pullPacks } from '@nexus/evidence/relayer/pull'
import { repairPacks } from '@nexus/evidence/relayer/repair'
import { readKeptPack } from '@nexus/evidence/relayer/s3/check'
import { openBucket } from '@nexus/evidence/relayer/s3/client'
import { openBucketLedger } from '@nexus/evidence/relayer/s3/ledger'
import type { S3PackStore, S3StoreConfig } from '@nexus/evidence/relayer/s3/store'
import { openPackStore } from '@nexus/evidence/relayer/store'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { samplePack } from '../aep/fixtures.ts'
import { catalogue, compute, fakeRegistry, obtain, operator, sealed } from './support/parts.ts'
import { s3Error, s3Relayer, startS3Sandbox } from './support/s3.ts'

const MINUTE_MS = 60_000
const WEEK_MS = 7 * 1_440 * MINUTE_MS

describe('packs in an S3 bucket', () => {
  const [first, second] = [samplePack(), samplePack({ sequence: 2 })]
  const receipt = { operator: operator(0).address, bytes: new TextEncoder().encode('a receipt') }
  const keyOf = (aepId: Hex, prefix = 'own') => `${prefix}/${aepId}.zip`
  const alarms = () => listAlarms().map(({ code, isBlocking }) => (isBlocking ? `${code}, blocking` : code))
  let root: string
  let storeDir: string
  let s3: Awaited<ReturnType<typeof startS3Sandbox>>
  let relayer: ReturnType<typeof s3Relayer>
  let store: S3PackStore
  let asked: Hex[]

  beforeEach(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-s3-'))
    storeDir = path.join(root, 'packs')
    s3 = await startS3Sandbox(root)
    relayer = s3Relayer(storeDir)
    asked = []
    await restart({ s3: s3.bucket('own') })
  })
  afterEach(() => {
    store.close()
    s3.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(root, { recursive: true })
  })

  async function restart(packs: S3StoreConfig['packs']) {
    store = relayer.open(packs)
    await maintain()
  }
  async function maintain(afterMs = 0) {
    relayer.wait(afterMs)
    while ((await store.maintain()) === 0);
  }
  async function keepBoth(into: Pick<S3PackStore, 'receive' | 'keep'> = store) {
    for (const { aepId, files, report } of [first, second]) {
      await into.receive(aepId, files)
      await into.keep(aepId, [receipt])
      relayer.state.addReceived(report, 0)
      relayer.state.archive(aepId, 0)
    }
  }
  function repair(keepFrom?: number) {
    const pack = async (aepId: Hex) => {
      asked.push(aepId)
      return zipPack(aepId === first.aepId ? first.files : second.files)
    }
    const peers = new Map([[receipt.operator, { operator: receipt.operator, pack }]])
    return repairPacks({ log, state: relayer.state, store, peers, keepFrom }, 0)
  }
  const withReceipt = ({ files }: typeof first) => new Map([...files, [receiptName(receipt.operator), receipt.bytes]])
  const stored = (aepId: Hex, prefix?: string) =>
    unzipPack(s3.objects.get(keyOf(aepId, prefix)) ?? expect.fail('no object'))
  const zipsOnDisk = () => readdirSync(storeDir, { recursive: true }).filter(name => `${name}`.endsWith('.zip'))
  const receiptsRootOf = (aepId: Hex) =>
    relayer.database.get<{ root: string | null }>('SELECT stored_set AS root FROM packs WHERE aep_id = ?', aepId)?.root

  for (const isVirtualHosted of [false, true])
    it(`lists past empty pages, with the bucket in the ${isVirtualHosted ? 'host' : 'path'}`, async () => {
      Object.assign(s3, { isVirtualHosted, emptyPages: 2 })
      const bucket = openBucket(s3.bucket('R&D'))
      for (const name of ['a1', 'a2', 'a3', 'b1']) await bucket.put(name, new Uint8Array(1), 'text/plain')
      const { objects, isLast } = await bucket.list('a', 'a1')
      expect([objects.map(({ name }) => name), isLast]).to.deep.equal([['a2', 'a3'], true])
    })

  it('uploads a pack only when it is kept, and leaves none on the disk', async () => {
    await store.receive(first.aepId, first.files)
    expect([...s3.objects.keys()]).to.deep.equal(['own/owner'])
    await keepBoth()
    expect(stored(first.aepId)).to.deep.equal(withReceipt(first))
    expect(zipsOnDisk()).to.deep.equal([])
    expect(await store.zip(second.aepId)).to.deep.equal(s3.objects.get(keyOf(second.aepId)))
  })

  it('gives no receipt until the store has confirmed the pack', async () => {
    const { aepId, report, files } = (await sealed()).pack
    const { state } = relayer
    const { registry } = fakeRegistry()
    const readings = createOwnReadings({ clock: systemClock, compute, obtain })
    const judge = async () => {
      await decide(
        {
          clock: systemClock,
          log,
          state,
          store,
          registry: { ...registry, missing: () => [] },
          signer: operator(0).signer,
          operator: operator(0).address,
          evaluation: { catalogue, registry, readings, compute, freshMs: MINUTE_MS },
          retryMs: 1,
          onStep() {},
        },
        state.pack(aepId) ?? expect.fail('it was forgotten'),
      )
      return [state.pack(aepId)?.state, state.receiptsOf(aepId, 1).length, state.commitment(report.feedId, 1)]
    }
    await store.receive(aepId, files)
    state.addReceived(report, 0)
    s3.fault = request => (request.startsWith('PUT') ? s3Error(403, 'AccessDenied') : undefined)
    expect(await judge()).to.deep.equal(['received', 0, undefined])
    expect(state.pack(aepId)?.differences[0]?.mine).to.equal('the bucket refused the upload: HTTP 403 AccessDenied')

    // As after a kill between the upload and the commitment: only the bucket has the pack.
    s3.fault = () => undefined
    await store.keep(aepId, [])
    s3.fault = () => s3Error(403, 'AccessDenied')
    expect(await judge()).to.deep.equal(['received', 0, undefined])

    s3.fault = () => undefined
    expect(await judge()).to.deep.equal(['accepted', 1, aepId])
    expect(stored(aepId).get(receiptName(operator(0).address))).to.deep.equal(state.receiptsOf(aepId, 1)[0]?.bytes)
  })

  const faults: Record<string, (response: ServerResponse) => void> = {
    'answers 403': s3Error(403, 'AccessDenied'),
    'answers 500': s3Error(500, 'InternalError'),
    'has no such bucket': s3Error(404, 'NoSuchBucket'),
    'is behind a proxy that answers 404': response => response.writeHead(404).end('Not found'),
    redirects: response => response.writeHead(307, { location: '/elsewhere' }).end(),
    'cuts the answer off': response =>
      response.writeHead(200, { 'content-length': 99 }).write('P', () => response.destroy()),
    'never answers': () => {},
  }
  for (const [what, fault] of Object.entries(faults))
    it(`calls no pack missing while the store ${what}, and goes on afterwards`, async () => {
      await keepBoth()
      s3.fault = () => fault
      if (what === 'never answers') store = relayer.open({ s3: s3.bucket('own'), s3TimeoutMs: 20 })
      const failure = await Promise.resolve(store.zip(first.aepId)).catch((error: unknown) => error)
      expect(failure).to.include({ code: 'pack-store-unavailable', exitCode: 75 })
      await maintain(5_000)
      await repair()
      expect([store.isUp(), alarms(), asked]).to.deep.equal([false, ['pack-store-unavailable, blocking'], []])

      s3.fault = () => undefined
      relayer.events.length = 0
      if (what === 'never answers') store = relayer.open({ s3: s3.bucket('own') })
      await maintain(5_000)
      expect([store.isUp(), alarms(), relayer.events]).to.deep.equal([true, [], ['up']])
      expect(await store.files(first.aepId)).to.deep.equal(withReceipt(first))
    })

  it('still serves packs while only uploads fail', async () => {
    await keepBoth()
    s3.fault = request => (request.startsWith('PUT') ? s3Error(403, 'QuotaExceeded') : undefined)
    await restart({ s3: s3.bucket('own') })
    expect([store.isUp(), await store.files(first.aepId)]).to.deep.equal([false, withReceipt(first)])
  })

  it('stays ready if one object fails, says so, and works on the others', async () => {
    await keepBoth()
    s3.fault = request => (request.includes(first.aepId) ? s3Error(403, 'InvalidObjectState') : undefined)
    const completed: Hex[] = []
    const state = {
      ...relayer.state,
      incomplete: () => [first, second].map(({ aepId }) => ({ aepId, receiptsRoot: aepId })),
      receiptSet: () => [receipt],
      markComplete: (aepId: Hex) => void completed.push(aepId),
    }
    expect(await completePacks({ log, state, store, registry: fakeRegistry().registry, peers: new Map() })).to.equal(1)
    await maintain(5_000)
    expect([completed, store.isUp(), alarms()]).to.deep.equal([[second.aepId], true, ['pack-store-failing']])
    s3.fault = () => undefined
    await maintain(5_000)
    expect(alarms()).to.deep.equal([])
  })

  it('asks ever more rarely for what keeps failing, and deletes the other packs meanwhile', async () => {
    await keepBoth()
    const [stuck = '0x', other = '0x'] = [first.aepId, second.aepId].sort()
    s3.fault = request => (request === `DELETE ${keyOf(stuck)}` ? s3Error(403, 'AccessDenied') : undefined)
    await repair(Number.MAX_SAFE_INTEGER)
    for (let seconds = 0; seconds < 600; seconds++) await maintain(1_000)
    expect([s3.objects.has(keyOf(stuck)), s3.objects.has(keyOf(other))]).to.deep.equal([true, false])
    expect(s3.requests.filter(request => request === `DELETE ${keyOf(stuck)}`).length).to.be.within(5, 12)
  })

  const harms = {
    deleted: (key: string) => s3.objects.delete(key),
    'cut off': (key: string) => s3.objects.set(key, zipPack(first.files).subarray(0, 2_000)),
    'another pack': (key: string) => s3.objects.set(key, zipPack(second.files)),
  }
  const notices = {
    'a read': async () => expect(await store.zip(first.aepId)).to.equal(undefined),
    'the weekly listing': () => maintain(WEEK_MS),
  }
  for (const [harm, doIt] of Object.entries(harms))
    for (const [how, notice] of Object.entries(notices))
      it(`repairs an object from a peer: ${harm}, found by ${how}`, async () => {
        await keepBoth()
        doIt(keyOf(first.aepId))
        await notice()
        expect(relayer.events).to.include('doubt')
        await repair()
        expect([asked, stored(first.aepId), receiptsRootOf(first.aepId)]).to.deep.equal([
          [first.aepId],
          first.files,
          '0x',
        ])
      })

  it('has the receipts put in again if an object has its root and other bytes', async () => {
    await keepBoth()
    s3.objects.set(keyOf(first.aepId), zipPack(first.files))
    for (const { aepId } of [first, second]) await store.zip(aepId)
    expect([receiptsRootOf(first.aepId), receiptsRootOf(second.aepId)]).to.deep.equal(['0x', null])
  })

  it('refills an emptied bucket after the next probe', async () => {
    await keepBoth()
    s3.objects.clear()
    await maintain(5 * MINUTE_MS)
    await repair()
    expect([stored(first.aepId), stored(second.aepId)]).to.deep.equal([first.files, second.files])
  })

  it('only probes while it is idle, also after a restart', async () => {
    await keepBoth()
    s3.requests.length = 0
    await restart({ s3: s3.bucket('own') })
    for (let minutes = 0; minutes < 60; minutes++) await maintain(MINUTE_MS)
    await repair()
    expect(s3.requests).to.deep.equal(['GET own/owner', 'PUT own/owner', ...Array(12).fill('GET own/owner')])
    s3.requests.length = 0
    await maintain(WEEK_MS)
    await repair()
    expect(s3.requests).to.deep.equal(['GET own/owner', 'LIST'])
  })

  it('checks a published pack again without downloading its own copy', async () => {
    await keepBoth()
    const publicFolder = path.join(root, 'public')
    const served: string[] = []
    const host = createServer((request, response) => {
      served.push(`${request.url}`)
      response.end(readFileSync(path.join(publicFolder, `${request.url}`)))
    })
    await new Promise(resolve => host.listen(0, '127.0.0.1', () => resolve(undefined)))
    try {
      const { port } = host.address() as { port: number } // it listens on a port
      const { clock, database, state } = relayer
      database.run(`INSERT INTO anchors VALUES (?, '', 0, 0, 0, '', '', 0, '')`, first.aepId)
      const publish = createPublisher(
        { clock, log, database, state, store },
        { publicUrl: `http://127.0.0.1:${port}`, folder: publicFolder },
      )
      const file = path.join(publicFolder, `packs/${first.aepId}.zip`)
      const nextWeek = async () => {
        relayer.wait(WEEK_MS + 1)
        s3.requests.length = 0
        served.length = 0
        await publish(new AbortController().signal)
        expect(served).to.include(`/packs/${first.aepId}.zip`)
        expect(unzipPack(new Uint8Array(readFileSync(file)))).to.deep.equal(withReceipt(first))
        return s3.requests.length
      }
      expect([await nextWeek(), await nextWeek()]).to.deep.equal([1, 0])
      writeFileSync(file, 'damaged')
      expect(await nextWeek()).to.equal(1)
    } finally {
      host.close().closeAllConnections()
    }
  })

  it('lists more than 1,000 objects, and counts those that it did not write', async () => {
    await keepBoth()
    const bytes = [...s3.objects].filter(([key]) => key.endsWith('.zip')).reduce((sum, [, zip]) => sum + zip.length, 0)
    for (let n = 0; n < 1_100; n++) s3.objects.set(keyOf(`0x${`${n}`.padStart(64, '0')}`), new Uint8Array(3))
    s3.objects.set(keyOf(first.aepId, 'own-2'), new Uint8Array(1))
    relayer.events.length = 0
    await maintain(WEEK_MS)
    const totals = openBucketLedger(relayer.database, s3.bucket('own').url).totals()
    expect([totals.packs, totals.packBytes, relayer.events]).to.deep.equal([1_102, bytes + 3_300, []])
  })

  it('takes a listing that is cut off for no listing', async () => {
    await keepBoth()
    s3.fault = request =>
      request === 'LIST' ? response => response.end('<ListBucketResult><IsTruncated>false</IsTruncated>') : undefined
    await maintain(WEEK_MS)
    expect([relayer.events, alarms()]).to.deep.equal([['up'], ['pack-store-failing']])
  })

  it('deletes old packs once, even if the store refuses at first', async () => {
    await keepBoth()
    s3.fault = request => (request.startsWith('DELETE') ? s3Error(403, 'AccessDenied') : undefined)
    await repair(Number.MAX_SAFE_INTEGER)
    await maintain()
    expect([await store.zip(first.aepId), s3.objects.size, alarms()]).to.deep.equal([
      undefined,
      3,
      ['pack-store-failing'],
    ])
    s3.fault = () => undefined
    await maintain(5_000)
    expect([[...s3.objects.keys()], alarms()]).to.deep.equal([['own/owner'], []])
    s3.requests.length = 0
    await repair(Number.MAX_SAFE_INTEGER)
    await maintain()
    expect(s3.requests).to.deep.equal([])
  })

  it('moves packs with their receipts from the folder to a bucket, to another one, and back', async () => {
    await keepBoth(openPackStore(storeDir))
    s3.fault = request => (request.startsWith('GET own/0x') ? s3Error(404, 'NoSuchKey') : undefined)
    await repair()
    expect(zipsOnDisk(), 'they stay until they were read back').to.have.length(2)
    s3.fault = () => undefined
    await repair()
    expect([zipsOnDisk(), stored(second.aepId)]).to.deep.equal([[], withReceipt(second)])

    const packs = { s3: s3.bucket('next'), previousS3: s3.bucket('own') }
    await restart(packs)
    expect(await store.files(first.aepId), 'served before it is moved').to.deep.equal(withReceipt(first))
    await repair()
    expect(stored(second.aepId, 'next')).to.deep.equal(withReceipt(second))

    await restart({ previousS3: s3.bucket('next') })
    await repair()
    for (const pack of [first, second])
      expect(await readKeptPack({ storeDir }, pack.aepId)).to.deep.equal(withReceipt(pack))
    expect(asked).to.deep.equal([])
  })

  it('finds its packs again with a database that knows nothing of the bucket', async () => {
    await keepBoth()
    relayer.database.run('DELETE FROM bucket_packs')
    await repair()
    expect([asked, await store.files(first.aepId)]).to.deep.equal([[], withReceipt(first)])
  })

  it('uses rotated credentials without a restart, and never shows them', async () => {
    s3.key = 'second'
    await maintain(5 * MINUTE_MS)
    expect(listAlarms()[0]?.message).to.contain('HTTP 403 InvalidAccessKeyId')
    for (const text of [
      '{"AccessKeyId": a-secret',
      '{"AccessKeyId":"a","SecretAccessKey":"b","SessionToken":"a-secret\\n!"}',
    ]) {
      writeFileSync(s3.bucket('own').credentialsFile, text)
      await maintain(5_000)
      expect([store.isUp(), JSON.stringify(listAlarms()).includes('a-secret')]).to.deep.equal([false, false])
    }
    s3.useKey('second')
    await maintain(5_000)
    expect([store.isUp(), alarms()]).to.deep.equal([true, []])
  })

  it("writes nothing under another relayer's prefix", async () => {
    const other = s3Relayer(path.join(root, 'other'), 'another relayer').open({ s3: s3.bucket('own') })
    await other.receive(first.aepId, first.files)
    const failure = await other.keep(first.aepId, []).catch(error => error.message)
    expect(failure).to.contain('names another relayer')
    expect([...s3.objects.keys()]).to.deep.equal(['own/owner'])
  })

  it('asks a peer whose store was down for the same pack again', async () => {
    const list = { packs: [{ position: 1, aepId: first.aepId, feedId: first.report.feedId, sequence: 1 }], last: 1 }
    const request = async ({ url }: { url: string }) =>
      url.endsWith('.zip')
        ? { status: 503, bytes: new Uint8Array() }
        : { status: 200, bytes: new TextEncoder().encode(JSON.stringify(list)) }
    const limits = { timeoutMs: 1, packTimeoutMs: 1, mostPackBytes: 1 }
    const peers = createPeers({ request, close() {} }, '0x', [{ operator: receipt.operator, url: 'peer' }], limits)
    await pullPacks({ log, state: relayer.state, peers, receive: () => expect.fail('nothing came') })
    expect(relayer.state.cursor(`peer:${receipt.operator}`)).to.equal(undefined)
  })
})

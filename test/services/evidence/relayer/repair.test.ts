import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'
import { tellMembership } from '@nexus/evidence/relayer/membership'
import { type RepairDeps, repairPacks } from '@nexus/evidence/relayer/repair'
import type { State } from '@nexus/evidence/relayer/state'
import { type CheckedPackStore, openPackStore } from '@nexus/evidence/relayer/store'
import type { Hex } from '@nexus/kit/canonical'
import { packSource } from '@nexus/payout/reconstruct/store'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { samplePack } from '../aep/fixtures.ts'
import { configuration, operator } from './support/parts.ts'

describe('packs that the disk has lost', () => {
  const pack = samplePack()
  const { aepId, files } = pack
  const other = samplePack({ sequence: 2 })
  let folder: string
  let store: CheckedPackStore
  let asked: Hex[]
  let marked: string[]
  const file = () => path.join(folder, `${aepId}.zip`)

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-packs-'))
    store = openPackStore(folder)
    asked = []
    marked = []
    for (const one of [pack, other]) {
      await store.receive(one.aepId, one.files)
      await store.keep(one.aepId, [])
    }
  })
  afterEach(() => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true })
  })

  /** Both packs are served, and one peer answers with these bytes. */
  const repair = (theirs: Uint8Array | undefined, more: Partial<RepairDeps> = {}) => {
    const served = [pack, other].map((one, n) => ({ aepId: one.aepId, position: n + 1 }))
    const peer = {
      operator: operator(0).address,
      async pack(wanted: Hex) {
        asked.push(wanted)
        return theirs
      },
    }
    const deps: RepairDeps = {
      log: silentLog,
      state: {
        servedAfter: after => served.filter(({ position }) => position > after) as ReturnType<State['servedAfter']>, // all that is read of them
        markComplete: (_, root) => marked.push(root),
      },
      store,
      peers: new Map([[peer.operator, peer]]),
      ...more,
    }
    return repairPacks(deps, 0)
  }

  const harm = {
    deleted: () => rmSync(file()),
    'cut off': () => writeFileSync(file(), readFileSync(file()).subarray(0, 2_000)),
    'another one': () => writeFileSync(file(), zipPack(other.files)),
  }
  for (const [what, doIt] of Object.entries(harm))
    it(`are noticed and fetched again: ${what}`, async () => {
      await repair(undefined)
      expect(asked, 'whole ones are left alone').to.deep.equal([])
      doIt()
      expect(store.zip(aepId), 'nothing wrong is served').to.equal(undefined)
      expect(await repair(zipPack(files))).to.equal(0)
      expect(asked).to.deep.equal([aepId])
      expect(unzipPack(store.zip(aepId) ?? new Uint8Array())).to.deep.equal(files)
      expect(marked, 'its receipts are put in again').to.deep.equal(['0x'])
    })

  it('are not replaced by what a peer makes of them, and the operator is told', async () => {
    rmSync(file())
    await repair(zipPack(other.files))
    expect(store.isWhole(aepId)).to.equal(false)
    expect(listAlarms()).to.deep.include({
      code: 'pack-lost',
      subject: aepId,
      message: `pack ${aepId} is missing or damaged on the disk, and no peer has it`,
      remedy:
        'Copy into `storeDir` either `AEP_ID.zip` from a public store, or `AEP_ID.pack` and `shared/` from an observatory.',
    })
    await repair(zipPack(files))
    expect(store.isWhole(aepId)).to.equal(true)
    expect(listAlarms()).to.deep.equal([])
  })

  it('come back from the public store when no peer has them, and are not missed if they were never anchored', async () => {
    rmSync(file())
    await repair(undefined, { receiptsRootOf: () => null })
    expect(listAlarms()).to.deep.equal([])
    const published = { operator: operator(1).address, pack: async () => zipPack(files) }
    await repair(undefined, { published, receiptsRootOf: () => other.aepId })
    expect(store.isWhole(aepId)).to.equal(true)
  })

  describe('in the compact form', () => {
    const codeFiles = () => readdirSync(path.join(folder, 'shared')).map(name => path.join(folder, 'shared', name))
    const compact = () => path.join(folder, `${aepId}.pack`)
    const expectBoth = () => {
      for (const one of [pack, other]) expect(store.zip(one.aepId)).to.deep.equal(zipPack(one.files))
    }
    beforeEach(async () => {
      store = openPackStore(folder, { form: 'compact' })
      expectBoth() // from the files of an earlier release
      for (const one of [pack, other]) {
        store.discard(one.aepId)
        await store.receive(one.aepId, one.files)
        await store.keep(one.aepId, [])
      }
    })

    it('have the same bytes, and their code once', async () => {
      expectBoth()
      expect([codeFiles().length, existsSync(file())]).to.deep.equal([1, false])
      expect(await packSource(folder).zip(aepId)).to.deep.equal(zipPack(files))
      store.discard(other.aepId)
      expect([store.isWhole(aepId), store.isWhole(other.aepId)]).to.deep.equal([true, false])
    })

    const damage = {
      'the pack is cut off': () => writeFileSync(compact(), readFileSync(compact()).subarray(0, 200)),
      'it is another pack': () => writeFileSync(compact(), readFileSync(path.join(folder, `${other.aepId}.pack`))),
      'the code is deleted': () => rmSync(path.join(folder, 'shared'), { recursive: true }),
      'the code is damaged': () => writeFileSync(codeFiles()[0] ?? '', 'no zip'),
    }
    for (const [what, doIt] of Object.entries(damage))
      it(`are all mended by one pack of a peer: ${what}`, async () => {
        expectBoth()
        doIt()
        expect([store.isWhole(aepId), store.zip(aepId)]).to.deep.equal([false, undefined])
        await repair(zipPack(files))
        expect(asked).to.deep.equal([aepId])
        expectBoth()
      })

    it('outlive a write that stops halfway, and take a whole file that the operator copies in', async () => {
      store.discard(aepId)
      await store.receive(aepId, files)
      mkdirSync(compact()) // the last step of the write fails
      expect(await store.keep(aepId, []).catch(() => 'failed')).to.equal('failed')
      rmSync(compact(), { recursive: true })
      writeFileSync(path.join(folder, 'shared', '.half.tmp'), 'half')
      store = openPackStore(folder, { form: 'compact' })
      expect([store.files(aepId), codeFiles().length]).to.deep.equal([files, 1])
      await store.keep(aepId, [])
      expectBoth()
      writeFileSync(compact(), 'damaged')
      writeFileSync(file(), zipPack(files))
      expectBoth()
    })
  })

  it('takes no new pack while the disk is full', async () => {
    const full = openPackStore(folder, { minFreeBytes: Number.MAX_SAFE_INTEGER })
    const refusal = await full.receive(aepId, files).catch((error: unknown) => error)
    expect(refusal).to.include({ code: 'disk-full', exitCode: 75 })
  })

  it('stay away once they are older than the operator keeps them', async () => {
    const packs = [pack, other].map((one, n) => ({ aepId: one.aepId, position: n + 1, report: { to: 100 * (n + 1) } }))
    const deps = {
      ...{ log: silentLog, store, peers: new Map(), keepFrom: 150 },
      state: { servedAfter: () => packs as ReturnType<State['servedAfter']>, markComplete: () => {} }, // all that is read of them
    }
    for (let pass = 0; pass < 2; pass++) await repairPacks(deps, 0)
    expect([store.isWhole(pack.aepId), store.isWhole(other.aepId)]).to.deep.equal([false, true])
    expect(listAlarms()).to.deep.equal([])
  })
})

describe('an operator that the committee does not name', () => {
  it('is told, until it is named', () => {
    const { address } = operator(0)
    const without = { ...configuration, operators: configuration.operators.slice(1) }
    for (const committee of [undefined, without]) {
      tellMembership(silentLog, address, committee)
      expect(listAlarms().map(({ code, subject }) => [code, subject])).to.deep.equal([['not-in-committee', address]])
    }
    tellMembership(silentLog, address, configuration)
    expect(listAlarms()).to.deep.equal([])
  })
})

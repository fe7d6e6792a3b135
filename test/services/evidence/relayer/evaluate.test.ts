import { newerCodeIn } from '@nexus/evidence/aep/documents'
import { openPack } from '@nexus/evidence/aep/pack'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { evaluate, type Verdict } from '@nexus/evidence/relayer/evaluate'
import { createOwnReadings } from '@nexus/evidence/relayer/own-reading'
import { ownReceipts } from '@nexus/evidence/relayer/own-receipts'
import { makeReceipt } from '@nexus/evidence/relayer/receipts'
import { MAX_SEQUENCES_AHEAD } from '@nexus/evidence/relayer/sequences'
import type { StoredReceipt } from '@nexus/evidence/relayer/state'
import { tryAgainError } from '@nexus/kit/errors'
import { forgeBytes, forgeResult } from '@nexus/practice/sandbox/forge'
import { STRONGER_QUAKE } from '@nexus/practice/sandbox/forging-observatory'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { manualClock } from '../../runtime/support.ts'
import {
  anchorOf,
  catalogue,
  compute,
  fakeRegistry,
  HUALIEN,
  obtain,
  operator,
  sealed,
  WINDOW,
} from './support/parts.ts'

type Overrides = {
  obtain?: typeof obtain
  registry?: Parameters<typeof fakeRegistry>[0]
  freshMs?: number
  catalogue?: typeof catalogue
  checkedElsewhere?: ReturnType<typeof ownReceipts>
}

describe('what an operator finds when it does the work again', () => {
  /** Judges a sealed pack with this operator's own source, which a test may replace. */
  async function judge(pack: Awaited<ReturnType<typeof sealed>>, overrides: Overrides = {}): Promise<Verdict> {
    const { clock } = manualClock()
    const readings = createOwnReadings({
      clock,
      compute,
      obtain: overrides.obtain ?? obtain,
      ...(overrides.catalogue ? { catalogue: overrides.catalogue } : {}),
    })
    const { registry } = fakeRegistry(overrides.registry)
    const deps = {
      catalogue,
      registry,
      readings,
      compute,
      freshMs: overrides.freshMs ?? 0,
      checkedElsewhere: overrides.checkedElsewhere,
    }
    return evaluate(deps, pack.pack, pack.pack.files)
  }
  const differencesOf = (verdict: Verdict) => (verdict.kind === 'differs' ? verdict.differences : [])
  const forgedInput = () =>
    sealed({
      obtain: async (feed, window) =>
        (await obtain(feed, window)).map(input => ({
          ...input,
          bytes: forgeBytes(input.bytes, STRONGER_QUAKE.from, STRONGER_QUAKE.to),
        })),
    })
  const forgedValue = () =>
    sealed({
      compute: async (feed, window, inputs) => {
        const { dataset, result } = await compute(feed, window, inputs)
        return { dataset, result: forgeResult(result, '0.5') }
      },
    })

  it('agrees with an honest pack, and remembers what it obtained itself', async () => {
    const verdict = await judge(await sealed())
    expect(verdict.kind).to.equal('agrees')
    if (verdict.kind !== 'agrees') return
    expect(verdict.own).to.have.length(1)
    expect(verdict.own[0]).to.include({ name: 'vega-earthquakes.geojson', obtained: 'own-copy' })
    expect(verdict.own[0]?.sha256).to.match(/^0x[0-9a-f]{64}$/)
  })

  it('takes its own receipt of another chain for the work, and no other', async () => {
    const pack = await sealed()
    const { aepId, report } = pack.pack
    const [own, other] = [operator(0).signer, operator(1).signer]
    const inputs = [{ name: 'a', sha256: aepId, obtained: 'own-fetch' as const, retrievedAt: '2018-02-07T02:00:00Z' }]
    const judgeWith = async (receipt: StoredReceipt) => {
      const transport = { request: async () => ({ status: 200, bytes: receipt.bytes }) }
      const deps = { relayers: ['http://first'], transport, signer: own, timeoutMs: 1_000, log: silentLog }
      // the source is gone
      const gone = async () => {
        throw tryAgainError('source-unavailable', 'down')
      }
      return judge(pack, { obtain: gone, checkedElsewhere: ownReceipts(deps) })
    }
    expect(await judgeWith(makeReceipt(own, report, 7, inputs))).to.deep.equal({ kind: 'agrees', own: inputs })
    expect((await judgeWith(makeReceipt(other, report, 7, inputs))).kind).to.equal('not-now')
    const another = { ...report, aepRoot: `0x${'12'.repeat(32)}` as const }
    expect((await judgeWith(makeReceipt(own, another, 7, inputs))).kind).to.equal('not-now')
  })

  it('agrees with a pack made from other bytes that hold the same observations', async () => {
    const verdict = await judge(await sealed(), {
      obtain: async (feed, window) =>
        (await obtain(feed, window)).map(input => ({
          ...input,
          bytes: Buffer.concat([input.bytes, Buffer.from('\n')]),
        })),
    })
    expect(verdict.kind).to.equal('agrees')
  })

  it('refuses forged source bytes that are consistent in themselves: its own source says otherwise', async () => {
    const differences = differencesOf(await judge(await forgedInput()))
    expect(differences.map(({ check }) => check)).to.deep.equal(['value', 'observation 0'])
    expect(differences[0]).to.deep.equal({ check: 'value', mine: '640', theirs: '690' })
  })

  it('refuses a value that neither its own source nor the pack’s own bytes give', async () => {
    const differences = differencesOf(await judge(await forgedValue()))
    expect(differences).to.deep.include({ check: 'value', mine: '640', theirs: '690' })
    expect(differences).to.deep.include({ check: 'value from its own inputs', mine: '640', theirs: '690' })
  })

  it('refuses a true value whose pack cannot be recomputed from its own bytes', async () => {
    const pack = await sealed({
      obtain: async (feed, window) =>
        (await obtain(feed, window)).map(input => ({
          ...input,
          bytes: forgeBytes(input.bytes, STRONGER_QUAKE.from, STRONGER_QUAKE.to),
        })),
      compute: async (feed, window) => compute(feed, window, await obtain(feed, window)),
    })
    expect(pack.pack.report.value).to.equal(640n)
    const checks = differencesOf(await judge(pack)).map(({ check }) => check)
    expect(checks).to.include('value from its own inputs')
    expect(checks).to.not.include('value')
  })

  it('refuses a higher level than its own licence and provenance give', async () => {
    const verdict = await judge(await sealed(), {
      obtain: async (feed, window) => (await obtain(feed, window)).map(input => ({ ...input, licence: 'proprietary' })),
    })
    expect(differencesOf(verdict)).to.deep.equal([{ check: 'eql', mine: '2', theirs: '3' }])
  })

  it('takes the licence from the pack if the operator has not said it: it obtained the data', async () => {
    const verdict = await judge(await sealed(), {
      obtain: async (feed, window) => (await obtain(feed, window)).map(input => ({ ...input, licence: 'none' })),
    })
    expect(verdict.kind).to.equal('agrees')
  })

  it('agrees that a value is provisional if a known mistake of its code decides it, so that covers do not pay on it', async () => {
    const feed = feedSpecFor({
      catalogue,
      model: 'storm-pressure',
      modelVersion: '1.0.0',
      params: { south: '-25', north: '-12', west: '43', east: '50' },
      adapter: 'storm-csv',
      dataset: 'files',
      datasetVersion: '2018',
      uncertainty: null,
    })
    const track = 'storm,time,lat,lon,pressure\nA,2018-02-02 00:00,-17,-179,930\nA,2018-02-02 06:00,-17,179,910\n'
    const ofTrack: typeof obtain = async (...asked) =>
      (await obtain(HUALIEN, asked[1])).map(input => ({
        ...input,
        name: 'tracks.csv',
        bytes: new TextEncoder().encode(`${track},2018-02-08 00:00,,,\n`),
      }))
    const pack = await sealed({ feed, obtain: ofTrack })
    expect(pack.pack.claims).to.include({ provisional: true }).and.to.have.nested.property('index.value', '917')
    expect(newerCodeIn(openPack(pack.pack.files).documents['assumptions.json']).join()).to.include('the 180th meridian')
    expect((await judge(pack, { obtain: ofTrack, catalogue })).kind).to.equal('agrees')
    const unaware = await judge(pack, { obtain: ofTrack }) // knows no newer code
    expect(differencesOf(unaware)).to.deep.equal([{ check: 'provisional', mine: 'false', theirs: 'true' }])
  })

  it('refuses a sequence that is not above the latest', async () => {
    const verdict = await judge(await sealed({ sequence: 4 }), { registry: { latest: 4 } })
    expect(differencesOf(verdict)[0]).to.include({ check: 'sequence', theirs: '4' })
  })

  it('refuses a sequence so far ahead that it would use up the feed', async () => {
    const last = await judge(await sealed({ sequence: 4 + MAX_SEQUENCES_AHEAD }), { registry: { latest: 4 } })
    expect(last.kind).to.equal('agrees')
    const verdict = await judge(await sealed({ sequence: 4_294_967_295 }), { registry: { latest: 4 } })
    expect(differencesOf(verdict)[0]).to.include({ check: 'sequence', theirs: '4294967295' })
  })

  it('goes on after many packs of earlier windows, but not from a sequence that liars chose', async () => {
    const { report } = (await sealed()).pack
    const anchors = [60, 120, 1_000].map(sequence => anchorOf(report, { sequence, to: WINDOW.to - 1 }))
    const kinds: string[] = []
    for (const sequence of [184, 185, 1_001])
      kinds.push((await judge(await sealed({ sequence }), { registry: { latest: 4, anchors } })).kind)
    expect(kinds).to.deep.equal(['agrees', 'differs', 'differs'])
  })

  it('takes the number of ten minutes as a sequence for a day, so that a feed can go on after operators were restored', async () => {
    const slot = Date.UTC(2027, 2, 1) / 600_000
    const pack = await sealed({ sequence: slot })
    const kinds: string[] = []
    for (const later of [-1, 0, 143, 144])
      kinds.push((await judge(pack, { registry: { latest: 4, timestamp: (slot + later) * 600 } })).kind)
    expect(kinds).to.deep.equal(['differs', 'agrees', 'agrees', 'differs'])
  })

  describe('of a window that has been anchored before', () => {
    const earlier = async (value: bigint) => anchorOf({ ...(await sealed()).pack.report, value })

    it('refuses a pack that does not name the one it corrects', async () => {
      const verdict = await judge(await sealed({ sequence: 2 }), {
        registry: { latest: 1, anchors: [await earlier(600n)] },
      })
      expect(differencesOf(verdict)[0]).to.include({ check: 'revises', theirs: 'nothing' })
    })

    it('agrees with one that names it and says something else', async () => {
      const anchor = await earlier(600n)
      const pack = await sealed({ sequence: 2, revises: anchor.aepId })
      expect((await judge(pack, { registry: { latest: 1, anchors: [anchor] } })).kind).to.equal('agrees')
    })

    it('refuses one that says what is anchored already', async () => {
      const anchor = await earlier(640n)
      const pack = await sealed({ sequence: 2, revises: anchor.aepId })
      const verdict = await judge(pack, { registry: { latest: 1, anchors: [anchor] } })
      expect(differencesOf(verdict)[0]).to.include({ check: 'revision' })
    })

    it('agrees with one that says the same after a dispute has voided it', async () => {
      const anchor = await earlier(640n)
      const pack = await sealed({ sequence: 2, revises: anchor.aepId })
      const registry = { latest: 1, anchors: [anchor], states: new Map([[anchor.aepId, 'void' as const]]) }
      expect((await judge(pack, { registry })).kind).to.equal('agrees')
    })
  })

  describe('with a live source, which goes on changing', () => {
    const live =
      (change: (text: string) => string): typeof obtain =>
      async (feed, window) =>
        (await obtain(feed, window)).map(input => ({
          ...input,
          bytes: new TextEncoder().encode(change(new TextDecoder().decode(input.bytes))),
          obtained: 'own-fetch',
        }))
    /** The fields of the event that decides the index; the next event begins with its own properties. */
    const ofHualien = (change: (event: string) => string) =>
      live(text => {
        const at = text.indexOf('"mag":6.4,"place":"22km NNE of Hualian, Taiwan"')
        const end = text.indexOf('"properties"', at)
        expect(at).to.be.greaterThan(0)
        return text.slice(0, at) + change(text.slice(at, end)) + text.slice(end)
      })

    it('agrees although somebody reported in between to have felt the earthquake, and its origin time was refined', async () => {
      const changed = ofHualien(event =>
        event
          .replace(/"updated":\d+/, '"updated":1517999999999')
          .replace(/"felt":\d+/, '"felt":999')
          .replace('"time":1517932242400', '"time":1517932243100'),
      )
      expect((await judge(await sealed(), { obtain: changed })).kind).to.equal('agrees')
    })

    it('does not refuse for good what its source says otherwise today', async () => {
      const verdict = await judge(await sealed(), {
        obtain: ofHualien(event => event.replace('"mag":6.4', '"mag":6.5')),
      })
      expect(verdict.kind).to.equal('in-doubt')
      if (verdict.kind !== 'in-doubt') return
      expect(verdict.differences[0]).to.deep.equal({ check: 'value', mine: '650', theirs: '640' })
    })

    it('refuses for good a pack whose own bytes do not give its value', async () => {
      expect((await judge(await forgedValue(), { obtain: live(text => text) })).kind).to.equal('differs')
    })

    it('signs nothing while its source can still add events to the window', async () => {
      const early = live(text => text.replace(/"generated":\d+/, `"generated":${(WINDOW.to + 600) * 1000}`))
      const verdict = await judge(await sealed(), { obtain: early, catalogue })
      expect(verdict.kind).to.equal('not-now')
      if (verdict.kind !== 'not-now') return
      expect(verdict.error).to.include({ code: 'too-early', exitCode: 75 })
      expect(verdict.error.message).to.include('can still add to this window until 2018-02-07T01:00:00Z')
    })

    it('asks its source again, and does not reuse an answer from before the source had settled', async () => {
      const early = live(text => text.replace(/"generated":\d+/, `"generated":${(WINDOW.to + 600) * 1000}`))
      const late = live(text => text.replace(/"generated":\d+/, `"generated":${(WINDOW.to + 7_200) * 1000}`))
      let source = early
      let nowMs = 0
      const clock = { ...manualClock().clock, nowMs: () => nowMs }
      const readings = createOwnReadings({ clock, compute, catalogue, obtain: (...asked) => source(...asked) })
      const deps = { catalogue, registry: fakeRegistry().registry, readings, compute, freshMs: 60_000 }
      const { pack } = await sealed()
      expect((await evaluate(deps, pack, pack.files)).kind).to.equal('not-now')
      source = late
      nowMs = 61_000
      expect((await evaluate(deps, pack, pack.files)).kind).to.equal('agrees')
    })
  })

  it('refuses a pack that claims to correct one that never was', async () => {
    const verdict = await judge(await sealed({ revises: `0x${'ab'.repeat(32)}` }))
    expect(differencesOf(verdict)[0]).to.include({ check: 'revises', mine: 'nothing' })
  })

  it('says neither yes nor no while its own source does not answer', async () => {
    const verdict = await judge(await sealed(), {
      obtain: async () => {
        throw tryAgainError('source-unavailable', 'down')
      },
    })
    expect(verdict.kind).to.equal('not-now')
  })

  it('says no without its own source where the chain has settled it', async () => {
    const verdict = await judge(await sealed(), {
      registry: { latest: 1 },
      obtain: async () => {
        throw tryAgainError('source-unavailable', 'down')
      },
    })
    expect(differencesOf(verdict)[0]).to.include({ check: 'sequence' })
  })

  it('asks its source again before it refuses on an old copy, and once only for several packs', async () => {
    const time = manualClock()
    let asked = 0
    let isOld = true
    const readings = createOwnReadings({
      clock: time.clock,
      compute,
      async obtain(feed, window) {
        asked++
        const inputs = await obtain(feed, window)
        return isOld
          ? inputs.map(input => ({ ...input, bytes: forgeBytes(input.bytes, STRONGER_QUAKE.from, STRONGER_QUAKE.to) }))
          : inputs
      },
    })
    const { registry } = fakeRegistry()
    const deps = { catalogue, registry, readings, compute, freshMs: 60_000 }
    const [honest, other] = [await sealed(), await sealed({ sequence: 2 })]
    await evaluate(deps, honest.pack, honest.pack.files) // the source still says 6.9
    isOld = false
    time.pass(120_000)
    expect((await evaluate(deps, honest.pack, honest.pack.files)).kind).to.equal('agrees')
    expect(asked).to.equal(2)
    expect((await evaluate(deps, other.pack, other.pack.files)).kind).to.equal('agrees')
    expect(asked).to.equal(2)
  })
})

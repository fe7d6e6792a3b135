import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { unzipPack, zipPack } from '@nexus/evidence/aep/zip'
import { feedSpecFor, feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { type IntakeDeps, tryReceivePack } from '@nexus/evidence/relayer/intake'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { openPackStore } from '@nexus/evidence/relayer/store'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { catalogue, OVER, sealed } from './support/parts.ts'

describe('a relayer that gets a pack', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-intake-'))
  after(() => rmSync(folder, { recursive: true }))
  const window = { from: Date.UTC(2012, 0, 1) / 1_000, to: Date.UTC(2012, 0, 3) / 1_000 }
  const intake = (datasets: readonly string[]): IntakeDeps => ({
    clock: systemClock,
    log: silentLog,
    catalogue,
    store: openPackStore(folder),
    datasets: new Set(datasets),
    feeds: undefined,
    signedElsewhere: new Set(),
    mostPending: 8,
    arriving: new Map(),
    state: openState(openStore(':memory:', migrations)),
    registry: {
      head: () => ({ number: 1n, hash: '0x', timestamp: OVER, baseFeePerGas: 0n }),
      sync: async () => false,
    },
    onReceived: () => {},
  })

  it('takes it once from many, and refuses a changed copy that comes with it', async () => {
    const feed = feedSpecOfDataset(catalogue, 'vega-seattle-weather', 'rain-sum-extreme', { days: 1 })
    const { pack, zip } = await sealed({ feed, window })
    const changed = unzipPack(zip)
    for (const name of changed.keys()) if (name.startsWith('inputs/')) changed.set(name, new Uint8Array(1))
    const received: string[] = []
    const deps: IntakeDeps = { ...intake([]), onReceived: aepId => void received.push(aepId) }
    const outcomes = await Promise.all([zip, zipPack(changed), zip].map(one => tryReceivePack(deps, one)))
    expect(outcomes.map(one => ('code' in one ? one.code : one.aepId))).to.deep.equal([
      pack.aepId,
      'bad-pack',
      pack.aepId,
    ])
    expect([received, deps.arriving?.size]).to.deep.equal([[pack.aepId], 0])
  })

  it('takes that of a plan if it has each source, and names the one that it lacks', async () => {
    const feed = feedSpecFor({
      catalogue,
      model: 'plan',
      adapter: 'plan',
      dataset: 'alerts,halt',
      datasetVersion: '1',
      uncertainty: null,
      params: { rule: 'warned or halted', 'warned.source': 'alerts', 'halted.source': 'halt' },
      options: { 'alerts.kind': 'warning', 'alerts.time': 'sent', 'halt.kind': 'warning', 'halt.time': 'sent' },
    })
    const about = { url: 'https://met.example/', licence: 'CC-BY-4.0', retrievedAt: '2012-01-04T00:00:00Z' }
    const bytes = new TextEncoder().encode('[{"sent":"2012-01-02T12:00Z"}]')
    const obtain = async () => ['alerts.txt', 'halt.txt'].map(name => ({ name, bytes, ...about }))
    const { pack, zip } = await sealed({ feed, window, obtain })
    expect(await tryReceivePack(intake(['alerts', 'halt']), zip)).to.include({ aepId: pack.aepId })
    expect(await tryReceivePack(intake(['alerts']), zip)).to.deep.include({
      code: 'no-access',
      details: { dataset: 'halt' },
    })
  })
})

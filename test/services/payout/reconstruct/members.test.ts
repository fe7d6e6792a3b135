import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { DAY } from '@nexus/kit/time'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { packSource } from '@nexus/payout/reconstruct/store'
import type { Reconstruction } from '@nexus/payout/reconstruct/types'
import { readIndexRows } from '@nexus/payout/report/indices'
import { makeReport } from '@nexus/payout/report/report'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { nexus } from '../../../support/nexus.ts'
import { auditJson } from './auditor.ts'
import { byProof, proofOf } from './by-proof.ts'
import { type Region, startRegion, type Tables } from './region.ts'

const compared = ({ ok, steps }: Reconstruction) => ({ ok, steps: steps.map(({ note: _, ...step }) => step) })

/** The tests follow each other in time. */
describe('a payout on an index over rails', () => {
  let region: Region
  before(async () => {
    region = await startRegion()
  })
  after(() => region?.world.stop())

  /** Both programs must agree in all but words. @returns the failed steps, and the note of each program on the inputs */
  async function derive(tx: Hex) {
    const { url, store } = region.world
    const both = await Promise.all([
      reconstruct({ tx, rpcUrl: url, packs: packSource(store) }),
      auditJson(tx, url, store),
    ])
    const [ours, theirs] = both
    expect(compared(theirs)).to.deep.equal(compared(ours))
    return {
      failed: ours.steps.filter(({ ok }) => !ok).map(({ step }) => step),
      notes: both.map(({ steps }) => steps.find(({ step }) => step === 'inputs')?.note),
    }
  }

  async function payOn(aepId: Hex, waitSeconds = region.world.challengeSeconds): Promise<Hex> {
    await region.world.clock.moveBy(waitSeconds)
    return region.world.settle(region.policies.pop() ?? { policyId: 0n }, aepId)
  }

  async function expectRefused(tx: Hex, cause: RegExp) {
    const { failed, notes } = await derive(tx)
    expect(failed).to.deep.equal(['inputs'])
    for (const note of notes) expect(note).to.match(cause)
  }

  async function readRows(from: string, to: string) {
    const network = { client: region.world.rpc.client, manifest: region.manifest }
    const request = {
      audience: 'supervisor',
      period: { from, to },
      pools: null,
      pages: null,
      withBonds: false,
    } as const
    return (await makeReport(network, { ...request, readIndices: readIndexRows })).indices
  }

  it('holds with a revised pack, a replaced one, a silent member and one that has left, also by its proof file', async () => {
    const { failed, notes } = await derive(region.settled)
    expect(failed).to.deep.equal([])
    expect(notes[0]).to.include('c has evidence for 1 of 2 periods; d is unknown, because its rail had not consented')
    expect((await byProof(await proofOf(region.settled, region.world), region.world.url)).ok).to.equal(true)
  })

  it("is reported with each rail's value, weight, part and consent", async () => {
    const { tables, packOf, aepId, earlyId } = region
    const rows = (await readRows('2012-03-01', '2012-04-01')) ?? []
    const columns = ['rail', 'name', 'member', 'value', 'weight', 'part', 'consent', 'packs', 'index value', 'state']
    const packs = (name: keyof Tables) => tables[name].map(packOf).join(' ')
    expect(rows.filter(row => row['evidence'] === aepId).map(row => columns.map(name => row[name]))).to.deep.equal([
      [1, 'North', 'north', '20.5, 24.5', '40', '40', 'given', packs('a'), '50', 'final'],
      [2, 'Coast', 'coast', '60, 0', '30', '30', 'leaving', packs('b'), '50', 'final'],
      [3, 'Hills', 'hills', '7, unknown', '20', 'unknown', 'given', packs('c'), '50', 'final'],
      [4, 'Lakes <b>', 'lakes', 'unknown, unknown', '10', 'unknown', 'withdrawn', null, '50', 'final'],
    ])
    expect(rows.find(row => row['evidence'] === earlyId)?.['state']).to.equal('final, not confirmed by its members')
    const before = (await readRows('2011-12-01', '2012-02-01')) ?? []
    expect(before.map(({ state, consent }) => `${state}: ${consent}`)).to.deep.equal(
      ['given', 'given', 'given', 'leaving'].map(consent => `not measured: ${consent}`),
    )
  })

  it('fails if the index did not wait for a member (deep)', async () => {
    await expectRefused(await payOn(region.earlyId), /anchored too early: .*member c /)
  })

  const lies: [what: string, change: (region: Region) => Partial<Tables>, cause: RegExp][] = [
    [
      'a value is changed',
      ({ tables }) => ({ a: tables.a.map(row => row.replace('24.5', '24.4')) }),
      /member a has .* for 2012-03-06, but 24\.5 is anchored/,
    ],
    [
      'a pack is left out',
      ({ tables }) => ({ b: tables.b.slice(0, 1) }),
      /pack 0x\w+ of the member b for 2012-03-06 is left out/,
    ],
    ['a member that consented is dropped', () => ({ c: [] }), /member c is left out, but its rail had consented/],
    [
      'a revised pack, and a rail that has left, are counted (deep)',
      ({ tables, revised, ofLakes }) => ({ a: [revised.replace('90.0', '20.5'), ...tables.a.slice(1)], d: ofLakes }),
      /member a has .* for 2012-03-01, but .*member d is counted, but its rail had not consented/,
    ],
  ]
  for (const [what, change, cause] of lies)
    it(`fails if ${what}`, async () => {
      await expectRefused(await payOn((await region.anchorIndex(change(region))).aepId), cause)
    })

  it('stands when an input becomes void later, and names it (deep)', async () => {
    const { world, tables, packOf, aepId } = region
    const voided = packOf(tables.c[0])
    await region.voidRow(tables.c[0])
    const { failed, notes } = await derive(region.settled)
    expect(failed).to.deep.equal([])
    for (const note of notes) expect(note).to.match(new RegExp(`pack ${voided} .*is void since`))
    const voidOf = async (to: string) =>
      (await readRows('2012-03-01', to))?.find(row => row['evidence'] === aepId && row['rail'] === 3)?.['void since']
    expect([await voidOf('2012-03-19'), await voidOf('2013-01-01')]).to.deep.equal([null, voided])

    // Operators read before they anchor, however long that takes.
    await world.clock.moveBy(DAY)
    const delayed = await region.anchorIndex()
    // The replacement comes after the first deadline.
    const replacement = await region.publish('c', 1, '7.5')
    expect((await derive(await payOn(delayed.aepId, 20 * DAY))).failed).to.deep.equal([])
    const replaced = await region.anchorIndex({ c: [replacement] })
    expect((await derive(await payOn(replaced.aepId))).failed).to.deep.equal([])
  })

  it('is listed by `nexus report rails`, whose report is verified', async () => {
    const { world, manifest } = region
    const [file, out] = [path.join(world.store, 'manifest.json'), path.join(world.store, 'report')]
    await writeFile(file, JSON.stringify(manifest))
    const run = (...args: string[]) => nexus(['report', ...args, '--rpc', world.url, '--manifest', file])
    const made = await run('rails', '--from', '2012-03-16', '--to', '2012-03-17', '--out', out)
    expect(made.stdout, made.stderr).to.match(/^Hills +hills +20 +unknown +given +7, unknown mm$/m)
    expect((await run('verify', out)).stdout).to.include('from the chain')
  })
})

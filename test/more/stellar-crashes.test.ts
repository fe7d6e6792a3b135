/** A bridge is killed each time that the platform has changed something for it, before it hears of that. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { layRelease, skipWithout } from '../releases/checkout.ts'
import {
  type Listed,
  openStellarBridge,
  type StellarWorld,
  startStellarWorld,
} from '../services/payments/fiat-bridge/stellar-world.ts'
import { quickly } from '../support/process.ts'

const RELEASE = '9a1426f7'
const script = path.join(import.meta.dirname, '../services/payments/fiat-bridge/stellar-process.ts')
const [ANN, BEN]: [Listed, Listed] = [
  ['A1', '+254712345610'],
  ['B2', '+254712345620'],
]

const RELEASED_BRIDGE = `
import { readTemplate } from '@nexus/payments/formats/template'
import { silentLog } from '@nexus/runtime/log'
import { currencyHex, railHex } from '@nexus/payments/formats/orders/order'
import { openDelivery } from './services/payments/src/transfers/rail/delivery.ts'
import { bankFolder, openWorld, orderOf } from './test/services/payments/fiat-bridge/world.ts'
const [, , folder, people] = process.argv
const world = openWorld(folder, readTemplate('stellar'))
const about = { name: '', bank: '', town: '', country: '', consent: 'form', by: 'officer', at: '2026-03-02' }
for (const [n, [person, to]] of JSON.parse(people).entries())
  world.add(n, orderOf(n, await world.vault.add({ ...about, person, to }), { currency: currencyHex('USD'), rail: railHex('spreadsheet') }))
const delivery = openDelivery({ folder: bankFolder(folder), connection: folder + '/connection.json' }, silentLog)
for (let pass = 0; pass < 6; pass++) {
  await world.work()
  await delivery.exchange()
}
delivery.close()
world.close()
`

describe('paying through a Stellar Disbursement Platform, with kill -9', () => {
  let world: StellarWorld
  beforeEach(async () => {
    world = await startStellarWorld()
  })
  afterEach(() => world.close())

  /** @returns whether it was killed */
  async function run(args: string[], isKilled = false): Promise<boolean> {
    const child = spawn(process.execPath, [...quickly, ...args], { stdio: ['ignore', 'ignore', 'inherit'] })
    world.platform.hooks.onChange = () => isKilled && child.kill('SIGKILL')
    const [status, signal] = await once(child, 'exit')
    if (signal === null) expect(status).to.equal(0)
    return signal === 'SIGKILL'
  }

  /** @returns how often it was killed */
  async function finishWithKills(orders: number[]): Promise<number> {
    let kills = 0
    while (await run([script, world.folder], true)) kills++
    expect(world.started()).to.deep.equal(orders)
    const bridge = openStellarBridge(world.folder)
    const reported = bridge.store.all('SELECT order_id FROM fiat_orders WHERE is_reported = 1')
    bridge.close()
    expect(reported).to.have.length(orders.length)
    return kills
  }

  it('pays two orders for one phone once each, through a kill between their files', async () => {
    const bridge = openStellarBridge(world.folder)
    for (const [n, one] of [ANN, BEN, ANN].entries()) await bridge.order(n, one)
    bridge.close()
    expect(await run([script, world.folder, 'between-files'])).to.equal(true)
    expect(world.files('in')).to.have.length(1)
    expect(await finishWithKills([0, 1, 2])).to.be.above(2)
    expect(world.platform.disbursements).to.have.length(2)
  })

  describe(`a file of ${RELEASE}`, () => {
    let scratch: string | undefined
    let released: string
    before(function () {
      skipWithout(this, RELEASE)
      scratch = mkdtempSync(path.join(tmpdir(), 'nexus-release-'))
      const folder = path.join(scratch, 'code')
      layRelease(RELEASE, folder)
      const input = execFileSync('git', ['archive', RELEASE, 'test/services/payments'], { maxBuffer: 2 ** 28 })
      execFileSync('tar', ['x', '-C', folder], { input })
      execFileSync(process.execPath, ['scripts/compat.mjs'], { cwd: folder })
      released = path.join(folder, 'bridge.mjs')
      writeFileSync(released, RELEASED_BRIDGE)
    })
    after(() => scratch && rmSync(scratch, { recursive: true }))
    const statuses = () => world.platform.disbursements.map(({ status }) => status)

    it('that the platform has refused pays each person once', async () => {
      await run([released, world.folder, JSON.stringify([ANN, BEN, ANN])])
      expect(statuses()).to.deep.equal(['DRAFT'])
      const written = world.files('in')
      expect(await finishWithKills([0, 1, 2])).to.be.above(2)
      expect(statuses()).to.deep.equal(['DRAFT', 'STARTED', 'STARTED'])
      expect(world.files('sent')).to.deep.equal(written)
    })

    it('that was refused at its start, and then started on the platform, pays each person once', async () => {
      world.platform.account.needsApproval = true
      await run([released, world.folder, JSON.stringify([ANN, BEN])])
      const child = spawn(process.execPath, [...quickly, script, world.folder], { stdio: 'ignore' })
      world.platform.hooks.onRequest = route => route.startsWith('PATCH') && child.kill('SIGKILL')
      expect(await once(child, 'exit')).to.deep.equal([null, 'SIGKILL'])
      expect(statuses()).to.deep.equal(['READY'])
      for (const one of world.platform.disbursements) one.status = 'STARTED'
      await finishWithKills([0, 1])
      expect(statuses()).to.deep.equal(['STARTED'])
    })
  })
})

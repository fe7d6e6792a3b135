import { payOrdersWithCrashes, payOrdersWithPowerCuts } from '../services/payments/fiat-bridge/crashes.ts'
import { payWithCrashes, payWithPowerCuts } from '../services/payments/iso20022/crashes.ts'
import { createDisks, whyNoPowerCuts } from '../support/power-cut/disk.ts'

const isDeep = process.env['NEXUS_DEEP'] === '1'
const PEOPLE = isDeep ? 2_000 : 400

describe('paying while both sides crash', () => {
  it('loses no payment and makes none twice', () => payWithCrashes(PEOPLE, isDeep ? 15 : 8))
  for (const [kind, name] of [
    ['bank', 'a bank'],
    ['provider', 'a provider'],
    ['pawapay', 'pawaPay'],
    ['stellar', 'a Stellar Disbursement Platform'],
  ] as const)
    it(`pays each order on chain once by ${name}`, () =>
      payOrdersWithCrashes(kind, isDeep ? 10_000 : 400, isDeep ? 20 : 3))
})

describe('paying while the power fails, with the loss of what was not synced (deep)', () => {
  let disks: ReturnType<typeof createDisks>
  before(function () {
    const reason = whyNoPowerCuts()
    if (reason) {
      console.log(`      skipped: ${reason}`)
      this.skip()
    }
    disks = createDisks()
  })
  after(() => disks?.remove())

  it('loses no payment to a bank and makes none twice', () =>
    payWithPowerCuts(disks.create('payments'), PEOPLE, isDeep ? 40 : 10))
  it('pays each order on chain once', () => payOrdersWithPowerCuts(disks.create('bridge'), 'bank', 300))
})

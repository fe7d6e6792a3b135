import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { ledgerHistory } from '@nexus/payments/store/history'
import type { Payment } from '@nexus/payments/store/ledger'
import { openLink } from '@nexus/payments/transfers/connections/connection'
import { send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { openPawaPay } from '../services/payments/pawapay-world.ts'
import { ledgerIn, providerFaults, syncLossily } from '../services/payments/sync-faults.ts'
import { seededRandom } from '../support/power-cut/random.ts'
import { quickly } from '../support/process.ts'

const isDeep = process.env['NEXUS_DEEP'] === '1'
const PEOPLE = isDeep ? 10_000 : 200
const KILLS = isDeep ? 12 : 3
const SEED = Number(process.env['NEXUS_SEED'] ?? 1)
const script = path.join(import.meta.dirname, '../services/payments/sync-process.ts')

/** The last two digits choose the sandbox's faults. Of these, 01 has no wallet, 02 is always rejected, and 09 never gets through. */
const endOf = (n: number) => `${n % 100 === 11 ? 12 : n % 100}`.padStart(2, '0')
const phoneOf = (n: number) => `2547${100_000 + n}${endOf(n)}`
const amountOf = (n: number) => 100 + (n % 37)
const canBePaid = (n: number) => !['01', '02', '09'].includes(endOf(n))

describe('payouts through pawaPay', () => {
  it(`INV-PAY-10: reach ${PEOPLE} people once each or are owed again, whatever is lost, late, doubled, untrue or killed`, async function () {
    this.timeout(1_800_000)
    const random = seededRandom(SEED)
    const faults = providerFaults(SEED)
    const everybody = Array.from({ length: PEOPLE }, (_, n) => n)
    const total = everybody.reduce((sum, n) => sum + amountOf(n), 0)
    const world = await openPawaPay({ balance: `${Math.floor(total * 0.6)}`, routes: [faults.route] })
    const rows = everybody.map(n => `P${n},+${phoneOf(n)},${amountOf(n)},`)
    const inLedger = <T>(work: (store: Store) => T): T => {
      const store = ledgerIn(world.at())
      try {
        return work(store)
      } finally {
        store.close()
      }
    }
    const nextSeed = () => Math.floor(random() * 2 ** 31)
    const sync = () => syncLossily(world.at(), world.clock(), nextSeed())
    const retry = () => inLedger(store => world.approved(store, rows, { retry: true }))
    async function syncAndDie() {
      const steps = 5 + Math.floor(random() * PEOPLE * 0.7)
      const args = [...quickly, script, world.at(), `${world.clock()}`, `${nextSeed()}`, `${steps}`]
      const child = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'inherit'] })
      expect(await once(child, 'exit')).to.deep.equal([null, 'SIGKILL'])
    }
    async function deliverLate() {
      faults.state.isOn = false
      const headers = { authorization: 'Bearer key' }
      for (const body of faults.late.splice(0))
        await fetch(`${world.server.url}/v2/payouts`, { method: 'POST', headers, body: JSON.stringify(body) }).then(
          reply => reply.arrayBuffer(),
          () => {}, // nobody waits for this reply
        )
      faults.state.isOn = true
    }

    try {
      inLedger(store => world.approved(store, rows))
      // The officer pays again whoever counts as refused, as soon as possible. Late requests arrive at the worst time: after that, in a full wallet.
      for (let round = 0; round < 3; round++) {
        for (let kill = 0; kill < KILLS / 3; kill++) await syncAndDie()
        await sync()
        if (round === 0) world.topUp(total * 2) // enough to pay everybody twice
        retry()
        await sync()
        world.pass(10)
        await deliverLate()
        world.pass(10)
      }
      faults.state.isOn = false
      const openPayments = () =>
        inLedger(store => store.all("SELECT id FROM payments WHERE state NOT IN ('paid', 'refused')"))
      for (let last = 0; last < 2; last++) {
        if (last === 1) retry()
        for (let turn = 0; turn < 3 || (turn < 12 && openPayments().length > 0); turn++) {
          world.pass(16)
          await sync()
        }
      }

      // An old copy of the last file of the first import turns up in a folder.
      const store = ledgerIn(world.at())
      const old = send(store, 1, '').files.at(-1) ?? expect.fail()
      mkdirSync(world.at('old/in'), { recursive: true })
      writeFileSync(world.at('old/in', old.name), old.text)
      const link = openLink(world.connection, world.at('old'), undefined, world.clock, ledgerHistory(store))
      await link.exchange().finally(() => link.close())
      const payments = store.all<Payment>('SELECT * FROM payments')
      store.close()

      const received = world.received()
      const byPerson = Map.groupBy(payments, ({ person }) => person)
      const wrong = everybody.flatMap(n => {
        const got = received.get(phoneOf(n)) ?? []
        const states = (byPerson.get(`P${n}`) ?? []).map(({ state }) => state).filter(state => state !== 'refused')
        const isRight = canBePaid(n)
          ? `${got}` === `${amountOf(n)}` && `${states}` === 'paid'
          : got.length + states.length === 0
        return isRight ? [] : [`${phoneOf(n)} got [${got}], and the ledger has [${states}]`]
      })
      expect(wrong.slice(0, 20), `${wrong.length} wrong with the seed ${SEED}`).to.deep.equal([])
      const paid = payments.filter(({ state }) => state === 'paid').reduce((sum, { amount }) => sum + Number(amount), 0)
      expect(world.server.wallet.cents()).to.equal((Math.floor(total * 0.6) + total * 2) * 100 - paid)
      const empty = payments.filter(({ reason }) => reason.includes('OUT_OF_FUNDS')).length
      for (const [fault, count] of Object.entries({ ...faults.counts, empty }))
        expect(count, fault).to.be.greaterThan(0)
      if (isDeep)
        console.log({
          paid: received.size,
          owed: PEOPLE - received.size,
          payments: payments.length,
          empty,
          ...faults.counts,
        })
    } finally {
      await world.close()
    }
  })
})

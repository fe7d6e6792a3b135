import { readFileSync, writeFileSync } from 'node:fs'
import type { Template } from '@nexus/payments/formats/template'
import { hear } from '@nexus/payments/store/heard'
import { openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { countTexts, previewTexts, textPaid } from '@nexus/payments/transfers/paid-texts'
import { approve, send } from '@nexus/payments/transfers/send'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Delivery, Sms } from '@nexus/runtime/notify/sms'
import { expect } from 'chai'
import { iban, settings } from '../iso20022/bank-world.ts'
import { AT, addList, households, useFolder } from './world.ts'

const wording = { payer: 'Relief', ask: '0800 720' }

function sendList(store: Store, purpose: string, rows: readonly string[], template?: Template) {
  const number = addList(store, purpose, rows, template).number ?? 0
  approve(store, number, 'manager', AT)
  send(store, number, AT)
  const ids = paymentsOf(store, number).map(({ id }) => id)
  const say = (said: 'settled' | 'refused', ...places: number[]) =>
    store.atomically(() => places.map(n => hear(store, ids[n] ?? '', { said, source: 'file 1' })))
  return { number, say }
}

describe('INV-PAY-22: texts to the people of an import', () => {
  const { at, run, pay } = useFolder()
  let store: Store
  let handed: Sms[]
  beforeEach(() => {
    store = openLedger(at('ledger'), { keyFile: at('key') })
    handed = []
  })
  afterEach(() => store.close())
  const text = (answer: (sms: Sms) => Delivery = () => 'sent', more = {}) => {
    const deliver = async (sms: Sms) => {
      handed.push(sms)
      return answer(sms)
    }
    return textPaid(store, 1, { wording, deliver, knowsCopies: false, ...more })
  }

  it('reach those who are paid, in their language, and those who are paid later', async () => {
    const rows = ['A,Ann,0712340021,4500,Kiswahili', 'B,Ben,0712340022,900,', 'C,Cy,0712340023,10,Dholuo']
    const { say } = sendList(store, 'flood', ['id,name,phone,amount,language', ...rows, 'D,Di,0712340024,10,'])
    say('settled', 0, 1)
    say('refused', 3)
    expect(countTexts(store, 1)).to.include({ sent: 0, waiting: 2 })
    expect(await text(undefined, { max: 1 })).to.include({ sentNow: 1, waiting: 1 })
    say('settled', 2)
    expect(await text()).to.include({ sentNow: 2, sent: 3, waiting: 0 })
    expect(await text(undefined, { again: true })).to.include({ sentNow: 0, sent: 3 })
    expect(handed.map(({ phone, text }) => `${phone} ${text}`)).to.deep.equal([
      '+254712340021 Relief imekulipa 4,500 KES. Kama hukuzipata, piga 0800 720.',
      '+254712340022 Relief paid you 900 KES. If you did not get it, call 0800 720.',
      '+254712340023 Relief paid you 10 KES. If you did not get it, call 0800 720.',
    ])
  })

  it("go to the list's phone number for a bank account", async () => {
    const rows = [`A,Ann,${iban(100)},10,+49 151 23456789`, `B,Ben,${iban(200)},10,`]
    sendList(store, 'rent', ['id,name,iban,amount,phone', ...rows], settings).say('settled', 0, 1)
    expect(await text()).to.include({ sent: 1, withoutPhone: 1, waiting: 0 })
    expect(handed.map(({ phone }) => phone)).to.deep.equal(['+4915123456789'])
  })

  it('are not repeated after a crash, unless a person asks for it', async () => {
    sendList(store, 'flood', households(4)).say('settled', 0, 1, 2, 3)
    const dying = ({ phone }: Sms): Delivery => {
      if (phone.endsWith('2')) throw new Error('killed')
      return phone.endsWith('0') ? 'refused' : 'sent'
    }
    expect(await text(dying).catch(error => error.message)).to.equal('killed')
    store.close()
    store = openLedger(at('ledger'), { keyFile: at('key') })
    expect(await text()).to.deep.equal({ sent: 2, waiting: 0, failed: 1, unknown: 1, withoutPhone: 0, sentNow: 1 })
    expect(await text(undefined, { again: true })).to.include({ sent: 4, sentNow: 2 })
    expect(handed.map(({ phone }) => phone.at(-1)).join('')).to.equal('012302')
  })

  it('do not start if one would not fit into an SMS', async () => {
    const rows = ['id,name,phone,amount,language', 'A,Ann,0712340021,10,en', 'B,Ben,0712340022,10,ar']
    sendList(store, 'flood', rows).say('settled', 0, 1)
    expect(previewTexts(store, 1, wording).map(({ language }) => language)).to.deep.equal(['en', 'ar'])
    const long = { wording: { ...wording, payer: 'The Example Relief Fund of the Tana River' } }
    expect([await text(undefined, long).catch(error => error.code), handed]).to.deep.equal(['text-too-long', []])
  })

  it('wait for credit at the gateway, with `nexus pay text`', async () => {
    sendList(store, 'flood', households(2)).say('settled', 0, 1)
    store.close()
    const gateway = await serveSmsGateway(at('gateway'), 0)
    try {
      const form = { to: '{phone}', text: '{text}' }
      writeFileSync(at('sms.json'), JSON.stringify({ title: 'Sandbox', url: gateway.url, form, accepted: 'accepted' }))
      const line = 'text 1 --gateway sms.json --payer Relief --ask 0800720 --ledger ledger'
      expect((await run(`${line} --dry-run`)).stdout).to.contain('en, 2 people: Relief paid you 4,500 KES')
      gateway.account.hasCredit = false
      const { status, stdout } = await run(line)
      expect([status, stdout.includes('2 texts waiting')]).to.deep.equal([75, true])
      gateway.account.hasCredit = true
      expect(await pay(line)).to.include({ sent: 1, failed: 1, waiting: 0 })
      expect(await pay(line)).to.include({ sentNow: 0 })
      expect(readFileSync(at('gateway/phones.jsonl'), 'utf8').match(/\+\d+/g)).to.deep.equal(['+254712340000'])
    } finally {
      await gateway.close()
      store = openLedger(null)
    }
  })
})

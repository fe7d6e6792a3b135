import { writeFileSync } from 'node:fs'
import { readSettings } from '@nexus/payments/desk/settings'
import { readTemplate } from '@nexus/payments/formats/template'
import { keepName, migrations, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { rejectImport } from '@nexus/payments/transfers/approval'
import { exportRows } from '@nexus/payments/transfers/export'
import { importList } from '@nexus/payments/transfers/import-list'
import { textPaid } from '@nexus/payments/transfers/paid-texts'
import { eraseBefore } from '@nexus/payments/transfers/records'
import { takeDecisions } from '@nexus/payments/transfers/replies/decisions'
import { decideHit, listHits } from '@nexus/payments/transfers/screening/hits'
import { screenImport } from '@nexus/payments/transfers/screening/screen-import'
import { approve } from '@nexus/payments/transfers/send'
import { syncPayments } from '@nexus/payments/transfers/sync'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { personalColumns } from '../../../../services/payments/src/store/encryption/personal-columns.ts'
import { ledgerTables } from '../../../../services/payments/src/store/ledger-tables.ts'
import { serveSanctions } from '../../../support/sandbox/sanctions.ts'
import { openDesk } from '../desk-world.ts'
import { openPawaPay } from '../pawapay-world.ts'
import { foundIn } from './search.ts'
import { AT, useFolder } from './world.ts'

const LIST = [
  'id,name,phone,amount,date of birth,language,place,marital status',
  'HH-70001,Wanjiru Kamau,0712340021,4500,1980-05-17,Kiswahili,Garsen,widowed',
  'HH-70002,Otieno Odhiambo,0712340022,4500,1961-02-03,English,Garsen,',
  'HH-70003,Halima Abdi,0712340001,4500,1975-11-30,English,Garsen,',
].join('\n')
const EXPORTED = [
  'HH-7000',
  'Wanjiru',
  'Odhiambo',
  'Halima',
  '7123400',
  '1980-05-17',
  '1961-02-03',
  'Kiswahili',
  'Garsen',
]
/** What others said of these people. */
const SAID = ['ODHIAMBO, O.', 'W KAMAU', 'passport A1234567', 'her son Yusuf']

/** Runs a payout through every step that writes to the ledger. */
async function payOut(store: Store, serviceFile: string): Promise<void> {
  const pawaPay = await openPawaPay()
  const sanctions = await serveSanctions([{ id: '7', name: 'Otieno Odhiambo', birthDate: '1961-02-03' }])
  try {
    writeFileSync(serviceFile, JSON.stringify({ url: sanctions.url, yente: {} }))
    const list = {
      bytes: Buffer.from(LIST),
      file: 'flood.csv',
      template: readTemplate('pawapay'),
      by: 'officer',
      at: AT,
    }
    const manager = { by: 'manager', at: AT, hasLogin: false }
    importList(store, { ...list, columns: { person: 'id' } })
    rejectImport(store, { ...manager, number: 1, reason: 'Halima has another number' })
    importList(store, { ...list, firstDay: '2026-05-04' })
    const [first, , third] = paymentsOf(store, 2)
    if (!first || !third) expect.fail('the list was not imported')
    keepName(store, first, { result: 'close', name: 'W KAMAU' })
    await screenImport(store, 2, AT, serviceFile)
    const reason = 'ODHIAMBO, O. has passport A1234567'
    decideHit(store, listHits(store, 2)[0]?.payment ?? '', { ...manager, decision: 'cleared', reason })
    approve(store, 2, 'manager', AT)
    for (const _ of [1, 2, 3]) {
      pawaPay.pass(60)
      await syncPayments(store, { connection: pawaPay.connection, number: 2, clock: pawaPay.clock })
    }
    const decision = `${third.id},unpaid,her son Yusuf called,officer,manager`
    takeDecisions(store, Buffer.from(`payment,result,reason,by,approved by\n${decision}`))
    const wording = { payer: 'Relief', ask: '0800' }
    expect(await textPaid(store, 2, { wording, deliver: async () => 'sent', knowsCopies: false })).to.include({
      sent: 2,
    })
  } finally {
    await sanctions.close()
    await pawaPay.close()
  }
}

describe('INV-PAY-20: after a whole payout', () => {
  const { at, pay } = useFolder()
  const open = () => openLedger(at('ledger'), { keyFile: at('key') })

  it('no byte of the ledger spells a person; the export has it all, and erasing leaves no row', async () => {
    const store = open()
    try {
      await payOut(store, at('yente.json'))
      expect(foundIn(at('ledger'), [...EXPORTED, ...SAID, 'widowed'])).to.deep.equal([])
      const all = [...exportRows(store)].join('')
      expect([...EXPORTED, ...SAID].filter(text => !all.includes(text))).to.deep.equal([])
      expect([...exportRows(store, 'HH-70001')].join(''))
        .to.contain('W KAMAU')
        .and.not.to.match(/odhiambo|halima/i)
      expect(eraseBefore(store, '2030', '2030-01-01')).to.deep.equal([{ purpose: 'flood', payments: 3, open: 0 }])
      const left = ledgerTables().filter(({ name }) => store.get(`SELECT 1 FROM ${name}`))
      expect(['imports', ...WITHOUT_PEOPLE]).to.include.members(left.map(({ name }) => name))
    } finally {
      store.close()
    }
  })

  it('nor do lists that were uploaded to the web page, which are erased too', async () => {
    const store = open()
    writeFileSync(at('desk.json'), JSON.stringify({ providers: { portal: { template: 'mobile-money' } } }))
    const desk = openDesk(store, readSettings(at('desk.json'), {}))
    try {
      const officer = await desk.logIn('Olive', 'officer')
      for (const purpose of ['May', 'Never submitted'])
        await officer.upload('/lists', 'list.csv', LIST, { purpose, provider: 'portal' })
      await officer.post('/lists/1/row', { row: '2', column: 'phone', value: '0712340066' })
      await officer.post('/lists/1/submit')
      expect(paymentsOf(store, 1)[0]?.destination).to.equal('+254712340066')
      expect(store.all('SELECT number FROM desk_lists')).to.have.length(2)
      expect(foundIn(at(), [...EXPORTED, 'widowed'])).to.deep.equal([])
      eraseBefore(store, '2999', '2999-01-01')
      expect(store.all('SELECT number FROM desk_lists')).to.deep.equal([])
    } finally {
      await desk.server.close()
      store.close()
    }
  })

  it('in a plain ledger, `nexus pay encrypt` finds all of it', async () => {
    const store = openStore(at('ledger/payments.db'), migrations)
    await payOut(store, at('yente.json')).finally(() => store.close())
    expect(foundIn(at('ledger'), [...EXPORTED, ...SAID])).to.deep.equal([...EXPORTED, ...SAID])
    await pay('encrypt --ledger ledger')
    expect(foundIn(at('ledger'), [...EXPORTED, ...SAID])).to.deep.equal([])
  })
})

/** Tables that stay when a payout is erased. Add one only if it holds nothing about a payee. */
const WITHOUT_PEOPLE = [
  'payout_orders',
  'access_log',
  'approvers',
  'cash_cells',
  'cash_missing_lists',
  'cash_office',
  'cash_parts',
  'column_mappings',
  'fetched_answers',
  'journal',
  'journal_batches',
  'journal_doubts',
  'ledger_identity',
  'ledger_key',
  'rates',
  'reply_choices',
  'rule_files',
]

/** A book's tables with only hashes, amounts and what the chain shows. */
const OF_BOOK = `
  calls attempts batched_calls followed anchors configurations alerts notices earlier_defaults answer_files answer_folder answer_packs
  fiat_orders fiat_screenings told_orders held_orders taken_orders handed_orders transfers transfer_layouts sales policy_events
  fiat_runs run_events run_cursor run_choices run_packs followed_runs member_lists
  book_vault book_bridge book_clock import_clocks settled_rows bridge_journal bridge_journal_batches bridge_journal_doubts approved_payees payee_approvals
  offers offer_results offer_rates day_rate_policies order_values order_refusals accepted_rates provider_limits payee_changes
  account_entries account_updates account_statements account_tokens closed_months closed_rows replica replica_triggers replica_changes replica_records replica_files sale_outcomes
  seal_key sale_purchases sale_groups sale_batches recovered_leaves`

/** A book's tables from which `nexus fiat erase` removes a person. */
const ERASED_WITH_PERSON = `
  policies applications complaints complaint_answers deaths payout_decisions account_notes farmer_texts
  search_sources search_terms search_words account_owners`

describe('the tables of a ledger', () => {
  it('are erased with their payout, or hold nothing about a payee', () => {
    const unowned = ledgerTables().filter(({ owner }) => owner === undefined)
    expect([
      ...WITHOUT_PEOPLE,
      'name_checks',
      'payees',
      'sms',
      ...(OF_BOOK + ERASED_WITH_PERSON).split(/\s+/),
    ]).to.include.members(unowned.map(({ name }) => name))
  })

  it('have every column that is listed as personal', () => {
    for (const [table, columns] of Object.entries(personalColumns))
      expect(ledgerTables().find(({ name }) => name === table)?.columns, table).to.include.members([...columns])
  })
})

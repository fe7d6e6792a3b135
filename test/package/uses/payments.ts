import { generateKeyPairSync } from 'node:crypto'
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import { addList, makeReport, newPhone, pay, scan, unsealList } from '@nexus/payments/transfers/cash/phone'
import { printedCodes } from '@nexus/practice/local/cut-off/field'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { expect } from 'chai'
import { strToU8, zipSync } from 'fflate'
import { startS3Sandbox } from '../../services/evidence/relayer/support/s3.ts'
import { startPostgres } from '../../support/postgres.ts'
import { sshdSkipReason, startSshd } from '../../support/sshd.ts'
import type { Use } from './use.ts'

/** An Excel workbook with one sheet of texts. */
function workbook(rows: readonly (readonly string[])[]): Uint8Array {
  const cells = (row: readonly string[]) => row.map(text => `<c t="inlineStr"><is><t>${text}</t></is></c>`).join('')
  const sheet = rows.map((row, n) => `<row r="${n + 1}">${cells(row)}</row>`).join('')
  return zipSync({
    'xl/workbook.xml': strToU8('<workbook><sheets><sheet name="People" sheetId="1" r:id="r1"/></sheets></workbook>'),
    'xl/_rels/workbook.xml.rels': strToU8(
      '<Relationships><Relationship Id="r1" Target="worksheets/sheet1.xml"/></Relationships>',
    ),
    'xl/worksheets/sheet1.xml': strToU8(`<worksheet><sheetData>${sheet}</sheetData></worksheet>`),
  })
}

const paidReport = (messageId: string) => `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.03"><CstmrPmtStsRpt>
  <GrpHdr><MsgId>ANSWER-1</MsgId><CreDtTm>2027-01-04T09:00:00</CreDtTm></GrpHdr>
  <OrgnlGrpInfAndSts>
    <OrgnlMsgId>${messageId}</OrgnlMsgId><OrgnlMsgNmId>pain.001.001.09</OrgnlMsgNmId><GrpSts>ACSC</GrpSts>
  </OrgnlGrpInfAndSts>
</CstmrPmtStsRpt></Document>`

export const withProviders: readonly Use[] = [
  {
    title: 'keeps the restore journal in a bucket',
    loads: ['services/payments/src/store/journal/bucket-worker.js'],
    async run({ at, defer, env, nexus, write }) {
      const s3 = await startS3Sandbox(at())
      defer(async () => s3.close())
      write('bucket.json', s3.bucket('journal'))
      env['NEXUS_LEDGER_JOURNAL'] = at('bucket.json')
      write('flood.csv', 'id,name,phone,amount\nF-1,Household 1,0772123456,50000\n')
      await nexus(
        'pay import flood.csv --provider mobile-money --country UG --currency UGX --by officer --ledger ledger',
      )
      await nexus('pay approve 1 --by manager --ledger ledger')
      cpSync(at('ledger'), at('backup'), { recursive: true })
      expect(await nexus('pay send 1 --out first --ledger ledger')).to.include('1 payment')
      expect(await nexus('pay send 1 --out second --ledger backup')).to.include('Nothing was written')
    },
  },
  {
    title: 'sends payments to a bank by SFTP, and reads its answer',
    loads: ['@marcbachmann/cel-js', 'ibantools', 'sax', 'ssh2-sftp-client'],
    skipReason: sshdSkipReason,
    async run({ at, defer, nexus, read, write }) {
      const server = await startSshd(at())
      defer(server.close)
      write('connection.json', {
        url: server.url,
        sftp: { hostKey: server.hostKey, keyFile: server.keyFile, pauseSeconds: 0 },
      })
      write('account.json', {
        kind: 'iso20022',
        title: 'Rent support',
        currency: 'EUR',
        debtor: {
          name: 'Town of Example',
          account: 'DE89370400440532013000',
          bic: 'COBADEFFXXX',
          town: 'Bonn',
          country: 'DE',
        },
      })
      write('rent.csv', 'id,name,iban,amount\nR-1,Household 1,NL91ABNA0417164300,310.25\n')
      await nexus('pay import rent.csv --provider account.json --by officer --ledger ledger')
      write('rules.cel', "// Rent is at most 400 EUR a month.\nhousehold.month <= money('400 EUR')\n")
      await nexus('pay rules rules.cel --by director --ledger ledger')
      await nexus('pay approve 1 --by manager --ledger ledger')
      await nexus('pay send 1 --out exchange/in --ledger ledger')
      await nexus('pay exchange exchange --connection connection.json')
      const [file = ''] = readdirSync(at('bank/in'))
      expect(read(`bank/in/${file}`))
        .to.contain('<IBAN>NL91ABNA0417164300</IBAN>')
        .and.to.contain('>310.25<')
      write('bank/out/status.xml', paidReport(file.replace('.xml', '')))
      await nexus('pay exchange exchange --connection connection.json')
      expect(await nexus('pay results exchange/out/status.xml --ledger ledger --json')).to.match(/"paid": ?1\b/)
    },
  },
  {
    title: 'checks limits, and pays through pawaPay with signed requests',
    loads: ['http-message-signatures'],
    async run({ defer, nexus, write }) {
      const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
      const publicKeys = { relief: `${publicKey.export({ type: 'spki', format: 'pem' })}` }
      const server = await servePawaPay('key', 0, undefined, { publicKeys })
      defer(server.close)
      write('token', 'key')
      write('key.pem', `${privateKey.export({ type: 'pkcs8', format: 'pem' })}`)
      const signing = { keyFile: 'key.pem', keyId: 'relief' }
      write('pawapay.json', { url: server.url, tokenFile: 'token', pawapay: { signing } })
      write('flood.csv', 'id,name,phone,amount\nF-1,Household 1,0712345020,300\n')
      await nexus('pay import flood.csv --provider pawapay --by officer --ledger ledger')
      await nexus('pay approve 1 --by manager --connection pawapay.json --ledger ledger')
      expect(await nexus('pay sync --connection pawapay.json --ledger ledger')).to.contain('Import 1: 1 paid')
      expect(server.wallet.entries.map(({ cents }) => cents)).to.deep.equal([-30_000])
    },
  },
  {
    title: "writes the cashier's app, and pays a voucher in cash",
    loads: ['@noble/hashes', 'qr'],
    async run({ at, nexus, read, write }) {
      await nexus('pay cash app site')
      const [script = 'none'] = /index-[\w-]+\.js/.exec(read('site/index.html')) ?? []
      expect(read('site/worker.js')).to.contain(script)
      expect(read(`site/${script}`)).to.contain('Record payment')
      const office = (line: string) => nexus(`pay ${line} --ledger ledger`)
      const phone = await newPhone()
      write('phone.txt', phone.enrolment)
      write('flood.csv', 'id,name,place,amount\nF-1,Household 1,Garsen,300\n')
      await office('import flood.csv --provider cash --by officer')
      await office('approve 1 --by manager')
      await office('cash cell Garsen phone.txt --by officer')
      await office('cash issue 1 --expires 2099-01-01 --by officer')
      await office('cash vouchers 1 --payer Relief --ask 0800 --out .')
      const book = addList(phone, await unsealList(phone, readFileSync(at('Garsen-1.age'))))
      scan(phone, await office('cash release 1 --reason flood --by officer --approved-by manager'), Date.now())
      for (const code of printedCodes(at('Garsen-1-vouchers.html'))) pay(phone, code, Date.now())
      write('report.txt', makeReport(phone, book))
      expect(await office('cash read report.txt')).to.contain('300 KES = 300 KES paid out')
    },
  },
  {
    title: 'seals a list, and imports it',
    loads: ['age-encryption'],
    async run({ nexus, write }) {
      write('flood.csv', 'id,name,phone,amount\nF-1,Household 1,0712345001,300\n')
      await nexus('pay identity me.pub --identity me.txt')
      await nexus('pay seal flood.csv --to me.pub')
      const imported = await nexus('pay import flood.csv.age --identity me.txt --provider mobile-money --ledger ledger')
      expect(imported).to.contain('1 person, 300 KES')
    },
  },
  {
    title: 'imports phone numbers from a workbook into PostgreSQL',
    loads: ['fflate', 'libphonenumber-js', 'pg', 'services/runtime/src/database/postgres-worker.js'],
    async run({ defer, env, nexus, read, write }) {
      env['NEXUS_LEDGER_KEY_FILE'] = 'ledger.key'
      const database = await startPostgres()
      defer(database.stop)
      const people = [
        ['id', 'name', 'phone', 'amount'],
        ['F-1', 'Household 1', '024 123 4567', '300'],
      ]
      write('flood.xlsx', workbook(people))
      await nexus(`pay import flood.xlsx --provider mobile-money --country GH --currency GHS --ledger ${database.url}`)
      await nexus(`pay export all.csv --ledger ${database.url}`)
      expect(read('all.csv')).to.contain('233241234567')
    },
  },
]

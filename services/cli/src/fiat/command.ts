import { paymentMember, payments } from '@nexus/payments/fiat-bridge/role'
import { Command } from 'commander'
import { withWrite } from '../shared/act.ts'
import { sending, withExample } from '../shared/example.ts'
import { withLook } from '../shared/look.ts'
import { withNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { withSigner } from '../shared/signer.ts'
import { approveOrders } from './approve.ts'
import { checkPayees } from './check.ts'
import { erasePerson, exportPerson } from './data.ts'
import { deposit, withdraw } from './deposit.ts'
import { importPayees } from './import.ts'
import { signOrders } from './order.ts'
import { checkReceipt } from './receipt.ts'
import { reconcileBridge } from './reconcile.ts'
import { recover } from './recover.ts'
import { withVault } from './shared.ts'
import { show } from './show.ts'
import { sendSms } from './sms.ts'
import { applyAnswers, stateUnpaid } from './unpaid.ts'

const ASSET = 'Symbol or address of the token (default: the only one of the deployment)'
const TEMPLATE =
  'How people are paid: mobile-money, bank, or a file of your own (.json), as `nexus pay import` takes them with --provider'
const PERSON = 'ID of the person in the spreadsheet'

export function command(): Command {
  const fiat = new Command('fiat').description(
    'Pay what policies and distributions owe people to their bank accounts or phones',
  )
  withExample(
    withVault(withNetwork(fiat.command('import')))
      .description(
        'Keep the people of a spreadsheet in an encrypted vault, and write the accounts on chain where their money can arrive. Import it again after you corrected it.',
      )
      .argument('<file>', 'Spreadsheet (CSV or .xlsx) as for `nexus pay import`')
      .requiredOption('--template <name>', TEMPLATE)
      .requiredOption(
        '--consent <text>',
        'How these people agreed that you keep their data, such as "signed forms, May"',
      )
      .option('--by <name>', 'Your name (default: your user name on this computer)')
      .option('--initiator <address>', 'Account that will sign the orders of these people')
      .option('--approver <address>', 'Account of another person, who will approve them')
      .option('--accounts <file>', 'New table of their accounts on chain, for `nexus distribution list`')
      .option('--dry-run', 'Show what would happen, but write nothing')
      .option('--json', 'Print the result as one JSON document')
      .action(importPayees),
    'fiat import rent.csv --template our-bank.json --consent "signed forms" --initiator $OFFICER --approver $MANAGER --accounts accounts.csv --rpc $RPC_URL',
  )
  withExample(
    withVault(fiat.command('check'))
      .description(
        'Ask a bank whether the accounts of the people in the vault have the names that you know. `nexus fiat approve` shows what it said.',
      )
      .requiredOption(
        '--connection <file>',
        'Address and credentials of the bank (JSON), described in services/payments/README.md',
      )
      .option('--out <file>', 'New table (CSV) of the people whose name does not match')
      .option('--json', 'Print the result as one JSON document')
      .action(checkPayees),
    'fiat check --connection our-connection.json --out names.csv',
  )
  withExample(
    withVault(withSigner(withNetwork(fiat.command('order'))))
      .description('Sign an order for everybody in the vault who is owed money. Another person approves them.')
      .option('--approver <address>', 'Account of the person who approves, as in the import')
      .option(
        '--due <file>',
        'File from the folder "orders" of a keeper. It names the approver and the token, and only its people are paid',
      )
      .requiredOption('--provider <address>', 'Account of the provider that pays')
      .requiredOption('--template <name>', TEMPLATE)
      .requiredOption('--rate <number>', 'Agreed rate: how much of the currency one token is worth, such as 0.92')
      .requiredOption('--out <file>', 'New file for the orders. It names no person')
      .option('--asset <token>', ASSET)
      .option('--send-days <days>', 'Days in which the provider can take the orders', '7')
      .option('--answer-days <days>', 'Days after that in which it must answer', '21')
      .option('--retry', 'Pay also those again whose payment was refused and whose account is still the same')
      .option('--dry-run', 'Show what would happen, but write nothing')
      .option('--json', 'Print the result as one JSON document')
      .action(signOrders),
    `fiat order --approver $MANAGER --provider $PROVIDER --template our-bank.json --rate 0.92 --out orders.json ${sending}`,
  )
  withExample(
    withVault(withWrite(fiat.command('approve')))
      .description('Approve orders that another person signed: their money goes into escrow, and the provider can pay')
      .argument('<file>', 'File from `nexus fiat order`')
      .option('--people <file>', 'New table (CSV) of whom it pays, for you and for the page for staff')
      .action(approveOrders),
    `fiat approve orders.json ${sending}`,
  )
  withExample(
    withVault(withLook(fiat.command('show')))
      .description('Show what became of the orders')
      .option(
        '--out <file>',
        'New table (CSV) with the ID of each person, the state, and what to say if the person asks',
      )
      .action(show),
    'fiat show --out people.csv',
  )
  withExample(
    withLook(fiat.command('receipt'))
      .description(
        'Check one payment by the code on its receipt. Anyone can do this. Exit status 0 if it is paid, 75 if it is under way, 3 otherwise.',
      )
      .argument('<code>', 'Code of the receipt, or its link')
      .action(checkReceipt),
    'fiat receipt 2K7QW9XM4T --rpc $RPC_URL --manifest manifest.json',
  )
  withExample(
    withVault(withLook(fiat.command('sms')))
      .description(
        'Tell people by SMS when their payment is sent, late, confirmed or returned. Each message is sent once: repeat the command as often as you like.',
      )
      .requiredOption('--pages <url>', 'Your web pages, such as https://pay.example.org: messages link to the receipt')
      .option('--out <file>', 'New table (CSV) of numbers and messages, to upload to a gateway')
      .option('--gateway <file>', 'Gateway that sends them (JSON), described in services/payments/src/sms/README.md')
      .option('--payer <name>', 'Who pays, as people know it. Without it, messages look like those of strangers')
      .option('--ask <phone>', 'Phone number or place where people can ask')
      .option(
        '--language <language>',
        'For people whose language is not in the spreadsheet: en, fr, es, sw or ar',
        'en',
      )
      .option('--again', 'Send those again that the gateway refused or did not answer')
      .option('--dry-run', 'Show how many would be sent, but send nothing')
      .action(sendSms),
    'fiat sms --pages https://pay.example.org --payer "Example Relief" --ask "0800 720 600" --out messages.csv',
  )
  withExample(
    withWrite(fiat.command('recover'))
      .description(
        'Get back the money of orders that no provider took in time, and take the bonds of providers that did not answer. Anyone can do this.',
      )
      .action(recover),
    `fiat recover ${sending}`,
  )
  withExample(
    withWrite(fiat.command('unpaid'))
      .description(
        'Have the payment committee state that orders of a silent provider were not paid, so that the money comes back',
      )
      .argument('<orders...>', 'IDs of the orders')
      .requiredOption('--member <urls...>', 'URLs of the members of the committee')
      .requiredOption('--out <file>', 'New file for the answers, which `nexus fiat apply` needs')
      .action(stateUnpaid),
    `fiat unpaid 0x… --member https://member-1.example.org https://member-2.example.org --out answers.json ${sending}`,
  )
  withExample(
    withWrite(fiat.command('apply'))
      .description('Apply answers of the payment committee, once nobody can dispute them any more. Anyone can do this.')
      .argument('<file>', 'File from `nexus fiat unpaid`')
      .action(applyAnswers),
    `fiat apply answers.json ${sending}`,
  )
  withExample(
    withVault(fiat.command('export'))
      .description('Write all that the vault knows of a person, if the person asks for it')
      .argument('<id>', PERSON)
      .requiredOption('--out <file>', 'New file')
      .option('--json', 'Print the result as one JSON document')
      .action(exportPerson),
    'fiat export R-1 --out r-1.json',
  )
  withExample(
    withVault(fiat.command('erase'))
      .description(
        'Erase a person from the vault. Payments that were not sent yet then go back, so wait until all are paid.',
      )
      .argument('<id>', PERSON)
      .option('--dry-run', 'Show what would happen, but erase nothing')
      .option('--json', 'Print the result as one JSON document')
      .action(erasePerson),
    'fiat erase R-1 --dry-run',
  )
  withExample(
    withWrite(fiat.command('deposit'))
      .description('As a provider: deposit money for bonds. Each order needs a bond of the same amount.')
      .argument('<amount>', 'Amount with its token, such as "5000 USDC"')
      .option('--asset <token>', ASSET)
      .action(deposit),
    `fiat deposit "5000 USDC" ${sending}`,
  )
  withExample(
    withWrite(fiat.command('withdraw'))
      .description('As a provider: take out money that no order needs as a bond')
      .argument('<amount>', 'Amount with its token, such as "5000 USDC"')
      .option('--asset <token>', ASSET)
      .action(withdraw),
    `fiat withdraw "5000 USDC" ${sending}`,
  )
  withExample(
    fiat
      .command('reconcile')
      .description(
        'As a provider: compare orders on chain with the ledger of your bridge and what the bank booked, and list payments without an answer by age',
      )
      .argument('<url>', 'URL of the bridge')
      .option('--json', 'Print the result as one JSON document')
      .action(reconcileBridge),
    'fiat reconcile http://127.0.0.1:8080',
  )
  for (const [name, description] of [
    ['bridge', 'As a provider: take orders and pay them, until it is stopped'],
    [
      'member',
      'As a member of the payment committee: check answers of the provider and sign them, until it is stopped',
    ],
  ] as const)
    withExample(
      fiat
        .command(name)
        .description(description)
        .requiredOption(
          '--config <file>',
          'Configuration (JSON), described in services/payments/src/fiat-bridge/README.md',
        )
        .option('--json', 'Once it is ready, print its address and URL as one JSON document')
        .action(async ({ config, json }: { config: string; json?: true }) => {
          await (name === 'bridge' ? payments : paymentMember).run(config, started =>
            emit(json === true, started, () => `${name} ${started.address} is listening at ${started.url}`),
          )
        }),
      `fiat ${name} --config ${name}.json`,
    )
  return fiat
}

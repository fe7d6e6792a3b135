import { byField, ledgerOptions } from '../pay/fields.ts'
import { listOptions } from '../pay/list-options.ts'
import { flag, jsonOption, optional, optionalRepeated, orName, required, withDefault } from '../shared/fields.ts'
import { lookOptions } from '../shared/look.ts'
import { networkOptions } from '../shared/network-options.ts'
import { signerOptions } from '../shared/signer.ts'

export const vaultOptions = {
  vault: optional('folder', 'Folder with the encrypted names and account numbers (default: ~/.nexus/payees)'),
  vaultKey: optional('file', 'Key of the vault; keep it apart from its backups (default: ~/.nexus/payees.key)'),
}

export const assetField = optional('token', 'Symbol or address of the token (default: the only one of the deployment)')
const TEMPLATE =
  'How people are paid: pawapay, mobile-money, bank, or a file of your own (.json). Outside Kenya, add the country, as in pawapay:SN'
const templateField = required('name', TEMPLATE)

const CONSENT = 'How these people agreed that you keep their data, such as "signed forms, May"'

export const importOptions = {
  template: optional('name', `${TEMPLATE}. Required, but for --died and --alive`),
  consent: optional('text', `${CONSENT}. Required likewise`),
  id: optional('id', 'In place of a file: the person whom --died, --alive or --heir is about'),
  died: optional('date', 'Date of death, such as 2027-03-04. Texts and payouts stop, and the money stays owed'),
  alive: flag('Undo a mistaken death, and its heir'),
  heir: optional('name', "Who gets the deceased's money, once the approver has signed"),
  phone: optional('number', "The heir's number"),
  heirs: flag('The file has heirs, each under the ID of the deceased'),
  ...listOptions,
  by: byField,
  confirm: optionalRepeated(
    'id',
    'An ID that is held, and whose name and number in this list are right. Its payouts then go to that person',
    id => id,
  ),
  initiator: optional('address', 'Account that will sign the orders of these people'),
  approver: optional('address', 'Account of another person, who will approve them'),
  accounts: optional('file', 'New table of their accounts on chain, for `nexus distribution create`'),
  singleOrders: flag('With --accounts: give each person her own account, also on a network where a list shares one'),
  ledger: ledgerOptions.ledger,
  dryRun: flag('Show what would happen, but write nothing'),
  ...networkOptions,
  ...vaultOptions,
  ...jsonOption,
}

export const orderOptions = {
  approver: optional('address', 'Account of the person who approves, as in the import'),
  due: optional(
    'file',
    'File from the folder "orders" of a keeper. It names the approver and the token, and only its people are paid',
  ),
  provider: optional('address', "Account of the provider that pays (default: your node's bridge)"),
  template: templateField,
  rate: optional(
    'number',
    "The day's rate: how much of the currency one token is worth, such as 0.92. Covers with a published rate are paid at theirs, and this only values your gain or loss",
  ),
  todaysValue: flag(
    'Pay no more than the tokens are worth at --rate. The rest stays owed, and a later order without this option pays it',
  ),
  out: required(
    'file',
    'New file for the orders. It names no person. Above about 14,000 single orders, further files follow it',
  ),
  asset: assetField,
  unpaidVouchers: optional('file', 'Cash vouchers that were not paid, from `nexus pay cash escrow --unpaid`'),
  sendDays: withDefault(optional('days', 'Days in which the provider can take the orders'), '7'),
  answerDays: withDefault(optional('days', 'Days after that in which it must answer'), '21'),
  wholeUnits: flag(
    'Round each amount down to a whole unit, for phone companies that take no decimals. The rest stays owed',
  ),
  ledger: ledgerOptions.ledger,
  retry: flag('Pay also those again whose payment was refused and whose account is still the same'),
  dryRun: flag('Show what would happen, but write nothing'),
  ...networkOptions,
  ...signerOptions,
  ...vaultOptions,
  ...jsonOption,
}

export const smsOptions = {
  pages: optional(
    'url',
    'Your web pages, such as https://pay.example.org: messages link to the receipt. With --payer and --ask, they need no link',
  ),
  out: optional('file', 'New table (CSV) of numbers and messages, to upload to a gateway'),
  gateway: optional('file', 'Gateway that sends them (JSON), described in docs/reference/providers.md'),
  payer: optional('name', 'Who pays, as people know it. Without it, messages look like those of strangers'),
  ask: optional('phone', 'Phone number or place where people can ask'),
  language: withDefault(
    optional('language', 'For people whose language is not in the spreadsheet: en, fr, es, sw, ar or am'),
    'en',
  ),
  ledger: ledgerOptions.ledger,
  again: flag('Send those again that the gateway refused or did not answer'),
  dryRun: flag('Show how many would be sent, but send nothing'),
  ...lookOptions,
  ...vaultOptions,
}

export const eraseOptions = {
  olderThan: optional(
    'time',
    'In place of an ID: everybody without a cover, money owed or any activity for so long, such as 18m or 7y',
  ),
  initiator: optional('address', 'With --older-than: the account that signs the orders of these people'),
  approver: optional('address', 'With --older-than: the account that approves them'),
  list: optionalRepeated(
    'file',
    'With --older-than: a list or table of accounts that can still be paid. Its people stay',
    file => file,
  ),
  withoutLists: flag('With --older-than: no list, and no policy of an earlier release, can still pay these people'),
  dryRun: flag('Show what would happen, but erase nothing'),
  ledger: ledgerOptions.ledger,
  ...networkOptions,
  ...vaultOptions,
  ...jsonOption,
}

const bridgeOptions = {
  bridge: optional('url', 'URL of your bridge (default: that of the network in this folder)'),
  tokenFile: optional(
    'file',
    'File with the token that premiums.tokenFile of the bridge has (default: that of the same bridge)',
  ),
}

export const sellOptions = {
  list: optional('file', 'Spreadsheet (CSV or .xlsx) as for `nexus pay import`. Its amounts are the sums insured'),
  id: optional('id', 'In place of --list: the permanent ID of one buyer'),
  policy: optional('number', 'In place of --list: the policy to correct, to top up, or to ask for again'),
  name: optional('name', 'Of the one buyer'),
  phone: optional('number', 'The number that pays, and gets the payout'),
  network: optional('name', 'The phone company, if the number was ported'),
  language: optional('language', 'Of the SMS: en, fr, es, sw, ar or am'),
  cover: orName(
    optional('id', 'A cover or pool that the bridge sells (default: its only cover, or that of each place)'),
    'pool',
  ),
  place: optional('name', 'Where the one buyer is insured, if the bridge sells a pool'),
  consent: optional('text', 'How these people agreed that you keep their data. Needed, except with --policy'),
  by: byField,
  paidBy: optional('name', 'Who has paid you for these people, such as their cooperative. No phone is asked for money'),
  confirm: optionalRepeated(
    'id',
    'An ID whose row is held, and right: such as a large sum, or two people with one phone',
    id => id,
  ),
  retry: flag('Ask those again whose sale was declined or refunded'),
  ...listOptions,
  amount: optional('amount', 'The sum insured of the one buyer, or of everybody in a list that has no amounts'),
  dryRun: flag('Show the prices, but ask nobody'),
  ...bridgeOptions,
  ...jsonOption,
}

export const salesOptions = {
  out: optional('file', "New table (CSV) with each buyer's ID, sale, state and price"),
  policies: optional('file', "New table (CSV) with each policy's number, ID, status and sum"),
  complaints: flag('List the complaints that came by phone'),
  complaint: optional('reference', 'Show one complaint'),
  answer: optional('text', 'Answer that complaint by SMS'),
  claimFile: optional('file', 'Write that complaint as a claim for `nexus complaint open`'),
  cancel: optional('policy', 'Cancel a policy or a top-up that is not bought yet. Its premium goes back'),
  close: optional('sale', 'End the alarm of an unclear sale that you have settled. It moves no money'),
  by: byField,
  ...bridgeOptions,
  ...jsonOption,
}

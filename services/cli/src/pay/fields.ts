import { localPortText } from '../shared/address.ts'
import {
  flag,
  jsonOption,
  oneOf,
  optional,
  optionalRepeated,
  repeated,
  required,
  withDefault,
} from '../shared/fields.ts'
import { listOptions } from './list-options.ts'

export const ledgerOptions = {
  ledger: optional(
    'folder',
    'Ledger, which knows who was paid: a folder, or the URL of a PostgreSQL database (default: DATABASE_URL, or ~/.nexus/payments)',
  ),
  ...jsonOption,
}
export const trialOptions = { ...ledgerOptions, dryRun: flag('Show what would happen, but write nothing') }

export const connectionField = required(
  'file',
  'Address and credentials of the bank (JSON), described in docs/reference/providers.md',
)
export const byField = optional('name', 'Your name (default: your user name on this computer)')

const identityField = optional(
  'file',
  'Your secret identity, which opens sealed lists (default: ~/.nexus/identity.txt)',
)
export const identityOptions = { identity: identityField, ...jsonOption }
export const sealOptions = {
  to: repeated('file', "A colleague's public key, from `nexus pay identity`. Repeat it for each colleague"),
  out: optional('file', 'New sealed file (default: the same name with .age)'),
  ...jsonOption,
}
export const unsealOptions = { out: optional('file', 'New file (default: the name without .age)'), ...identityOptions }

export const importOptions = {
  provider: required(
    'name',
    'Who pays: mobile-money, bank, pawapay, stellar, cash, or a file of your own (.json): a template, or the settings of a bank account',
  ),
  purpose: optional('name', 'What is paid. Each person gets one payment for it (default: the name of the file)'),
  country: optional('code', 'Country of the phone numbers, such as UG (default: that of the template)'),
  currency: optional('code', 'Currency of the amounts, such as UGX (default: that of the template)'),
  providerCountry: optional(
    'code',
    'Where the provider is, such as KE, if the rules ask and its template does not say',
  ),
  ...listOptions,
  balance: optional(
    'amount',
    'What your account at the provider holds, such as 181200000: nothing is imported if it is too low',
  ),
  firstDay: optional(
    'date',
    'Pay one place a day from this day on, such as 2026-05-04, so that agents have enough cash. The spreadsheet needs the column place',
  ),
  identity: identityField,
  confirm: optionalRepeated(
    'id',
    'An ID or a number that is right, although another member has it or its name',
    id => id,
  ),
  rests: flag('Pay the rest of payments of which only a part arrived'),
  retry: flag('Pay also those again whose payment was refused and whose number is still the same'),
  by: byField,
  ...trialOptions,
}

export const checkOptions = {
  connection: connectionField,
  out: optional('file', 'New table (CSV) of the people whose name does not match'),
  ...ledgerOptions,
}

export const screenOptions = {
  service: optional('file', 'Connection to Watchman or yente (JSON), if the template names none'),
  clear: optional('id', "A person's ID: this is not the listed person, and may be paid"),
  confirm: optional('id', "A person's ID: this is the listed person, and is not paid"),
  reason: optional('text', 'Why you clear or confirm the hit'),
  by: byField,
}

export const DEFAULT_LISTEN = '127.0.0.1:7440'

export const DEFAULT_URL = `http://${DEFAULT_LISTEN}`

export const serveOptions = {
  listen: withDefault(optional('host:port', 'Where browsers reach it'), DEFAULT_LISTEN),
  url: optional('url', 'Address of the page, as people reach it, for the link of the first administrator'),
  config: optional(
    'file',
    'Providers, their connections, the sanctions check and the SMS gateway (JSON), described in docs/how-to/desk.md',
  ),
  ...ledgerOptions,
}

export const inviteOptions = {
  role: optional(
    'role',
    'What the person does on the page (default: their present role, or approver)',
    oneOf(['officer', 'approver', 'auditor', 'administrator']),
  ),
  url: withDefault(optional('url', 'Address of the page, as the person reaches it'), DEFAULT_URL),
  config: {
    ...optional('file', "Configuration of a node's desk, which names its ledger and address: node/desk/desk.json"),
    conflicts: 'ledger',
  },
  end: flag('End the access of this person'),
  ...ledgerOptions,
}

export const sandboxOptions = {
  days: optional('count', 'Let so many days pass, write what the bank answers until then, and stop'),
  listen: optional(
    'port',
    'Run until it is stopped, and take files over HTTP too, on this computer only',
    localPortText,
  ),
  provider: optional(
    'name',
    'In place of a bank, be mobile-money, a template of your own (.json), pawapay, token, or an SMS gateway (sms)',
  ),
  tokenFile: optional('file', 'Over HTTP, take only requests with the bearer token in this file'),
  country: optional('code', 'As pawaPay, have the phones and the currency of this country, such as SN (default: KE)'),
  balance: optional('amount', 'Of the wallet at pawaPay, such as 9000 (default: it never runs empty)'),
  publicKey: optional(
    'file',
    'As pawaPay, take only payouts signed with this key (PEM). Its ID is the name of the file without its ending',
  ),
  ...jsonOption,
}

export const uploadOptions = {
  arrived: optional('id', 'An interrupted SFTP upload that the bank says it has'),
  lost: optional('id', 'An interrupted SFTP upload that the bank says it does not have: it is sent again'),
}

export const syncOptions = {
  connection: connectionField,
  ...uploadOptions,
  fetchOnly: flag('Start no import: only finish those that were begun, and read the answers'),
  out: optional('folder', 'Keep a copy of each new answer here, such as statements for `nexus pay reconcile`'),
  ...ledgerOptions,
}

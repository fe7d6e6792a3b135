import { inputError } from '@nexus/kit/errors'
import { flag, optional, repeated, required, withDefault } from '../../shared/fields.ts'
import { byField, ledgerOptions, trialOptions } from '../fields.ts'

function cellSetting(text: string, option: string): [cell: string, value: string] {
  const [, cell, value] = /^([^=]+)=(.+)$/.exec(text) ?? []
  if (cell && value) return [cell, value]
  throw inputError('bad-option', `invalid ${option} "${text}": expected the cell's name, "=" and the value`)
}

const cellField = repeated('name', 'Only this cell; can be repeated')

export const actOptions = { by: byField, ...ledgerOptions }
export const reasonOptions = { reason: required('text', 'What happened'), ...actOptions }

export const issueOptions = {
  expires: required('date', 'Last day of the vouchers, in UTC, such as 2027-06-30'),
  from: optional('date', 'First day (default: that of the approval)'),
  limit: repeated('cell=amount', 'Cash that a cell gets, if less than the sum of its vouchers', cellSetting),
  local: repeated(
    'cell=file',
    'Rules by which a cell may release by itself (JSON), described in docs/how-to/cash.md',
    cellSetting,
  ),
  url: optional('url', 'Address of `nexus pay serve`, to which phones send reports when they have a connection'),
  out: withDefault(optional('folder', 'Folder for the sealed lists'), '.'),
  by: byField,
  ...trialOptions,
}

export const voucherOptions = {
  payer: required('name', 'Who pays, as people know it'),
  ask: required('phone', 'Phone number or place where a household can complain'),
  language: optional('language', 'For people whose language is not in the list: en, fr, es, sw or ar (default: en)'),
  cell: cellField,
  out: optional('folder', 'Folder for the pages to print'),
  gateway: optional('file', 'Send them by SMS through this gateway (JSON)'),
  again: flag('Send those again that the gateway refused or did not answer'),
  ...ledgerOptions,
}

export const releaseOptions = {
  cell: cellField,
  approvedBy: required('name', 'The second person'),
  out: optional('file', 'New page (HTML) with the codes as QR, to carry by hand'),
  ...reasonOptions,
}

export const showOptions = {
  out: optional('file', 'New table (CSV) with the name and state of each household'),
  ...ledgerOptions,
}

export const escrowOptions = {
  unpaid: optional('file', 'New file for `nexus fiat order --unpaid-vouchers`. This ledger then never retries them'),
  payees: optional('file', 'New table (CSV) for `nexus fiat import --template voucher`'),
  out: optional('folder', 'Folder for the signed lists and reports: out/ of the bridge or of a committee member'),
  ...ledgerOptions,
}

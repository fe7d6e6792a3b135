import { action, group } from '../../shared/define.ts'
import { jsonOption, optional, required, requiredList } from '../../shared/fields.ts'
import { trialOptions } from '../fields.ts'
import { numberOf } from '../shared.ts'
import {
  actOptions,
  escrowOptions,
  issueOptions,
  reasonOptions,
  releaseOptions,
  showOptions,
  voucherOptions,
} from './fields.ts'

// Loaded on demand: the other commands of `nexus pay` need no curves and no QR codes.
const prepare = () => import('./prepare.ts')
const follow = () => import('./follow.ts')

const number = required('number', 'Number of the import', numberOf)
const name = required('name', 'Name of the cell, as in the column place of the list')

export const cashCommands = group('Pay cash against vouchers where the network is down', {
  app: action({
    description: "Write the cashier's app, to put on any HTTPS server. `nexus pay serve` also has it, at /cash/.",
    example: 'site',
    args: { folder: required('folder', 'New folder') },
    options: jsonOption,
    run: async ({ folder, json }) => (await prepare()).writeApp(folder, json === true),
  }),
  cell: action({
    description: 'Register the phone of a cell: a village office, a shop or a field team',
    example: 'Garsen phone.txt',
    args: { name, file: required('file', 'What the app saves under "This phone", or the texts of its QR codes') },
    options: actOptions,
    run: async ({ name, file, ...options }) => (await prepare()).registerCell(name, file, options),
  }),
  issue: action({
    description:
      'Give each cell its part of an approved import, sealed to its phone. Doing it again gives the same lists.',
    example: '7 --expires 2027-06-30 --out lists',
    args: { number },
    options: issueOptions,
    run: async ({ number, ...options }) => (await prepare()).issue(number, options),
  }),
  vouchers: action({
    description: 'Print or text the vouchers that are still open. Keep them away from the cashiers.',
    example: '7 --payer "Example Relief" --ask "0800 720 600" --out vouchers',
    args: { number },
    options: voucherOptions,
    run: async ({ number, ...options }) => (await prepare()).handOutVouchers(number, options),
  }),
  release: action({
    description: 'Make the short codes that let cells start paying. A code cannot be taken back.',
    example: '7 --reason "flood of 3 May" --by officer --approved-by manager',
    args: { number },
    options: releaseOptions,
    run: async ({ number, ...options }) => (await prepare()).release(number, options),
  }),
  read: action({
    description: 'Take the reports of cells into the ledger, in any order and as often as you like',
    example: 'report.txt scanned.txt',
    args: { files: requiredList('files', 'Reports, or files with the texts of their QR codes') },
    options: trialOptions,
    run: async ({ files, ...options }) => (await follow()).readReports(files, options),
  }),
  show: action({
    description: 'Show for each cell who is paid, unpaid or unknown, and whether its cash adds up',
    example: '7 --out households.csv',
    args: { number: optional('number', 'Number of the import (default: all)', numberOf) },
    options: showOptions,
    run: async ({ number, ...options }) => (await follow()).show(number, options),
  }),
  close: action({
    description:
      'Close a cell whose phone is lost or silent. Its open payments become unknown, and are not paid again.',
    example: 'Garsen --reason "the phone fell into the river"',
    args: { name },
    options: { ...reasonOptions, ...trialOptions },
    run: async ({ name, ...options }) => (await follow()).close(name, options),
  }),
  complain: action({
    description: 'Record the complaint of a household that shows its voucher, and say what the ledger knows',
    example: 'CODE --reason "the cashier gave nothing"',
    args: { voucher: requiredList('voucher', "The code on the voucher, or its payment's ID") },
    options: reasonOptions,
    run: async ({ voucher, ...options }) => (await follow()).complain(voucher.join(' '), options),
  }),
  escrow: action({
    description: 'Write what `nexus fiat` needs to reimburse the provider of the cash from an escrow',
    example: '7 --payees payees.csv --out cash/out',
    args: { number },
    options: escrowOptions,
    run: async ({ number, ...options }) => (await follow()).writeForEscrow(number, options),
  }),
})

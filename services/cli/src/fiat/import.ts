import { existsSync } from 'node:fs'
import type { Officers } from '@nexus/cover/runs/groups'
import { FIAT_COLUMNS } from '@nexus/cover/terms/distribution/fiat-table'
import { csvLines } from '@nexus/kit/csv'
import { inputError } from '@nexus/kit/errors'
import { printWarning } from '@nexus/kit/tables/list'
import { recipientIdOf } from '@nexus/payments/formats/orders/order'
import { readTemplate } from '@nexus/payments/formats/template'
import { createListGroup } from '@nexus/payments/payouts/list-group'
import type { Person } from '@nexus/payments/people/lists/people'
import {
  keepReleasedRows,
  listReleasedRows,
  readRowChanges,
  withEarlierChanges,
} from '@nexus/payments/people/lists/row-changes'
import { enrolHeirs } from '@nexus/payments/people/payees/heir-list'
import { differencesText } from '@nexus/payments/people/register/compare'
import { enrol } from '@nexus/payments/people/register/enrol'
import { createVaultKey, type IndexedVault } from '@nexus/payments/people/vault/vault'
import { holdListedDeaths } from '@nexus/payments/policies/listed-deaths'
import { readContacts } from '@nexus/payments/policies/premiums/members'
import { openLedger } from '@nexus/payments/store/ledger'
import { readInboxes } from '@nexus/payments/store/onchain/contract'
import { paysInRuns } from '@nexus/payments/store/onchain/deposits'
import { readPayees } from '@nexus/payments/transfers/read-payees'
import { toCommandProblem, writeProblems } from '../pay/import.ts'
import { columnsLine, listChoices } from '../pay/list-options.ts'
import { count, folderOf, lines, MAX_BYTES, nameOf, now, people, withFileErrors, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { readBytes, requireAbsent } from '../shared/files.ts'
import { keepHeapLean } from '../shared/lean-heap.ts'
import { type CommandNetwork, openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { parseAddress } from '../shared/suite.ts'
import { APPROVE_NEXT, needsLedger } from './death.ts'
import type { importOptions } from './fields.ts'
import { openRegister, vaultFiles, withRegister } from './shared.ts'

type ImportOptions = Input<typeof importOptions>

/** Keeps the people of a spreadsheet in the vault, and writes the accounts on chain where their money can arrive. */
export async function importPayees(file: string, options: ImportOptions): Promise<void> {
  const { template } = options
  if (template === undefined) throw inputError('usage', "required option '--template <name>' not specified")
  if (options.consent === undefined) throw inputError('usage', "required option '--consent <text>' not specified")
  if (options.id ?? options.died ?? options.alive ?? options.heir ?? options.phone)
    throw inputError('usage', '--id, --died, --alive, --heir and --phone are for one person: leave out the file')
  const by = nameOf(options.by)
  const consent = options.consent.trim()
  if (!consent) throw inputError('no-consent', 'say with --consent how these people agreed that you keep their data')
  const bytes = await readBytes(file, MAX_BYTES)
  keepHeapLean(bytes)
  const { folder, keyFile } = vaultFiles(options)
  const readFile = options.accounts ? readPayees : readContacts // only accounts have weights
  const choices = {
    ...listChoices(options),
    sharesPhones: !options.dryRun || existsSync(keyFile), // `enrol` then holds them
  }
  const readRows = (changes = {}) =>
    withFileErrors(file, () => readFile(folder, bytes, readTemplate(template), { ...choices, ...changes }))
  let list = readRows()
  const pair = staffOf(options)
  if (options.accounts) await requireAbsent(options.accounts)
  const isDry = options.dryRun === true
  let known = 0
  let differences: string | null = null
  if (!isDry && !existsSync(keyFile)) createVaultKey(keyFile)
  if (!isDry && options.ledger !== undefined) openLedger(folderOf(options)).close()
  if (existsSync(keyFile)) {
    const vault = await openRegister(options)
    const before = vault.size()
    const done = await withRegister(options, vault, store => {
      if (store && !options.heirs) {
        const { cooperative } = choices
        list = withEarlierChanges(list, readRowChanges(store, { cooperative }), choices, readRows)
        if (!isDry)
          keepReleasedRows(store, { cooperative, at: now() }, listReleasedRows(list.table, choices, list.read.people))
      }
      const { read, problemRows } = list
      const request = { people: read.people, consent, by, now, confirmed: options.confirm, isTrial: isDry }
      if (store && !isDry && !options.heirs && read.problems.length > 0)
        holdListedDeaths(store, vault, { rows: problemRows(), template: readTemplate(template), consent, by })
      if (!options.heirs) return enrol(vault, request, store)
      if (!store) throw needsLedger()
      return enrolHeirs(store, vault, request)
    })
    const { read, keepColumns } = list
    read.people = done.people
    read.problems = [...read.problems, ...done.held].map(toCommandProblem).sort((a, b) => a.row - b.row)
    differences = differencesText(done.differences)
    if (!isDry) {
      known = Math.max(0, read.people.length - (vault.size() - before))
      await keepColumns()
    }
    if (!isDry && pair && options.accounts) {
      const network = await openNetwork(options)
      const isGroup = paysInRuns(network.manifest) && !options.singleOrders && read.people.length > 0
      await writePrivate(
        options.accounts,
        isGroup ? await groupTable(network, vault, pair, read.people) : accountLines(network, vault, pair, read.people),
      )
    }
  }
  const { read, columns, sheet, warnings } = list
  warnings.forEach(printWarning)
  const problemsFile = isDry ? null : await writeProblems(file, read.problems)
  const [first] = read.problems
  const document = {
    people: read.people.length,
    known,
    columns,
    sheet,
    warnings,
    problems: read.problems,
    problemsFile,
    vault: folder,
    dryRun: isDry,
  }
  emit(options.json === true, document, () =>
    lines(
      `${people(read.people.length)} in the vault${known > 0 ? `, ${known.toLocaleString('en')} of them already` : ''}`,
      columnsLine(columns, sheet),
      differences ?? false,
      first !== undefined &&
        `${count(read.problems.length, 'problem')}: ${problemsFile ? `see ${problemsFile}` : `row ${first.row}: ${first.problem}`}`,
      isDry ? 'Nothing was written' : options.heirs === true && APPROVE_NEXT,
    ),
  )
}

/** The chain is asked for so many accounts at once. */
const ACCOUNTS_AT_ONCE = 500

const HEADER = [FIAT_COLUMNS[0], 'weight', ...FIAT_COLUMNS.slice(1)]

async function groupTable(
  network: CommandNetwork,
  vault: IndexedVault,
  pair: Officers,
  all: readonly Person[],
): Promise<string> {
  const { account, weight, recipientId } = await createListGroup(network, vault, pair, all)
  return csvLines([HEADER, [account, `${weight}`, recipientId, pair.initiator, pair.approver]])
}

async function* accountLines(network: CommandNetwork, vault: IndexedVault, pair: Officers, all: readonly Person[]) {
  yield csvLines([HEADER])
  for (let first = 0; first < all.length; first += ACCOUNTS_AT_ONCE) {
    const some = all.slice(first, first + ACCOUNTS_AT_ONCE)
    const keys = some.map(({ person }) => vault.recipientKey(person))
    const ids = keys.map(id => recipientIdOf({ ...pair, id }))
    const inboxes = await readInboxes(network, ids)
    vault.accounts.keepOwners?.(keys)
    yield csvLines(
      some.map(({ amount }, n) => [`${inboxes[n]}`, `${amount}`, `${ids[n]}`, pair.initiator, pair.approver]),
    )
  }
}

function staffOf({ initiator, approver, accounts }: ImportOptions) {
  if (!accounts) return null
  if (initiator && approver) return { initiator: parseAddress(initiator), approver: parseAddress(approver) }
  throw inputError(
    'usage',
    '--accounts needs --initiator and --approver: the two accounts that will act for these people',
  )
}

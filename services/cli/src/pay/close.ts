import { mkdir } from 'node:fs/promises'
import path from 'node:path'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError, verificationError } from '@nexus/kit/errors'
import { toUtf8 } from '@nexus/kit/tables/table-text'
import { figureWriter } from '@nexus/payments/accounts/amounts'
import { type CloseResult, closeMonths, obstacleText, readMonth } from '@nexus/payments/accounts/close'
import type { AccountsDeps } from '@nexus/payments/accounts/deps'
import { type MonthFile, monthFiles } from '@nexus/payments/accounts/documents/files'
import {
  businessSection,
  cooperativesSection,
  periodText,
  reconciliationItems,
  type Section,
  statusText,
  tokensSection,
  walletSection,
} from '@nexus/payments/accounts/documents/sections'
import { explainDifference, undoExplanation } from '@nexus/payments/accounts/notes'
import { bridgeSources, type Sources } from '@nexus/payments/accounts/sources'
import type { MonthSummary } from '@nexus/payments/accounts/summary'
import { failureText, updateAccounts } from '@nexus/payments/accounts/update'
import { logAccess, TERMINAL } from '@nexus/payments/desk/access-log'
import { readBridgeConfig } from '@nexus/payments/formats/config/bridge'
import { readTemplate } from '@nexus/payments/formats/template'
import { bookVault } from '@nexus/payments/people/vault/book-vault'
import { openBook } from '@nexus/payments/people/vault/set-up-book'
import { addMonths, bookNowMs, monthText, requireMonth, toDay, toMonth } from '@nexus/payments/store/calendar'
import { hasLedger } from '@nexus/payments/store/ledger'
import { findBook } from '@nexus/payments/store/place'
import { limitHeapGrowth } from '@nexus/runtime/process/heap-growth'
import type { Input } from '../shared/fields.ts'
import { readBytes } from '../shared/files.ts'
import { type CommandNetwork, openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import type { closeOptions } from './close-options.ts'
import { lines, MAX_BYTES, nameOf, now, withFileErrors, writePrivate } from './shared.ts'

type Options = Input<typeof closeOptions>

const MAX_SHOWN = 20
const ADVICE = {
  unexplained: 'Explain each difference on the desk, or with --explain ID --note TEXT, and add --account to book it',
  unread: 'Try again, give the file with --statement, or add --allow-unknown',
}

const log = ({ store }: AccountsDeps, kind: 'changed' | 'downloaded', what: string) =>
  logAccess(store, { ...TERMINAL, at: now(), kind, what })

export async function closeMonth(named: string | undefined, options: Options): Promise<void> {
  const { config, explain, note, account, preview, out } = options
  if (explain === undefined ? (note ?? account) !== undefined : note === undefined)
    throw inputError('bad-option', '--explain needs --note, and --note and --account need --explain')
  const bridge = readBridgeConfig(config)
  const { premiums } = bridge
  if (!premiums)
    throw inputError(
      'bad-config',
      `${config} sells no covers. For lists, use \`nexus pay report\` and \`nexus pay reconcile\``,
    )
  if (!hasLedger(findBook(bridge)))
    throw inputError('no-ledger', `the bridge of ${config} has no book yet: start it once`)
  limitHeapGrowth()
  const store = openBook(bridge)
  try {
    const { currency } = readTemplate(bridge.payments.template)
    const deps = { store, vault: bookVault(store, bridge.vault), currency, nowMs: bookNowMs(store) }
    let network: Promise<CommandNetwork> | undefined
    const sources = bridgeSources(
      bridge,
      () => (network ??= openNetwork({ rpc: bridge.chain.rpcUrls.join(','), manifest: premiums.manifest })),
    )
    const month = requireMonth(named ?? addMonths(toMonth(toDay(deps.nowMs)), preview ? 0 : -1))
    const { closed, obstacle, problems } = await act(deps, sources, month, options).catch(error => {
      throw refusalAsInputError(error, { file: options.statement ?? 'the statement' })
    })
    const summary = await readMonth(deps, obstacle?.month ?? month)
    const files: string[] = []
    if (out !== undefined)
      for (const one of new Set([...closed, summary.month])) {
        log(deps, 'downloaded', `wrote the documents of ${one}`)
        files.push(
          ...(await writeFiles(
            out,
            monthFiles(deps, one === summary.month ? summary : await readMonth(deps, one), premiums.sms),
          )),
        )
      }
    const warnings = [...summary.warnings, ...problems]
    emit(options.json === true, { ...summary, warnings, closedNow: closed, files }, () =>
      lines(
        ...summaryLines(summary),
        ...warnings,
        closed.length > 0 && `Closed now: ${closed.join(', ')}`,
        out === undefined ? 'For the documents, add --out FOLDER' : `Wrote ${files.length} documents to ${out}`,
      ),
    )
    if (obstacle)
      throw verificationError('month-not-closed', `${obstacleText(obstacle)}. ${ADVICE[obstacle.kind]}`, {
        month: obstacle.month,
      })
  } finally {
    store.close()
  }
}

async function act(
  deps: AccountsDeps,
  sources: Sources,
  month: string,
  options: Options,
): Promise<CloseResult & { problems: string[] }> {
  const { store } = deps
  const { statement, explain, undo, note = '', account = null } = options
  const by = nameOf(options.by)
  const file =
    statement === undefined
      ? undefined
      : { name: path.basename(statement), bytes: await readStatement(statement, options.encoding), by }
  if (!options.preview && explain === undefined && undo === undefined) {
    const onClosed = (one: string) => log(deps, 'changed', `closed ${one} as ${by}`)
    return {
      ...(await closeMonths(deps, sources, { month, by, file, allowsUnknown: options.allowUnknown, onClosed })),
      problems: [],
    }
  }
  const failures = options.preview || file ? await updateAccounts(deps, sources, month, file) : []
  if (undo !== undefined)
    store.atomically(() => {
      undoExplanation(store, undo.toUpperCase(), by)
      log(deps, 'changed', `reopened difference ${undo} as ${by}`)
    })
  const onSaved = () =>
    log(deps, 'changed', `${account ? 'booked' : 'explained'} difference ${explain} of ${month} as ${by}`)
  if (explain !== undefined) explainDifference(store, { month, id: explain.toUpperCase(), account, note, by, onSaved })
  return { closed: [], obstacle: null, problems: failures.map(failureText) }
}

async function writeFiles(folder: string, files: readonly MonthFile[]): Promise<string[]> {
  await mkdir(folder, { recursive: true, mode: 0o700 })
  for (const { name, render } of files) await writePrivate(path.join(folder, name), await render())
  return files.map(({ name }) => path.join(folder, name))
}

function sectionLines({ title, columns, rows, note }: Section): string[] {
  if (rows.length === 0) return []
  const line = (name: string, figures: readonly string[]) =>
    name.padEnd(36) + figures.map(figure => ` ${figure.padStart(17)}`).join('')
  return [
    line(title, columns.slice(1)),
    ...rows.map(({ cells: [name, ...figures] }) => line(`  ${name}`, figures)),
    ...(note ? [`  ${note}`] : []),
    '',
  ]
}

function summaryLines(summary: MonthSummary): string[] {
  const figure = figureWriter(summary.currency)
  const items = reconciliationItems(summary)
  return [
    `${monthText(summary.month)}: ${periodText(summary)}`,
    statusText(summary),
    '',
    ...[walletSection, businessSection, cooperativesSection, tokensSection].flatMap(section =>
      sectionLines(section(summary)),
    ),
    `Unexplained: ${figure(summary.unexplainedAmount)}`,
    ...items
      .slice(0, MAX_SHOWN)
      .map(
        ({ id, title, amount, day, policy, reference, status }) =>
          `  ${id} ${status}: ${[title, figure(amount), day, policy, reference].filter(Boolean).join(', ')}`,
      ),
    ...(items.length > MAX_SHOWN ? [`  and ${items.length - MAX_SHOWN} more`] : []),
    ...(summary.closed ? [`Seal: ${summary.closed.seal}`] : []),
  ]
}

async function readStatement(file: string, encoding: string | undefined): Promise<Uint8Array> {
  const bytes = await readBytes(file, MAX_BYTES)
  return withFileErrors(file, () => toUtf8(bytes, encoding))
}

import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { adviceOf, Refusal, tooEarly } from '@nexus/kit/refusal'
import { type Advice, adviceWithin, joinAdvice } from '@nexus/kit/remedies'
import type { Store } from '@nexus/runtime/database/sqlite'
import { httpTransport, type Transport } from '@nexus/runtime/http/transport'
import { type AnswerFile, type Balance, type Counterpart, describeHeldPayments } from '../formats/counterpart.ts'
import { replyEncoding } from '../formats/template.ts'
import {
  beginHandover,
  fetchedAnswers,
  type Handover,
  handoversIn,
  keepFetched,
  keepHandover,
  ledgerNotes,
} from '../store/handovers.ts'
import { sourceOf } from '../store/heard.ts'
import { CLOSED_FILE, isAnsweredFile, isClosedFile, ledgerHistory, paymentIdsIn } from '../store/history.ts'
import { describeHeld, recordHandover, requireJournal } from '../store/journal/payments.ts'
import { countStates, importOf, type PaymentState } from '../store/ledger.ts'
import { dayOfFile } from '../store/waves.ts'
import { type Connection, connectionName, openCounterpart, REFETCHED_MS } from './connections/connection.ts'
import { connectionProvider } from './connections/provider-kind.ts'
import { decideUpload, type UploadFate } from './connections/sftp.ts'
import { isDone } from './connections/status-report.ts'
import { readAnswerFile } from './replies/answer-files.ts'
import { FILE_REJECTED, isFileRejected, type Reason, reasonsIn } from './replies/reasons.ts'
import { heldTexts, screenBeforeSend } from './screening/screen-import.ts'
import { type ProviderFile, providerFiles, requireApproved } from './send.ts'
import { belongsTo, bindImport, requireOwn, unboundImports } from './sync-plan.ts'
import { paidTwiceIn } from './tally.ts'

export interface SyncOptions {
  connection: Connection
  /** The import to send. Without it, all approved ones that clearly belong to the connection are sent. */
  number?: number | undefined
  /** Starts no import. Those that were begun are finished. */
  fetchOnly?: boolean | undefined
  /** What the bank told a person about an interrupted SFTP upload. */
  upload?: { id: string; fate: UploadFate } | undefined
  /** Gets each new answer before the ledger does, such as a statement to keep. */
  keep?: ((answer: AnswerFile) => Promise<void>) | undefined
  /** Words the error of a step that fails. The default is its own message. */
  explain?: (error: NexusError) => Advice
  clock?: () => number
  transport?: Transport
}

export interface SyncedFile {
  number: number
  file: string
  payments: number
}

export interface Synced {
  /** Files that the provider took in this run. */
  sent: SyncedFile[]
  /** Files of waves whose day has not come. */
  waiting: SyncedFile[]
  /** Names of new answers. */
  received: string[]
  /** The imports of this connection, and others that got an answer. */
  imports: { number: number; states: Partial<Record<PaymentState, number>>; reasons: Reason[] }[]
  /** Open imports that could go through this connection, and wait to be named. */
  others: number[]
  /** What a person must look at. None names a payee. */
  problems: Advice[]
  /** Whether something got no clear answer: run it again. */
  isUnclear: boolean
  /** Only if this run's answers show that somebody was paid twice, or may have been. */
  hasDoublePayment?: true
  balance: Balance | null
}

interface Run {
  store: Store
  options: SyncOptions
  /** Of the connection. */
  name: string
  counterpart: Counterpart
  now(): number
  fileOf(handover: Handover): ProviderFile
  /** The import whose file is being handed over. */
  current: { number: number | null }
  answered: Set<number>
  done: Synced
}

const running = new WeakMap<Store, Set<string>>()

/**
 * Sends approved imports through a connection, fetches the answers, and takes them into the ledger. Safe to repeat, and to stop at any moment: all that it
 * must remember is in the ledger, and it writes no file.
 * @throws NexusError `not-approved`, `wrong-connection`, `wrong-currency`, `not-screened`, `sync-running`, `journal-missing`, `journal-unusable`
 */
export async function syncPayments(store: Store, options: SyncOptions): Promise<Synced> {
  const name = connectionName(options.connection)
  const busy = running.get(store) ?? new Set()
  if (busy.has(name) || !store.claim(`sync ${name}`))
    throw tryAgainError('sync-running', `another run is using ${name}: wait until it has ended`, {})
  const transport = options.transport ?? httpTransport(options.connection.tls)
  running.set(store, busy.add(name))
  try {
    if (options.upload) await decideUpload(ledgerNotes(store, name), options.upload.id, options.upload.fate)
    return await sync(openRun(store, options, transport))
  } finally {
    busy.delete(name)
    if (!options.transport) transport.close()
  }
}

function openRun(store: Store, options: SyncOptions, transport: Transport): Run {
  const { connection, clock = Date.now } = options
  const name = connectionName(connection)
  const current: Run['current'] = { number: null }
  const counterpart = openCounterpart(connection, transport, clock, {
    notes: ledgerNotes(store, name, () => current.number),
    history: ledgerHistory(store),
    isPaid: id => store.get("SELECT id FROM payments WHERE id = ? AND state = 'paid'", id) !== undefined,
    *openFiles() {
      const reports = new Set(fetchedAnswers(store, name).map(one => one.name))
      for (const handover of handoversIn(store, name))
        if (!isDone(handover.fileId, reports)) yield Buffer.from(fileOf(handover).text)
    },
  })
  const files = new Map<number, ProviderFile[]>()
  function fileOf({ import: number, file }: Handover): ProviderFile {
    const all = files.get(number) ?? providerFiles(store, number)
    files.set(number, all)
    const found = all.find(one => one.name === file)
    if (!found) throw new Error(`import ${number} has no file ${file}`)
    return found
  }
  return {
    store,
    options,
    name,
    counterpart,
    current,
    now: clock,
    fileOf,
    answered: new Set(),
    done: {
      sent: [],
      waiting: [],
      received: [],
      imports: [],
      others: [],
      problems: [],
      isUnclear: false,
      balance: null,
    },
  }
}

async function sync(run: Run): Promise<Synced> {
  const { store, options, name, counterpart, done } = run
  const { connection, number } = options
  if (number !== undefined) {
    requireApproved(importOf(store, number))
    requireOwn(store, number, connection)
  }
  requireJournal(store) // a look for answers can repeat requests too
  const paidTwice = new Set(listPaidTwice(store))
  const due =
    number === undefined ? unboundImports(store, connection).filter(one => belongsTo(store, one, connection)) : [number]
  const starting = options.fetchOnly ? [] : due
  // A late answer can show that a replacement must not leave.
  const mustAskFirst = !sendsSingly(connection) && starting.some(one => hasUnsentReplacements(store, one))
  if (!mustAskFirst || (await trying(run, '', () => fetchAnswers(run))))
    for (const one of starting)
      if (number === undefined) await trying(run, `import ${one}: `, () => start(run, one))
      else await start(run, one)
  for (const handover of handoversIn(store, name))
    if (handover.state === 'waiting' || handover.state === 'begun')
      await trying(run, `${handover.file}: `, () => handOver(run, handover))
  await trying(run, '', () => fetchAnswers(run))
  await trying(run, '', async () => {
    done.balance = await counterpart.balance()
  })
  const numbers = new Set([...handoversIn(store, name).map(one => one.import), ...run.answered])
  if (number !== undefined) numbers.add(number)
  done.imports = [...numbers]
    .sort((a, b) => a - b)
    .map(one => ({ number: one, states: countStates(store, one), reasons: reasonsIn(store, one) }))
  for (const one of numbers) if (isFileRejected(store, one)) done.problems.push(`import ${one}: ${FILE_REJECTED}`)
  done.problems.push(...[...numbers].flatMap(one => describeHeld(store, one) ?? []))
  const held = describeHeldPayments(counterpart.takeHeld?.())
  if (held)
    done.problems.push({
      reason: `${held}. Record each as unpaid, and correct its row`,
      remedies: [{ name: 'retry', value: true, when: 'that is done' }],
    })
  done.others = unboundImports(store, connection).filter(one => !numbers.has(one))
  done.problems = [...new Map(done.problems.map(one => [JSON.stringify(one), one])).values()]
  if (listPaidTwice(store).some(pair => !paidTwice.has(pair))) done.hasDoublePayment = true
  return done
}

/** Of all imports, since a replacement can leave through another connection. */
const listPaidTwice = (store: Store): string[] =>
  store
    .all<{ number: number }>('SELECT number FROM imports')
    .flatMap(({ number }) => paidTwiceIn(store, number))
    .map(({ payment, earlier }) => `${earlier} ${payment}`)

/** One step that fails stops no other. @returns whether it worked */
async function trying(
  { done, options: { explain = adviceOf } }: Run,
  where: string,
  step: () => Promise<void>,
): Promise<boolean> {
  try {
    await step()
    return true
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    done.problems.push(adviceWithin(where, explain(error)))
    if (error.code !== 'wrong-currency') done.isUnclear = true
    return false
  }
}

/** Such a provider checks each payment as it leaves, and can have a part of a file. */
const sendsSingly = (connection: Connection): boolean => connectionProvider(connection)?.withholds === 'payment'

const hasUnsentReplacements = (store: Store, number: number): boolean =>
  store.get("SELECT id FROM payments WHERE import = ? AND state = 'approved' AND replaces IS NOT NULL", number) !==
  undefined

async function start({ store, options, counterpart, now, done }: Run, number: number): Promise<void> {
  const { layout, sentAt } = importOf(store, number)
  // Until it is marked as sent, people can still reject it.
  const problem = sentAt === null && (await counterpart.checkCurrency?.(layout.currency))
  if (problem) throw inputError('wrong-currency', problem, { number })
  const at = new Date(now()).toISOString()
  const cleared = await screenBeforeSend(store, number, at)
  const held = heldTexts(number, cleared)
  if (!cleared.isReady) {
    const { reason, remedies } = joinAdvice(['nothing is sent', ...held])
    throw tooEarly('not-screened', reason, { number }, remedies)
  }
  done.problems.push(...held)
  if (cleared.unclear > 0) done.isUnclear = true
  if (bindImport(store, number, options.connection, at).isByHand)
    done.problems.push(
      `import ${number}: \`nexus pay send\` wrote its files, and they may have been uploaded, so only its answers are fetched. If they were not, use \`nexus pay exchange\``,
    )
}

async function handOver(run: Run, handover: Handover): Promise<void> {
  const { store, options, counterpart, current, done } = run
  const { import: number, file } = handover
  const planned = run.fileOf(handover)
  const about = { number, file, payments: planned.payments }
  // The day where the officer is: Sweden writes dates as ISO 8601 does.
  if ((dayOfFile(file) ?? '') > new Date(run.now()).toLocaleDateString('sv')) return void done.waiting.push(about)
  const { text } = planned
  if (handover.state === 'waiting') recordHandover(store, handover.fileId, text)
  const provider = connectionProvider(options.connection)
  if (handover.state === 'begun' && !provider && isAnsweredFile(store, text))
    return keepHandover(store, { ...handover, state: 'taken' })
  const isClosed = !sendsSingly(options.connection) && isClosedFile(ledgerHistory(store), text)
  if (isClosed && !counterpart.sendsRest?.(Buffer.from(text))) {
    keepHandover(store, { ...handover, state: provider?.followsWithheld ? 'taken' : 'withheld' })
    return void done.problems.push(`${file}: ${CLOSED_FILE}`)
  }
  if (!beginHandover(store, handover)) return
  current.number = number
  const refusal = await counterpart
    .give(file, Buffer.from(text), importOf(store, number).layout.currency)
    .finally(() => {
      current.number = null
    })
  keepHandover(store, { ...handover, state: refusal === null ? 'taken' : 'waiting' })
  if (refusal !== null) done.problems.push(`${file}: ${refusal}`)
  else if (!paymentIdsIn(text).values().every(ledgerHistory(store).isClosed)) done.sent.push(about)
}

async function fetchAnswers(run: Run): Promise<void> {
  const { store, options, name, counterpart, done } = run
  const fetched = new Map(fetchedAnswers(store, name).map(one => [one.name, one]))
  const isFinal = (fetchedAt: number) => !counterpart.rewrites || run.now() - fetchedAt > REFETCHED_MS
  const known = new Set([...fetched.values()].filter(one => isFinal(one.fetchedAt)).map(one => one.name))
  const isFollowed = ({ state }: Handover) =>
    state === 'taken' || (state === 'begun' && sendsSingly(options.connection))
  function* taken() {
    for (const handover of handoversIn(store, name))
      if (isFollowed(handover) && !isDone(handover.fileId, known)) yield Buffer.from(run.fileOf(handover).text)
  }
  for await (const answer of counterpart.answers(known, taken)) {
    const source = sourceOf(answer.bytes)
    if (fetched.get(answer.name)?.source === source) continue
    await options.keep?.(answer)
    takeAnswer(run, answer, source)
  }
  for (const { file, problem } of counterpart.skipped?.() ?? []) done.problems.push(`${file} at the bank: ${problem}`)
}

/** The encoding of a connection's replies is in the template of its latest import. */
function findEncoding(store: Store, connection: string): string | undefined {
  const latest = handoversIn(store, connection).reduce((last, one) => Math.max(last, one.import), 0)
  return latest === 0 ? undefined : replyEncoding(importOf(store, latest).layout)
}

/** An answer that cannot be read is named, and fetched again next time. */
function takeAnswer(
  { store, name: connection, now, answered, done }: Run,
  { name, bytes }: AnswerFile,
  source: string,
) {
  try {
    const { imports, problems, problemCount, hasDoublePayment } = store.atomically(() => {
      keepFetched(store, connection, { name, source, fetchedAt: now() })
      return readAnswerFile(store, { name, chunks: () => [bytes], encoding: findEncoding(store, connection) })
    })
    done.received.push(name)
    if (hasDoublePayment) done.hasDoublePayment = true
    for (const number of imports) answered.add(number)
    done.problems.push(...problems.map(problem => `${name}: ${problem}`))
    if (problemCount > problems.length) done.problems.push(`${name}: and ${problemCount - problems.length} more`)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    done.problems.push(`${name}: ${error.message}`)
  }
}

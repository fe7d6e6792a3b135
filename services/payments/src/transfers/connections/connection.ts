import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { mkdir, rename } from 'node:fs/promises'
import path from 'node:path'
import { syncFolder, writeFileDurably } from '@nexus/kit/durable'
import { inputError, NexusError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import type { Remedy } from '@nexus/kit/remedies'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { httpTransport, type Transport } from '@nexus/runtime/http/transport'
import { milliseconds, readConfig, resolveFrom, resolveTls, tlsSchema, url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import {
  asker,
  type Balance,
  type Counterpart,
  fileIdOf,
  type HeldPayment,
  IN_WITHHELD_FILE,
  type Skipped,
} from '../../formats/counterpart.ts'
import { checkName, NAME_TIMEOUT_MS, type NameCheck, type Named, UNKNOWN_NAME } from '../../formats/name-check.ts'
import { watchmanSchema } from '../../people/sanctions/watchman.ts'
import { yenteSchema } from '../../people/sanctions/yente.ts'
import { type History, isClosedFile, NO_HISTORY, paymentIdsIn } from '../../store/history.ts'
import { folderNotes } from '../../store/notes.ts'
import { dayOfFile } from '../../store/waves.ts'
import { readFileCurrency } from './file-currency.ts'
import { fileServer } from './file-server.ts'
import type { Account, Memory } from './provider.ts'
import { connectionProvider, providerFields } from './provider-kind.ts'
import { sftpFolders, sftpSchema } from './sftp.ts'
import { findConfirmationTime, isDone } from './status-report.ts'

const AGAIN_MS = 15 * 60_000
/** So long, an answer is fetched again from a bank that rewrites them. */
export const REFETCHED_MS = 30 * 86_400_000

const schema = z.strictObject({
  url: url.or(z.url({ protocol: /^sftp$/ })),
  /** How the ledger knows this account; the URL by default. */
  name: z.string().min(1).optional(),
  /** File with the bearer token. */
  tokenFile: z.string().optional(),
  /** Certificate and key for mutual TLS, and the authority of the bank's certificate. */
  tls: tlsSchema.optional(),
  timeoutMs: milliseconds.default(30_000),
  ...providerFields(),
  /** With a URL such as `sftp://relief@files.example.org`. */
  sftp: sftpSchema.optional(),
  /** If this is a service for sanctions. */
  watchman: watchmanSchema.optional(),
  yente: yenteSchema.optional(),
})
/** How to reach a bank or provider that takes files over HTTP or SFTP. */
export type Connection = z.infer<typeof schema>

/** Without a password or a query. */
export function connectionName(connection: Connection): string {
  const { name, url } = connection
  if (name !== undefined) return name
  const provider = connectionProvider(connection)
  if (provider?.accountName) return provider.accountName(connection[provider.name])
  const { protocol, username, host, pathname } = new URL(url)
  const user = protocol === 'sftp:' ? `${username}@` : ''
  return `${protocol}//${user}${host}${pathname.replace(/\/$/, '')}`
}

/** @throws NexusError `bad-config`, `secret-readable` */
export function readConnection(file: string): Connection {
  const config = readConfig(file, schema)
  const at = resolveFrom(file)
  const tokenFile = config.tokenFile === undefined ? undefined : at(config.tokenFile)
  if (tokenFile !== undefined) requirePrivate(tokenFile)
  const { sftp } = config
  if (config.url.startsWith('sftp:') !== (sftp !== undefined))
    throw inputError('bad-config', `${file}: a URL with sftp:// needs the field "sftp", and others have none`, { file })
  const secrets = Object.fromEntries(
    (['keyFile', 'passwordFile'] as const).flatMap(name =>
      sftp?.[name] === undefined ? [] : [[name, at(sftp[name])]],
    ),
  )
  for (const secret of Object.values(secrets)) requirePrivate(secret)
  const provider = connectionProvider(config)
  return {
    ...config,
    ...(provider?.resolveFiles && { [provider.name]: provider.resolveFiles(config[provider.name], at) }),
    ...(tokenFile === undefined ? {} : { tokenFile }),
    ...resolveTls(config, at),
    ...(sftp ? { sftp: { ...sftp, ...secrets } } : {}),
  }
}

export interface Exchanged {
  /** Files that the bank has now. */
  sent: string[]
  /** New answers in `out/`. */
  received: string[]
  /** Files that the bank does not take, and why. They stay in `in/`. */
  refused: { file: string; problem: string }[]
  /** Files about which the bank gave no clear answer. They stay in `in/`, and the bank is asked again next time. */
  unclear: { file: string; problem: string; remedies?: readonly Remedy[] }[]
  /** Answers that were left at the bank, if there are any. */
  skipped?: Skipped[]
  /** Files with payments that were refused or decided, if there are any. They never leave again, and are moved out of `in/`. */
  withheld?: string[]
  /** Payments that the provider did not get with the others of their files, if there are any. */
  held?: HeldPayment[]
  /** Files of waves whose day has not come. They stay in `in/`. */
  waiting: string[]
  /** The balance of the account after that, if the bank says so. */
  balance: Balance | null
}

export interface Link {
  /** Safe to repeat, and to stop at any moment. @throws NexusError `bank-unclear` or another retryable one if the bank does not list its answers */
  exchange(today?: string): Promise<Exchanged>
  /** Whether an account has the name that we know. */
  check(payee: Named): Promise<NameCheck>
  /** Why somebody cannot be paid; null if nothing is against it, undefined without a clear answer. */
  problemOf(payee: Named): Promise<string | null | undefined>
  /** As `Counterpart.knows`. */
  knows?: Counterpart['knows']
  findAccountDoubt?: Counterpart['findAccountDoubt']
  /** When the refusals in the newest status report can be confirmed, in milliseconds. Null without such a report. */
  confirmsAt?(): number | null
  balance(): Promise<Balance | null>
  close(): void
}

/**
 * Takes files from `in/` of a folder to a bank, and puts its answers into `out/`. A file is sent only if the bank says that it does not have it. So after a
 * time-out, which says nothing, the bank is asked first.
 * @param history of the ledger that wrote the files, if it is here
 * @param reportClock as `Memory.reportClock`
 */
export function openLink(
  connection: Connection,
  folder: string,
  transport: Transport = httpTransport(connection.tls),
  clock: () => number = Date.now,
  history: History = NO_HISTORY,
  reportClock?: () => number,
): Link {
  const provider = connectionProvider(connection)
  const [incoming, taken, outgoing] = ['in', 'sent', 'out'].map(name => path.join(folder, name)) as [
    string,
    string,
    string,
  ]
  const withheld = path.join(folder, 'withheld')
  const counterpart = openCounterpart(connection, transport, clock, {
    notes: folderNotes(folder),
    history,
    reportClock,
    reportFiles: () => namesIn(outgoing).map(name => path.join(outgoing, name)),
    *openFiles() {
      const reports = new Set(namesIn(outgoing))
      for (const name of namesIn(incoming)) yield readFileSync(path.join(incoming, name))
      for (const bytes of takenFiles()) if (!isDone(fileIdOf(bytes), reports)) yield bytes
    },
  })
  const move = async (name: string, target: string) => {
    await mkdir(target, { recursive: true, mode: 0o700 })
    await rename(path.join(incoming, name), path.join(target, name))
    await syncFolder(target)
  }
  function* takenFiles() {
    for (const name of namesIn(taken)) yield readFileSync(path.join(taken, name))
  }
  const mustWithhold = (bytes: Uint8Array): boolean =>
    provider?.withholds !== 'payment' && isClosedFile(history, bytes) && !counterpart.sendsRest?.(bytes)
  /** A withheld file may have arrived without a reply. So its other payments are not given back until people have asked the bank. */
  const listLeftBehind = (): HeldPayment[] =>
    (history.isUnanswered ? namesIn(withheld) : [])
      .flatMap(name => [...paymentIdsIn(readFileSync(path.join(withheld, name), 'latin1'))])
      .filter(payment => history.isUnanswered?.(payment))
      .map(payment => ({ payment, problem: IN_WITHHELD_FILE }))
  /** A file that the bank cannot take must not hold up the others. */
  const give = async (name: string) => {
    try {
      const bytes = readFileSync(path.join(incoming, name))
      const currency = counterpart.checkCurrency && readFileCurrency(bytes, history)
      return { refused: await counterpart.give(name, bytes, currency) }
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      await counterpart.balance() // fails too if the bank cannot be reached at all
      return { unclear: { problem: error.message, ...(error instanceof Refusal && { remedies: error.remedies }) } }
    }
  }
  /** When each answer was fetched. Some providers write a report anew under its old name, so the newer ones are fetched again. */
  const fetched = new Map<string, number>()
  const isCurrent = (name: string, now: number): boolean =>
    now - (fetched.get(name) ?? 0) < AGAIN_MS || now - statSync(path.join(outgoing, name)).mtimeMs > REFETCHED_MS
  const isNews = (name: string, bytes: Uint8Array): boolean =>
    !existsSync(path.join(outgoing, name)) || !readFileSync(path.join(outgoing, name)).equals(bytes)
  // Only banks know names.
  const check = async (payee: Named): Promise<NameCheck> =>
    provider ? UNKNOWN_NAME : checkName(asker(transport, connection, NAME_TIMEOUT_MS), payee)
  return {
    async exchange(today = new Date().toLocaleDateString('sv')) {
      // where the officer is: Sweden writes dates as ISO 8601 does
      const done: Exchanged = { sent: [], received: [], refused: [], unclear: [], waiting: [], balance: null }
      for (const name of namesIn(incoming)) {
        if ((dayOfFile(name) ?? '') > today) {
          done.waiting.push(name)
          continue
        }
        if (mustWithhold(readFileSync(path.join(incoming, name)))) {
          await move(name, provider?.followsWithheld ? taken : withheld)
          done.withheld = [...(done.withheld ?? []), name]
          continue
        }
        const { refused = null, unclear } = await give(name)
        if (unclear !== undefined) {
          done.unclear.push({ file: name, ...unclear })
          continue
        }
        if (refused !== null) {
          done.refused.push({ file: name, problem: refused })
          continue
        }
        await move(name, taken)
        done.sent.push(name)
      }
      const now = clock()
      const known = new Set(namesIn(outgoing).filter(name => !counterpart.rewrites || isCurrent(name, now)))
      for await (const { name, bytes } of counterpart.answers(known, takenFiles)) {
        fetched.set(name, now)
        if (!isNews(name, bytes)) continue
        await writeFileDurably(path.join(outgoing, name), bytes, 0o600)
        done.received.push(name)
      }
      const skipped = counterpart.skipped?.() ?? []
      if (skipped.length > 0) done.skipped = skipped
      const held = [...(counterpart.takeHeld?.() ?? []), ...listLeftBehind()]
      if (held.length > 0) done.held = held
      done.balance = await counterpart.balance()
      return done
    },
    check,
    async problemOf(payee) {
      if (counterpart.problemOf)
        return counterpart.problemOf(payee).catch(error => {
          if (!(error instanceof NexusError)) throw error
          return undefined
        })
      const { result } = await check(payee)
      if (result === 'unknown') return undefined
      return result === 'none' ? 'the account belongs to somebody with another name' : null
    },
    knows: counterpart.knows,
    findAccountDoubt: counterpart.findAccountDoubt,
    confirmsAt: () => findConfirmationTime(namesIn(outgoing)),
    balance: () => counterpart.balance(),
    close: () => transport.close(),
  }
}

export function openCounterpart(
  connection: Connection,
  transport: Transport,
  clock: () => number,
  memory: Memory,
): Counterpart {
  const { url, timeoutMs, sftp } = connection
  if (sftp) return sftpFolders(url, sftp, memory.notes, timeoutMs)
  const account = openAccount(connection, transport, clock)
  return connectionProvider(connection)?.payouts(account, memory) ?? fileServer(account.ask)
}

/** What the provider of a connection gets to work with. */
export function openAccount(connection: Connection, transport: Transport, clock = Date.now): Account<unknown> {
  const { url, timeoutMs } = connection
  const provider = connectionProvider(connection)
  const settings = provider && connection[provider.name]
  return { settings, ask: asker(transport, connection, timeoutMs), url, timeoutMs, transport, clock }
}

const namesIn = (folder: string): string[] =>
  existsSync(folder)
    ? readdirSync(folder)
        .filter(name => /^[^.].*\.(xml|csv|xlsx)$/i.test(name))
        .sort()
    : []

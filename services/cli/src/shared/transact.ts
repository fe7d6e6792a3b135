/** The one way in which a command writes to a chain: plan, show, ask, send, print. */

import { checkAgain } from '@nexus/actions/check-again'
import { sendPlan } from '@nexus/actions/send-calls'
import type { Manifest } from '@nexus/chain/manifest'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { writeNotes } from '@nexus/runtime/files/own-names'
import { type Abi, type Account, toHex, zeroAddress } from 'viem'
import { toAccount } from 'viem/accounts'
import { toIntent } from './intent.ts'
import { invocation } from './invocation.ts'
import { type NamedPlan, type RoleOptions, resolveNamedPlan } from './named-calls.ts'
import { type NetworkOptions, openNetwork, withChainErrors } from './network.ts'
import { networkOptions } from './network-options.ts'
import { type CommandOperation, warnIfInterrupted, withOperation } from './operation.ts'
import { emit } from './output.ts'
import { asVerdict } from './refusal.ts'
import { namesKey, noKeyError, type SignerOptions, signerOf, signerOptions } from './signer.ts'
import { type ExportOptions, exportUnsigned, isExport, requireFrom, toKeyless } from './unsigned.ts'
import { type ConsentOptions, consent, consentOptions, type Deps, type Plan, type SentCall } from './write.ts'

export type WriteOptions = NetworkOptions & SignerOptions & ConsentOptions & ExportOptions
export type TransactOptions = WriteOptions & RoleOptions

export const writeOptions = { ...networkOptions, ...signerOptions, ...consentOptions }

export interface TransactSettings {
  /**
   * Who can send. With `anyone`, a dry run needs no key. With `role`, a dry run and `--as-calls` simulate as a holder of the role; the
   * plan must be a `NamedPlan`.
   */
  sender?: 'anyone' | 'role'
  /** Throws if the manifest lacks the contracts. It runs before any key is opened. */
  requires?: (manifest: Manifest) => unknown
  /** The command has `exportOptions`, so its `--from` names the account that acts. */
  exportable?: true
  /** The command needs no role, so its `--as-calls` plans for the account that governs the network. */
  printsForGovernance?: boolean
  /** Events and errors to decode. By default, those of all contracts. */
  abi?: Abi
  /** After a failure: an empty plan, if another account has done the same. */
  planIfDone?: (deps: Deps) => Promise<Plan | undefined>
  /** Options that may differ when the command is repeated to resume it. */
  remarks?: readonly string[]
  /** Opens the account that signs, if it is not the one of `--keystore` or `--key-env`. */
  signer?: (options: SignerOptions) => Promise<Account>
}

export function transact(
  options: TransactOptions,
  makePlan: (deps: Deps) => Promise<Plan | NamedPlan>,
  settings: TransactSettings = {},
): Promise<void> {
  async function planKeyless(deps: Deps): Promise<Plan> {
    const made = await makePlan(deps)
    const plan = 'title' in made ? (await resolveNamedPlan(deps, made, {}, false)).plan : made
    if (plan && !plan.execute && !(plan.followUp && (isExport(options) || options.asCalls))) return plan
    throw inputError(
      'usage',
      'this command does more than a fixed list of calls: run it with a key, without --safe, --unsigned or --as-calls',
    )
  }
  async function planAndSend(opened: Deps, operation?: CommandOperation): Promise<Plan | undefined> {
    if (options.safe) {
      const { planAsOwner } = await import('./safe.ts')
      return confirmAndSend(options, opened, await planAsOwner(opened, options.safe, options, planKeyless), operation)
    }
    const made = await makePlan(opened)
    const { plan, deps } =
      'title' in made
        ? await resolveNamedPlan(opened, made, options, settings.sender === 'role')
        : { plan: made, deps: { ...opened } } // reads the account, and so fails without a key
    return plan && confirmAndSend(options, deps, plan, operation)
  }
  async function resumeOrSend(operation: CommandOperation): Promise<Plan | undefined> {
    const { deps, interrupted } = operation
    const question = ['Resume an interrupted run of this command, which sent:', ...interrupted].join('\n  ')
    if (interrupted.length > 0 && !(await consent(options, question))) {
      operation.postpone()
      emit(options.json === true, { effects: {}, sent: false, transactions: [] }, () => sentText(false, []))
      return undefined
    }
    const plan = await operation.resume()
    return plan ? confirmAndSend(options, deps, plan, operation) : planAndSend(deps, operation)
  }
  async function planAndExport(): Promise<void> {
    const from = requireFrom(settings.exportable ? options : { safe: options.safe })
    const deps = await openDeps(options, { ...settings, signer: async () => toKeyless(from) })
    const plan = await planKeyless(deps)
    await exportUnsigned(deps.network, options, { ...plan, from, typedData: await plan.readTypedData?.() })
  }
  async function planAndPrint(): Promise<void> {
    const { printCalls, requireGoverningAccount } = await import('./as-calls.ts')
    const deps = await openDeps(options, { ...settings, signer: async () => toKeyless(zeroAddress) })
    const from = await requireGoverningAccount(deps.network)
    await printCalls(from, await planKeyless({ ...deps, account: toKeyless(from) }), options)
  }
  const run = async () => {
    if (options.safeTx && !options.safe) throw inputError('usage', '--safe-tx needs --safe ADDRESS')
    if (options.safeTx && isExport(options))
      throw inputError(
        'usage',
        '--unsigned writes a new transaction, which would pay again: leave it out to join --safe-tx',
      )
    if (options.safe && options.asCalls) throw inputError('usage', 'use either --safe or --as-calls')
    if (isExport(options)) return planAndExport()
    // Else the key of the environment would act in place of the named account.
    if (settings.exportable && 'from' in options && !('signature' in options))
      throw inputError(
        'usage',
        '--from needs --unsigned FILE or --signature HEX: without them, your key acts for itself',
      )
    if (options.asCalls && settings.printsForGovernance) return planAndPrint()
    const opened = await openDeps(options, settings)
    const intent = (settings.signer || namesKey(options)) && !options.asCalls && readIntent(settings)
    if (intent && options.dryRun) await warnIfInterrupted(opened, intent)
    const sending = intent && !options.dryRun ? withOperation(opened, intent, resumeOrSend) : planAndSend(opened)
    const sent = await sending.catch(async error => {
      const done = await settings.planIfDone?.(opened).catch(() => undefined) // the first error is the one to report
      if (!done) throw options.safe ? (await import('./safe.ts')).explainStale(error) : error
      return confirmAndSend(options, opened, done)
    })
    await sent?.verify?.()
  }
  return asVerdict(run)
}

/** What the user asked for. A repetition may use another endpoint, or print in another form. */
function readIntent({ remarks = [] }: TransactSettings): Record<string, unknown> | undefined {
  const { path, input = {} } = invocation.getStore() ?? {}
  const asked = Object.entries(input).filter(([name]) => !(name in writeOptions) && !remarks.includes(name))
  return path && toIntent(path, Object.fromEntries(asked))
}

/** Without a key, a command fails only when it reads the account. So a dry run may need none, and wrong input is reported first. */
async function openDeps(options: TransactOptions, settings: TransactSettings): Promise<Deps> {
  const { sender, requires, abi = eventsAndErrorsAbi, signer } = settings
  const network = await openNetwork(options)
  requires?.(network.manifest)
  if (signer || namesKey(options)) return { network, abi, account: await (signer ?? signerOf)(options) }
  if (sender === 'anyone' && (options.dryRun || options.asCalls))
    return { network, abi, account: toAccount(zeroAddress) }
  return {
    network,
    abi,
    get account(): Account {
      throw noKeyError()
    },
  }
}

/** @returns the plan, if it was sent */
async function confirmAndSend(options: ConsentOptions, deps: Deps, plan: Plan, operation?: CommandOperation) {
  const { document, text } = await runPlan(options, plan, async calls => {
    await operation?.storePlan(plan)
    return sendPlan(deps, calls)
  })
  const exists = document.sent || (plan.calls.length === 0 && !options.dryRun)
  const { notes = [] } = exists ? plan : {}
  const names = writeNotes(typeof notes === 'function' ? notes(document.transactions) : notes, console.error)
  emit(options.json === true, document, () => [text, ...names.map(name => `name: ${name}`)].join('\n'))
  if (document.sent) return plan
  if (plan.calls.length > 0 || plan.execute) operation?.postpone()
  return undefined
}

/** The calls have succeeded, so an endpoint that cannot give the note does not fail the command. */
async function runAfter({ after, followUp }: Plan, sent: readonly SentCall[]) {
  try {
    return await after?.(sent)
  } catch (error) {
    if (followUp || !(error instanceof NexusError) || error.exitCode !== ExitCode.tryAgain) throw error
    return `All was sent, but the new state cannot be read: ${error.message}`
  }
}

/** For work that `transact` cannot run: a deployment has no manifest yet, and one command may have several plans. The caller prints the result. */
export const confirmAndExecute = (options: ConsentOptions, plan: Omit<Plan, 'calls' | 'verify'>) =>
  runPlan(options, { ...plan, calls: [] }, async () => [])

async function runPlan(options: ConsentOptions, plan: Plan, sendAll: (calls: Plan['calls']) => Promise<SentCall[]>) {
  const { calls, effects, text, before, execute } = plan
  const hasWork = calls.length > 0 || execute !== undefined
  const go = hasWork && (await consent(options, text))
  if (go && !options.yes) await checkAgain([...calls, ...(plan.mainCalls ?? [])])
  if (go) await before?.()
  const sent = go ? await sendAll(calls) : []
  const executed = go && execute ? await withChainErrors(() => execute(sent)) : undefined
  const note = go ? await runAfter(plan, sent) : undefined
  const unsentText = plan.unsentText ?? (hasWork ? sentText(false, []) : text)
  return {
    document: { effects, sent: go, transactions: sent, ...plan.json, ...executed?.json },
    text: go ? [sentText(go, sent), executed?.text, note, plan.nextStep].filter(Boolean).join('\n') : unsentText,
  }
}

/** Events that create something, and the field with the ID that later commands take. */
const CREATED: Readonly<Record<string, readonly [what: string, field: string]>> = {
  DecisionOpened: ['decision', 'id'],
  ProposalCreated: ['proposal', 'proposalId'],
  PoolOpened: ['pool', 'poolId'],
  CoverBought: ['cover', 'coverId'],
}
/** Commands take the IDs of pools and covers in hex. */
const HEX_IDS: readonly string[] = ['poolId', 'coverId']

const createdIds = ({ events }: SentCall): string[] =>
  events.flatMap(({ event, args }) => {
    const [what, field] = CREATED[event] ?? []
    const value = field === undefined ? undefined : args[field]
    if (!what || !field || value === undefined) return []
    return [`${what}: ${HEX_IDS.includes(field) ? toHex(BigInt(`${value}`), { size: 32 }) : value}`]
  })

/** The calls that were sent, and the values that the next command needs. */
export const sentText = (go: boolean, sent: readonly SentCall[]): string =>
  go
    ? [
        ...sent.map(({ label, tx, gasUsed }) => `${label}: ${tx} (${gasUsed} gas)`),
        ...new Set(sent.flatMap(createdIds)),
      ].join('\n')
    : 'nothing was sent'

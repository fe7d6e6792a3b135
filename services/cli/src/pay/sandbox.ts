import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { isBank, readTemplate } from '@nexus/payments/formats/template'
import { terminationSignal } from '@nexus/runtime/service/lifecycle'
import type { Input } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import type { sandboxOptions } from './fields.ts'
import { count, lines } from './shared.ts'

type SandboxOptions = Input<typeof sandboxOptions>

/** A bank or provider to practise with. Only this command loads it: nothing that pays in earnest does. */
export async function runSandbox(folder: string, options: SandboxOptions): Promise<void> {
  const report = (problem: string) => console.error(problem)
  if (options.provider === 'pawapay') return runPawaPay(options)
  if (options.provider === 'sms') return runSmsGateway(folder, options)
  if (options.provider === 'token') return runSecondChain(folder, options)
  const institution = await institutionOf(options.provider)
  if (options.listen !== undefined) {
    if (options.days !== undefined)
      throw inputError('bad-option', 'use --days or --listen: over HTTP, POST /days?count=8 lets days pass')
    const port = numberIn('--listen', options.listen, 65_535)
    const { serveBank } = await import('@nexus/practice/sandbox/bank/serve')
    const stopped = terminationSignal()
    const token = options.tokenFile === undefined ? {} : { token: readLimited(options.tokenFile).toString().trim() }
    const bank = await serveBank(folder, port, report, { institution, ...token }).catch(cause => {
      throw inputError('not-started', `the bank cannot start: ${(cause as Error).message}`, { folder, port }, cause)
    })
    emit(options.json === true, { url: bank.url, folder }, () => `The practice bank runs at ${bank.url}`)
    await stopped
    return bank.close()
  }
  const days = numberIn('--days', options.days ?? '0', 366)
  const { openBank } = await import('@nexus/practice/sandbox/bank/bank')
  const bank = openBank(folder, report, institution)
  const before = new Set(bank.answers())
  bank.pass(days)
  const answers = bank.answers().filter(name => !before.has(name))
  emit(options.json === true, { folder, days, answers }, () =>
    lines(`${count(answers.length, 'new answer')} in ${path.join(folder, 'out')}`, ...answers),
  )
}

/** It has an interface of its own, and keeps nothing. */
async function runPawaPay({
  listen: port,
  tokenFile,
  balance,
  country,
  publicKey,
  json,
}: SandboxOptions): Promise<void> {
  if (port === undefined || tokenFile === undefined)
    throw inputError('bad-option', 'pawaPay is asked over HTTP: add --listen and --token-file')
  if (balance !== undefined && !/^\d{1,12}(\.\d\d?)?$/.test(balance))
    throw inputError('bad-option', '--balance must be an amount such as 9000', { balance })
  const publicKeys =
    publicKey === undefined ? undefined : { [path.parse(publicKey).name]: readLimited(publicKey).toString() }
  const { servePawaPay } = await import('@nexus/practice/sandbox/pawapay')
  const stopped = terminationSignal()
  const server = await servePawaPay(
    readLimited(tokenFile).toString().trim(),
    numberIn('--listen', port, 65_535),
    undefined,
    { balance, publicKeys, country: country?.toUpperCase() },
  )
  emit(json === true, { url: server.url }, () => `pawaPay to practise with runs at ${server.url}`)
  await stopped
  await server.close()
}

async function runSmsGateway(folder: string, { listen: port, json }: SandboxOptions): Promise<void> {
  const { serveSmsGateway } = await import('@nexus/practice/sandbox/sms-gateway')
  const stopped = terminationSignal()
  const { url, close } = await serveSmsGateway(folder, numberIn('--listen', port ?? '0', 65_535))
  const messages = path.join(folder, 'phones.jsonl')
  emit(json === true, { url, messages }, () => `An SMS gateway to practise with runs at ${url}, and writes ${messages}`)
  await stopped
  await close()
}

/** A chain of its own. */
async function runSecondChain(folder: string, { listen: port, json }: SandboxOptions): Promise<void> {
  const { startSecondChain } = await import('@nexus/practice/sandbox/second-chain')
  const stopped = terminationSignal()
  const chain = await startSecondChain(folder, numberIn('--listen', port ?? '0', 65_535))
  const connection = path.join(folder, 'connection.json')
  emit(json === true, { url: chain.url, asset: chain.asset, connection }, () =>
    lines(`A chain to practise with runs at ${chain.url}`, `Pay there with --connection ${connection}`),
  )
  await stopped
  await chain.stop()
}

async function institutionOf(name: string | undefined) {
  const template = name === undefined ? undefined : readTemplate(name)
  if (template === undefined || isBank(template)) return (await import('@nexus/practice/sandbox/bank/answers')).bank
  return (await import('@nexus/practice/sandbox/bank/provider')).provider(template)
}

function numberIn(option: string, text: string, max: number): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= max) return Number(text)
  throw inputError('bad-option', `${option} must be a whole number from 0 to ${max}`, { option, text })
}

import path from 'node:path'
import { createInterface } from 'node:readline/promises'
import { missingSystem } from '@nexus/chain/system-choice'
import { leavesOut } from '@nexus/chain/systems'
import { listenFor } from '@nexus/deploy/apply/addresses'
import { createOperator } from '@nexus/evidence/relayer/operator/create'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { publicStoresOf } from '@nexus/evidence/relayer/operator/registration'
import { inputError } from '@nexus/kit/errors'
import { currencyName } from '@nexus/runtime/chain/profiles'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import { parsePublishing, publishOptions } from '../operator/publish-options.ts'
import { type Input, jsonOption, optional, optionalList } from '../shared/fields.ts'
import { manifestOf } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { type Row, rows } from '../shared/output.ts'
import { parseServiceSigner, serviceSignerOptions } from '../shared/service-signer.ts'
import { readSources, sourceOptions } from '../shared/source.ts'

export const relayerOptions = {
  url: optional('url', 'Where other operators reach your relayer, such as https://relayer.example.org:7420'),
  listen: optional('host:port', 'Where the relayer listens, if that is not the port of --url on all addresses'),
  feeds: optionalList('id', 'Feeds to sign (default: all on your datasets, up to 100 packs a day)', parseFeed),
  ...serviceSignerOptions,
  keysOf: optional('folder', 'Be the same operator as in this folder, on another chain: use its keys'),
  ...networkOptions,
  ...sourceOptions,
  ...publishOptions,
  ...jsonOption,
}

type Options = Input<typeof relayerOptions>

/** Makes the keys and the configuration of a new operator. @returns what to print */
export async function setUpRelayer(options: Options, dir: string) {
  const answers = await ask([
    ['--url', options.url, 'URL where other operators reach your relayer'],
    ['--rpc', options.rpc, 'JSON-RPC URL of the chain'],
  ])
  const url = parseUrl('--url', answers[0])
  const rpcUrls = splitRpcUrls(answers[1] ?? '').map(one => parseUrl('--rpc', one).href)
  const manifest = manifestOf(options)
  if (leavesOut(manifest, 'oracle')) throw missingSystem('oracle')
  const folder = path.resolve(dir)
  const registration = await createOperator({
    folder,
    url: url.href.replace(/\/+$/, ''),
    listen: options.listen === undefined ? listenFor(url.href) : parseListen(options.listen),
    rpcUrls,
    manifest,
    feeds: options.feeds,
    sources: await readSources(options),
    signer: parseServiceSigner(options),
    keysOf: options.keysOf,
    ...parsePublishing(options, folder),
  })
  const { operator, pqPublicKeyHash, certificate } = registration
  const registrationFile = path.join(folder, operatorFiles.registration)
  const config = path.join(folder, operatorFiles.config)
  /** @param kept the folder that must not be lost. @param start the command that runs the relayer */
  const text = (kept: string, start: string) => {
    const registered: Row[] = [
      ['address', operator],
      ['post-quantum key', `${pqPublicKeyHash} (SHA-256)`],
      ['URL', registration.url],
      ['certificate', certificate ? `in ${registrationFile}` : 'none: the relayer serves plain HTTP'],
      ['public packs', publicStoresOf([registration])[0] ?? 'none: strangers cannot read your packs (see --publish)'],
    ]
    return [
      rows('New operator. The committee registers:', registered),
      '',
      'Next:',
      `  1. Back up ${path.resolve(kept)} (docs/how-to/backup.md), and keep the passphrase elsewhere: nobody can make its keys again.`,
      `  2. Send ${registrationFile} to the committee. Nothing in it is secret.`,
      `  3. Send some ${currencyName(manifest.chainId)} to ${operator}, which pays for transactions.`,
      `  4. Add the other operators: nexus operator peers FILE… --config ${config}`,
      `  5. Start the relayer: ${start}`,
    ].join('\n')
  }
  return { document: { ...registration, folder, config, registrationFile }, text }
}

/** Asks for the options that were not given. */
async function ask(questions: readonly (readonly [string, string | undefined, string])[]): Promise<string[]> {
  const missing = questions.find(([, given]) => given === undefined)
  if (!missing) return questions.map(([, given = '']) => given)
  if (!process.stdin.isTTY) throw inputError('usage', `${missing[0]} is missing: there is no terminal to ask for it`)
  const terminal = createInterface({ input: process.stdin, output: process.stderr })
  const lines = terminal[Symbol.asyncIterator]() // keeps lines that are typed or pasted early
  const answers: string[] = []
  try {
    for (const [, given, question] of questions) {
      if (given === undefined) process.stderr.write(`${question}: `)
      answers.push(given ?? String((await lines.next()).value ?? '').trim())
    }
    return answers
  } finally {
    terminal.close()
  }
}

function parseUrl(option: string, text = ''): URL {
  if (/^https?:\/\//.test(text) && URL.canParse(text)) return new URL(text)
  throw inputError('bad-url', `invalid ${option}: expected an http:// or https:// URL`)
}

function parseFeed(text: string): `0x${string}` {
  if (/^0x[0-9a-f]{64}$/i.test(text)) return text.toLowerCase() as `0x${string}`
  throw inputError(
    'bad-feed',
    `invalid feed "${text}": expected 0x and 64 hex digits, as \`nexus feed show\` prints it`,
  )
}

export function parseListen(text: string): { host: string; port: number } {
  const [, host = '', port = ''] = /^(.+):(\d{1,5})$/.exec(text) ?? []
  if (host === '' || Number(port) > 65_535)
    throw inputError('bad-listen', `invalid --listen "${text}": expected HOST:PORT, such as 0.0.0.0:7420`)
  return { host: host.replace(/^\[|\]$/g, ''), port: Number(port) }
}

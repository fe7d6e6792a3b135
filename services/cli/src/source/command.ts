import { existsSync } from 'node:fs'
import path from 'node:path'
import { understand } from '@nexus/cover/design/describe-series'
import { feedAddress, sampleRequest, type Trial, tryAddress } from '@nexus/cover/design/series-address'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { readIntactFile } from '@nexus/evidence/packs/intact-file'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { commandDownloader } from '../shared/download.ts'
import { type Input, jsonOption, optional, optionalList, required } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { terminalQuestions } from '../shared/questions.ts'
import { check, list, show } from './named.ts'

const newOptions = {
  out: optional('file', 'Where to save what an address gave (default: its last part)'),
  ...jsonOption,
}

const create = action({
  description:
    'Read a series of numbers once, show what was understood, and ask for the rest. The answer has the settings for `nexus cover new` and for operators.',
  example: 'prices.csv value=price "where=food=beans"',
  args: {
    address: required('address', 'Where the data are: an https address or a file'),
    settings: optionalList('name=value', 'What you know already, such as value=price'),
  },
  options: newOptions,
  run: ({ address, settings = [], ...options }) => describeSource(address, settings, options),
})

export function command(): Command {
  return build(
    'source',
    group('List, check and describe the sources that covers rest on', { list, show, check, new: create }),
  )
}

async function describeSource(
  address: string,
  words: readonly string[],
  options: Input<typeof newOptions>,
): Promise<void> {
  const given = Object.fromEntries(words.map(settingOf))
  const isRemote = /^https?:\/\//i.test(address)
  const file = isRemote ? (options.out ?? (path.basename(new URL(address).pathname) || 'series.txt')) : address
  if (isRemote) await requireAbsent(file)
  const pages = isRemote ? await fetchPages(address) : [await readIntactFile(address)]
  const catalogue = loadCatalogue()
  const questions = terminalQuestions(process.stdin, process.stderr)
  const found = await understand(pages, given, catalogue.source('series'), questions).finally(() => questions.close())
  const files = isRemote ? await savePages(file, pages) : [file]
  const feed = isRemote ? feedAddress(given['address'] ?? address, pages[0] ?? new Uint8Array()) : null
  const settings = { ...found.options, ...(feed && { address: feed.address }) }
  const listed = feed && { kind: 'http', baseUrl: feed.baseUrl, licence: 'unknown' }
  // an address without days was asked just now as operators ask it
  const tried =
    feed?.hasDays && feed.secret === null
      ? await tryAddress({ catalogue, options: settings, baseUrl: feed.baseUrl, sample: found.observations, clock })
      : null
  const { first, last, sentence } = found
  const answer = { file: files[0], files, options: settings, understood: sentence, first, last, listed, tried }
  emit(options.json === true, answer, () =>
    [
      `Understood: ${sentence}`,
      ...[first, last].map(({ time, value }) => `${time}  ${value ?? 'missing'}`),
      ...(isRemote ? [`Saved as ${files.join(', ')}`] : []),
      `Settings: ${Object.entries(settings)
        .map(([name, value]) => quoted(`${name}=${value}`))
        .join(' ')}`,
      ...(feed === null ? [] : [trialText(tried, feed.secret)]),
      ...(listed === null
        ? []
        : [`Operators list it in their configuration under "sources": ${JSON.stringify(listed)}`]),
      'Add the settings to `nexus cover new` or `nexus cover backtest` with --model series',
    ]
      .map(line => printable(line))
      .join('\n'),
  )
}

function trialText(tried: Trial | null, secret: string | null): string {
  if (secret !== null)
    return `Not tried as an operator: ${secret} was taken out of the address, since terms are public. Each operator needs a login of its own`
  if (tried === null)
    return 'The address names no days, so it must always give the whole season. If the service takes days, put {first} and {last} into address='
  const days = `${tried.from} to ${tried.to}`
  return tried.problem === null
    ? `Tried as an operator for ${days}: the same values`
    : `Warning: operators cannot use this address. Tried for ${days}: ${tried.problem}`
}

const quoted = (setting: string): string =>
  /^[\w=.,/-]+$/.test(setting) ? setting : `'${setting.replaceAll("'", "'\\''")}'`

function settingOf(word: string): [string, string] {
  const equals = word.indexOf('=')
  if (equals > 0) return [word.slice(0, equals), word.slice(equals + 1)]
  const hint = existsSync(word) ? ': give one file at a time' : ''
  throw inputError('bad-param', `"${word}" is not name=value${hint}`, { param: word })
}

const clock = { nowSeconds: () => Math.floor(Date.now() / 1000) }

async function fetchPages(address: string): Promise<Uint8Array[]> {
  const { url, headers } = sampleRequest(address, clock.nowSeconds())
  return (await commandDownloader().pages(url, { headers })).map(({ bytes }) => bytes)
}

/** Several pages become `NAME.page-001.EXT` and so on. */
async function savePages(file: string, pages: readonly Uint8Array[]): Promise<string[]> {
  const { dir, name, ext } = path.parse(file)
  const named = pages.map((bytes, n) => ({
    bytes,
    to: pages.length === 1 ? file : path.join(dir, `${name}.page-${`${n + 1}`.padStart(3, '0')}${ext}`),
  }))
  for (const { to } of named) await requireAbsent(to)
  for (const { to, bytes } of named) await writeFileDurably(to, bytes)
  return named.map(({ to }) => to)
}

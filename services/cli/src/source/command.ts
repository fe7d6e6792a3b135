import { existsSync } from 'node:fs'
import path from 'node:path'
import { understand } from '@nexus/cover/design/describe-series'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { download } from '@nexus/evidence/packs/http'
import { readInputFile } from '@nexus/evidence/packs/input-file'
import { MAX_INPUT_BYTES } from '@nexus/evidence/packs/limits'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { type Input, jsonOption, optional, optionalList, required } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { terminalQuestions } from '../shared/questions.ts'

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
  return build('source', group('Describe a public series of numbers, so that covers can rest on it', { new: create }))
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
  const bytes = isRemote ? await fetched(address) : await readInputFile(address)
  const questions = terminalQuestions(process.stdin, process.stderr)
  try {
    const found = await understand(bytes, given, loadCatalogue().source('series'), questions)
    if (isRemote) await writeFileDurably(file, bytes)
    const settings = Object.entries(found.options).map(([name, value]) => `${name}=${value}`)
    const listed = isRemote ? { kind: 'http', baseUrl: new URL('.', address).href, licence: 'unknown' } : null
    const { first, last, sentence } = found
    emit(options.json === true, { file, options: found.options, understood: sentence, first, last, listed }, () =>
      [
        `Understood: ${printable(sentence)}`,
        ...[first, last].map(({ time, value }) => `${time}  ${value ?? 'missing'}`),
        ...(isRemote ? [`Saved as ${printable(file)}`] : []),
        `Settings: ${printable(settings.map(quoted).join(' '))}`,
        ...(listed === null
          ? []
          : [`Operators list it in their configuration under "sources": ${printable(JSON.stringify(listed))}`]),
        'Add the settings to `nexus cover new` or `nexus cover backtest` with --model series',
      ].join('\n'),
    )
  } finally {
    questions.close()
  }
}

const quoted = (setting: string): string =>
  /^[\w=.,/-]+$/.test(setting) ? setting : `'${setting.replaceAll("'", "'\\''")}'`

function settingOf(word: string): [string, string] {
  const equals = word.indexOf('=')
  if (equals > 0) return [word.slice(0, equals), word.slice(equals + 1)]
  const hint = existsSync(word) ? ': give one file at a time' : ''
  throw inputError('bad-param', `"${word}" is not name=value${hint}`, { param: word })
}

async function fetched(url: string): Promise<Uint8Array> {
  const answer = await download(
    { url, headers: {} },
    {
      fetch: globalThis.fetch,
      timeoutMs: 60_000,
      maxBytes: MAX_INPUT_BYTES,
      bytesBefore: 0,
      clock: { nowSeconds: () => Math.floor(Date.now() / 1000) },
    },
  )
  if (answer.kind === 'document') return answer.bytes
  throw answer.error
}

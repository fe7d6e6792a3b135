import { stat } from 'node:fs/promises'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { readSecret } from '@nexus/evidence/packs/login'
import { inputError } from '@nexus/kit/errors'
import { type Input, optional, repeated } from './fields.ts'

/** Evidence with it reaches level 2 at most. */
export const NO_LICENCE = 'none'

/** A file with the data of a dataset, such as `village-rain=rain.csv`, as the configuration of a relayer has it. */
export async function readSource(text: string) {
  const [, dataset = '', file = ''] = /^([\w-]+)=(.+)$/.exec(text) ?? []
  const found = file ? await stat(file).catch(() => undefined) : undefined
  if (!found?.isFile())
    throw inputError(
      'bad-source',
      `invalid --source "${text}": expected the name of a dataset and a file that exists, such as village-rain=rain.csv`,
    )
  const url = pathToFileURL(file).href
  // Without `retrievedAt`, the time of the file counts: it grows.
  return [dataset, { kind: 'pinned', path: path.resolve(file), url, licence: NO_LICENCE }] as const
}

export const sourceOptions = {
  source: repeated(
    'name=file',
    'File or https URL with the data of a dataset that is not in the catalogue; can be repeated',
  ),
  licence: optional('id', 'Licence of these data, such as CC-BY-4.0. Evidence reaches level 3 only with an open one'),
  login: optional('file', 'File with your login for the URL of --source: a token, or "Basic user:password"'),
}

export type SourceOptions = Omit<Input<typeof sourceOptions>, 'login'> & { login?: string | undefined }

/** The datasets of `sourceOptions`, by name. */
export async function readSources({
  source,
  licence = NO_LICENCE,
  login,
}: SourceOptions): Promise<Record<string, object>> {
  if (login !== undefined) {
    if (source.filter(text => /^[\w-]+=https?:/.test(text)).length !== 1)
      throw inputError('usage', '--login belongs to one server: give exactly one --source NAME=URL with it')
    readSecret(login)
  }
  const ofLogin = login === undefined ? {} : { loginFile: path.resolve(login) }
  const sources = source.map(async text => {
    const [, name, baseUrl = ''] = /^([\w-]+)=(https?:\/\/.+)$/.exec(text) ?? []
    if (name && URL.canParse(baseUrl)) return [name, { kind: 'http', baseUrl, licence, ...ofLogin }] as const
    const [dataset, access] = await readSource(text)
    return [dataset, { ...access, licence }] as const
  })
  return Object.fromEntries(await Promise.all(sources))
}

export const receiverField = repeated(
  'name=url',
  'A receiver with the signed readings of a dataset; can be repeated',
  parseReceiver,
)

function parseReceiver(text: string): { dataset: string; url: string } {
  const [, dataset, url = ''] = /^([\w-]+)=(https?:\/\/.+)$/.exec(text) ?? []
  if (dataset !== undefined && URL.canParse(url)) return { dataset, url }
  throw inputError(
    'usage',
    `invalid --receiver "${text}": expected the name of a dataset and a URL, such as kitui-pumps=https://readings.example.org`,
  )
}

/** The receivers that are given for a dataset replace those that it had. */
export function readReceivers({
  receiver,
  licence = NO_LICENCE,
}: Pick<SourceOptions, 'licence'> & Input<{ receiver: typeof receiverField }>): Record<string, object> {
  const datasets = [...Map.groupBy(receiver, ({ dataset }) => dataset)]
  return Object.fromEntries(
    datasets.map(([dataset, all]) => [dataset, { kind: 'stations', receivers: all.map(({ url }) => url), licence }]),
  )
}

import { inputError } from '@nexus/kit/errors'
import type { Dataset, Window } from '@nexus/kit/observation'
import { parseInputs } from './compute.ts'
import { feedSpecFor } from './feed-spec.ts'
import { type ObtainOptions, obtainSource } from './fetch.ts'
import { bindSource, type Choices, hasOwnServer, type NamedSource, publisherUrl } from './named-sources.ts'

/** How an analyst asks a named source. */
export interface Asking extends Pick<ObtainOptions, 'catalogue' | 'clock' | 'interactive'> {
  /** Instead of the publisher's address. */
  mirror?: string | undefined
  /** File with the token. */
  login?: string | undefined
}

/** Fetches and reads a window with the code that operators use. @throws NexusError as `bindSource`, `obtainSource` and the parser */
export async function readNamed(
  source: NamedSource,
  choices: Choices,
  window: Window,
  { mirror, login: loginFile, ...asking }: Asking,
): Promise<Dataset> {
  const { id, adapter, datasetVersion, licence, uncertainty, service } = source
  const { catalogue } = asking
  const { dataset, options, choices: all } = bindSource(source, choices)
  if (mirror !== undefined && hasOwnServer(source))
    throw inputError('usage', `${id} has no mirror: name its address with server=`)
  if (loginFile === undefined && service.login?.required)
    throw inputError(
      'login-needed',
      `${id} needs a login: put it into a file, and add \`login\`. ${service.login.note}`,
    )
  if (loginFile !== undefined && service.login === null)
    throw inputError('usage', `${id} takes no login: leave out \`login\``)
  const baseUrl = mirror ?? all['server'] ?? publisherUrl(source)
  const feed = feedSpecFor({
    catalogue,
    model: 'series',
    params: {},
    adapter,
    dataset,
    datasetVersion,
    options,
    uncertainty,
  })
  const access = { kind: 'http', baseUrl, licence, ...(loginFile !== undefined && { loginFile }) } as const
  const { inputs } = await obtainSource({ ...asking, feed, window, access })
  return (await parseInputs({ source: catalogue.source(adapter), options: feed.source.options, inputs })).dataset
}

/** Whether `readNamed` can ask it. A grid is cut into a table first. */
export const isSeriesService = ({ options }: NamedSource): boolean => options['address'] !== undefined

/** Unix seconds of an observation's time: an instant, a day or a month. */
export const secondsAt = (time: string): number => Date.parse(time) / 1000

/** The Climate Data Store of Copernicus, as ECMWF's own client (ecmwf-datastores-client) asks it: submit a job, wait, download its result. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Downloader } from '@nexus/evidence/packs/downloader'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { z } from 'zod'

export interface Store {
  /** Such as `https://cds.climate.copernicus.eu/api`. */
  url: string
  /** With the user's token for that host. */
  downloader: Pick<Downloader, 'get' | 'post'>
  wait?: (ms: number) => Promise<unknown>
}

const jobSchema = z.object({ jobID: z.string().regex(/^[\w-]+$/), status: z.string() })
const resultSchema = z.object({ asset: z.object({ value: z.object({ href: z.string(), 'file:size': z.number() }) }) })

const [FIRST_WAIT_MS, MAX_WAIT_MS, MAX_QUEUE_MS] = [1_000, 60_000, 6 * 3_600_000]

/** @throws NexusError `source-refused`, `source-unavailable` */
export async function retrieve(
  { url, downloader, wait = sleep }: Store,
  dataset: string,
  inputs: Readonly<Record<string, unknown>>,
): Promise<Uint8Array> {
  const api = `${url.replace(/\/$/, '')}/retrieve/v1`
  const submitted = await downloader.post(`${api}/processes/${dataset}/execution`, { inputs }).catch(explainLogin)
  let job = parseReply(jobSchema, submitted)
  const jobUrl = `${api}/jobs/${job.jobID}`
  for (let [ms, waited] = [FIRST_WAIT_MS, 0]; ['accepted', 'running'].includes(job.status);) {
    if (waited > MAX_QUEUE_MS) throw tryAgainError('source-unavailable', `${jobUrl} has not ended in 6 hours`)
    await wait(ms)
    waited += ms
    ms = Math.min(MAX_WAIT_MS, 1.5 * ms)
    job = parseReply(jobSchema, await downloader.get(jobUrl))
  }
  if (!['successful', 'failed', 'rejected'].includes(job.status))
    throw tryAgainError('source-unavailable', `${jobUrl} has ended without a result`, { status: job.status })
  // the results of a failed job are an error that says why
  const results = `${jobUrl}/results`
  const { href, 'file:size': size } = parseReply(resultSchema, await downloader.get(results)).asset.value
  const { bytes } = await downloader.get(new URL(href, results).href)
  if (bytes.length === size) return bytes
  throw tryAgainError('source-unavailable', `the result of ${jobUrl} has ${bytes.length} bytes, not ${size}`)
}

function parseReply<T>(schema: z.ZodType<T>, { url, bytes }: { url: string; bytes: Uint8Array }): T {
  try {
    return schema.parse(JSON.parse(new TextDecoder().decode(bytes)))
  } catch (cause) {
    throw inputError('source-refused', `${url} did not answer as the Climate Data Store does`, { url }, cause)
  }
}

function explainLogin(error: unknown): never {
  if (!(error instanceof NexusError) || ![401, 403].includes(Number(error.details['status']))) throw error
  const advice = "Check the token of your login, and accept the dataset's licence on its page in the Climate Data Store"
  throw inputError('source-refused', `${error.message}. ${advice}`, error.details)
}

import { bad, type Finding, good, warning } from '@nexus/runtime/doctor/finding'
import { errorFields } from '@nexus/runtime/service/log'
import type { PublishConfig } from './config.ts'
import { REFUSALS } from './publisher.ts'

const CHECK = 'public store'
const TIMEOUT_MS = 10_000
const REMEDY = 'Check that its server runs, and that anyone may read "publish.publicUrl".'

/** For the doctor: reads, as a stranger, the file that a relayer publishes at its first start. */
export async function checkPublicStore({ publicUrl, s3 }: PublishConfig): Promise<Finding> {
  const url = `${publicUrl}/${REFUSALS}`
  const failed = s3 ? bad : warning // a folder may be served by a site that is not up yet
  try {
    const { status, body } = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) })
    await body?.cancel()
    if (status === 200) return good(CHECK, `${publicUrl} can be read`)
    const found = `${url} answers with status ${status}`
    // S3 answers 403 for a missing file too.
    const mayBeNew = status === 403 || status === 404
    return mayBeNew ? warning(CHECK, found, `Start the relayer, if it is new. ${REMEDY}`) : failed(CHECK, found, REMEDY)
  } catch (error) {
    const fields = errorFields(error)
    return failed(CHECK, `${url} cannot be reached: ${fields.cause ?? fields.error}`, REMEDY)
  }
}

import { NexusError } from '@nexus/kit/errors'
import { Impossible } from '../../wallet/sending.tsx'

/** Shows the SDK's own reason for a refusal: the studio's users can act on it. `texts` replace it, by error code. */
export const explained = <T>(preparing: Promise<T>, texts: Record<string, string> = {}): Promise<T> =>
  preparing.catch(error => {
    throw error instanceof NexusError ? new Impossible(texts[error.code] ?? error.message) : error
  })

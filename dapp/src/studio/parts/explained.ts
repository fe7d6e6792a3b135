import { NexusError } from '@nexus/kit/errors'
import { Impossible } from '../../wallet/sending.tsx'

/** Shows the SDK's own reason for a refusal: the studio's users can act on it. */
export const explained = <T>(preparing: Promise<T>): Promise<T> =>
  preparing.catch(error => {
    throw error instanceof NexusError ? new Impossible(error.message) : error
  })

import { inputError } from '@nexus/kit/errors'

/** A page cannot seal an evidence pack, and most sources refuse its requests. */
export async function rehearse(): Promise<never> {
  throw inputError(
    'cannot-rehearse',
    'a browser cannot rehearse a pool: open it from Node, or pass `skipRehearsal: true` to sell it as "not rehearsed"',
  )
}

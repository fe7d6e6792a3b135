import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import type { RequestModule } from '../../../../oracles/sources/request.ts'
import type { Answer, Document } from './http.ts'

/** No window is split into parts shorter than this. */
const MIN_SECONDS = 3600
/** For the whole window. */
const MAX_REQUESTS = 64

/** A window in parts of at most so many days. @throws NexusError `window-too-long` */
export function inParts({ from, to }: Window, days: number): readonly Window[] {
  const seconds = days * 86_400
  const length = Math.ceil((to - from) / seconds)
  if (length > MAX_REQUESTS)
    throw inputError(
      'window-too-long',
      `this source gives ${days} days at a time: ask for at most ${MAX_REQUESTS * days}`,
    )
  return Array.from({ length }, (_, n) => ({ from: from + n * seconds, to: Math.min(to, from + (n + 1) * seconds) }))
}

/**
 * The documents of a window in the order of time: one, or those of its halves where the service says that it holds too much.
 * Both halves include the instant between them: `merge` of the source keeps once what comes twice.
 */
export async function documentsOf(
  window: Window,
  ask: (window: Window) => Promise<Answer>,
  tooMany: RequestModule['tooMany'],
): Promise<readonly Document[]> {
  const documents: Document[] = []
  const toAsk = [window]
  let requests = 0
  for (let part = toAsk.shift(); part !== undefined; part = toAsk.shift()) {
    const answer = await ask(part)
    requests++
    if (answer.kind === 'document') {
      documents.push(answer)
      continue
    }
    const { status, body, error } = answer
    if (!tooMany?.(status, body)) throw error
    const { from, to } = part
    const isShort = to - from < 2 * MIN_SECONDS
    if (isShort || requests + toAsk.length + 2 > MAX_REQUESTS)
      throw inputError(
        'source-refused',
        `${error.message} (${isShort ? 'even for the shortest window we ask for' : `it would take more than ${MAX_REQUESTS} requests`})`,
        { ...error.details, requests },
        error,
      )
    const middle = from + Math.floor((to - from) / 2)
    toAsk.unshift({ from, to: middle }, { from: middle, to })
  }
  return documents
}

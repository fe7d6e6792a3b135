import type { Call } from './calls.ts'
import type { Retries } from './retries.ts'
import type { Sender } from './sender.ts'

/** Queues a call that would succeed now. Returns whether it was queued: not while it is under way, nor too soon after a refusal. */
export type Submit = (call: Call) => boolean

export function createSubmit(sender: Pick<Sender, 'submit' | 'get'>, retries: Retries): Submit {
  return call => {
    const last = sender.get(call.key)
    const isUnderWay = last?.state === 'sent' || last?.state === 'mined'
    // One that succeeded has become possible again; with other data it is another call, as after a new pack.
    const isNew = !last || (last.state === 'confirmed' && last.success === true) || last.data !== call.data
    if (isUnderWay || !(isNew || retries.isDue(call.key, last))) return false
    sender.submit(call)
    return true
  }
}

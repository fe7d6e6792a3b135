/** Talks to the gateway that switches a siren. */
import { isSigned } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { type ActKind, actBytes, type SignedAct } from '../outputs/acts.ts'
import type { WarningConfig } from './config.ts'

export type Siren = WarningConfig['sirens'][number]

/** What a gateway has signed that it did. */
export interface ActLog {
  byOrder: ReadonlyMap<Hex, readonly ActKind[]>
  /** The outputs that their stop input has locked. */
  stopped: ReadonlySet<string>
}

const TIMEOUT_MS = 5_000
export const ORDER_SECONDS = 600

/** @returns a function that reads the new acts of a siren's gateway */
export function followActs(transport: Transport, { gateway, key }: Siren): () => Promise<ActLog> {
  const byOrder = new Map<Hex, ActKind[]>()
  const stopped = new Set<string>()
  const lastOn = new Map<string, Hex | null>()
  const add = (id: Hex | null | undefined, act: ActKind) => id && byOrder.set(id, [...(byOrder.get(id) ?? []), act])
  let last = 0
  return async () => {
    for (;;) {
      const next = (await ask(transport, `${gateway}/acts?after=${last}`)) as SignedAct[] // each is checked below
      if (!Array.isArray(next) || !next.some(({ sequence }) => sequence > last)) return { byOrder, stopped }
      for (const { hash: _, previous, signature, ...act } of next) {
        if (!isSigned(actBytes(act, previous), signature, key))
          throw new Error(`${gateway} has another key than we know`)
        if (act.sequence <= last) continue // a call beside this one has read it
        add(act.orderId, act.act)
        if (act.act === 'on') lastOn.set(act.output, act.orderId)
        // a gateway that has restarted switches off without knowing which order it cuts short
        if (act.act === 'off' && !act.orderId) add(lastOn.get(act.output), 'failed')
        if (act.act === 'stopped') stopped.add(act.output)
        if (act.act === 'released') stopped.delete(act.output)
        last = act.sequence
      }
    }
  }
}

/** @throws NexusError with the code of the refusal */
export async function ask(transport: Transport, url: string, body?: object): Promise<unknown> {
  const answer = await transport.request({
    ...{ url, timeoutMs: TIMEOUT_MS, mostBytes: 1_000_000 },
    ...(body ? { method: 'POST', body: Buffer.from(JSON.stringify(body)) } : { method: 'GET' }),
  })
  const json = jsonOf(answer)
  if (answer.status === 200) return json
  const { code = 'refused', message = `${url} answered ${answer.status}` } = (json ?? {}) as Record<string, string>
  throw verificationError(code, message)
}

/** Witnesses all outboxes of a relayer, and tells an outgoing operator for how long it must go on. */
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import type { Head } from '@nexus/runtime/chain/chain'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { Hex, LocalAccount } from 'viem'
import { createWitness, describeNeed, isNeeded, type WitnessDeps, type WitnessStatus } from './witness.ts'

/** An endpoint or a signer may fail for a moment. */
const MAX_FAILING_MS = 300_000

export interface WitnessingDeps extends WitnessDeps {
  registry: Pick<Registry, 'configuration' | 'configurationOf'>
  account: Pick<LocalAccount, 'signTypedData'>
  clock: Pick<Clock, 'nowMs'>
  log: Log
}

export type Witnessing = ReturnType<typeof createWitnessing>

export function createWitnessing(deps: WitnessingDeps, outboxes: readonly Hex[] = []) {
  const { registry, account, operator, clock, log } = deps
  const witnesses = [...new Set(outboxes)].map(outbox => createWitness(deps, outbox))
  const statuses = new Map<Hex, WitnessStatus>()
  const failures = new Map<Hex, { sinceMs: number; error: string }>()
  const setFailing = createAlarmGroup('entries-not-witnessed')
  const setPending = createAlarmGroup('hand-over-pending')

  function updateAlarms(): void {
    const lasting = [...failures].filter(([, { sinceMs }]) => clock.nowMs() - sinceMs >= MAX_FAILING_MS)
    setFailing(
      lasting.map(([subject, { error }]) => ({
        subject,
        message: `${operator} cannot sign the entries of the outbox ${subject}: ${error}`,
      })),
    )
    const isMember = registry.configuration()?.operators.includes(operator)
    setPending(
      (isMember ? [] : [...statuses.values()].filter(isNeeded)).map(status => ({
        subject: `${operator} ${status.outbox}`,
        message: `${operator} has left the committee, but must not stop yet: ${describeNeed(status)}. When this alarm ends, keep the key and the public store until the mirror has accepted the hand-over: \`nexus operator status\` says how to see that`,
      })),
    )
  }

  return {
    jobs: () => witnesses.flatMap(witness => witness.jobs()),
    statuses: () => [...statuses.values()],
    /** Whether a mirror needs this operator. An outbox that has not been read yet counts as one that does. */
    isNeeded: (): boolean => statuses.size < witnesses.length || [...statuses.values()].some(isNeeded),
    /** Makes one pass, in which an outbox that fails stops no other. @returns whether work is left */
    async step(head: Head, signal?: AbortSignal): Promise<boolean> {
      for (const { outbox, sign, readStatus } of witnesses) {
        const fail = (error: unknown) => {
          const sinceMs = failures.get(outbox)?.sinceMs ?? clock.nowMs()
          failures.set(outbox, { sinceMs, error: errorFields(error).error })
          log.warn({ outbox, ...errorFields(error) }, 'witnessing failed, will retry')
          return undefined
        }
        const hasSigned = await sign(head, account, signal).then(() => true, fail)
        const status = await readStatus(head).catch(fail)
        if (status) statuses.set(outbox, status)
        if (status && hasSigned) failures.delete(outbox)
      }
      updateAlarms()
      return failures.size > 0 || [...statuses.values()].some(({ owed }) => owed > 0)
    },
    async stop(): Promise<void> {
      setFailing([])
      setPending([])
    },
  }
}

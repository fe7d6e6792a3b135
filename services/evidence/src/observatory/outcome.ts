import type { Hex } from '@nexus/kit/canonical'
import type { NexusError } from '@nexus/kit/errors'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Transport } from '@nexus/runtime/http/transport'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { ReadCap } from '../recall/caps.ts'
import type { OtherChains } from './chains.ts'
import type { TurnClaims } from './claim-turn.ts'
import type { Job, ObservatoryConfig } from './config.ts'
import type { InLine } from './lines.ts'
import type { Produced } from './produce.ts'
import type { Delivery, State } from './state.ts'
import type { Turns } from './turns.ts'

/** The moments after which a killed observatory must go on as if nothing had happened; tests kill there. */
export type ObservatoryStep = 'pack-stored' | 'pack-sealed' | 'pack-delivered' | 'job-anchored'

export interface WorkDeps {
  /** Left out, all packs are offered at once. */
  inLine?: InLine
  clock: Clock
  log: Log
  state: State
  registry: Pick<Registry, 'head' | 'anchorsOfWindow' | 'latestSequence' | 'stateOf'> &
    Partial<Pick<Registry, 'configuration' | 'anchorsWithin'>>
  readCap: ReadCap
  transport: Transport
  config: Pick<ObservatoryConfig, 'relayers' | 'delivery' | 'sourceRetryMs' | 'storeDir'>
  /** @param revises the anchored pack of the same window that this one corrects */
  produce(job: Job, sequence: number, revises: Hex | null): Promise<Produced>
  /** Measures a job again, to see whether its source was corrected. Left out, `produce` does that. */
  recheck?: WorkDeps['produce']
  /** Whether its sources have news at most once a day. Left out, any may have some at any time. */
  isDaily?(job: Job): boolean
  /** Left out where there is one chain. */
  others?: OtherChains | undefined
  /** Left out, it seals every pack. */
  turns?: Turns | undefined
  /** Left out, it does not wait for the observatories of others. */
  turnClaims?: TurnClaims | undefined
  onStep: (step: ObservatoryStep, subject: string) => void
}

/** Where a job stands after a pass. */
export type JobOutcome =
  | { kind: 'window-open' }
  /** Another window of the same feed comes first. */
  | { kind: 'queued' }
  /** Another replica or observatory is ahead. */
  | { kind: 'standby' }
  | { kind: 'no-index' }
  | { kind: 'source-failed'; error: NexusError }
  /** The feed is capped below the level of the pack, or stopped: then `mostEql` is 0. */
  | { kind: 'capped'; eql: number; mostEql: number }
  | { kind: 'postponed' }
  /** A sold cover or a repeating feed that the operators do not measure, or not today. */
  | { kind: 'skipped' }
  | { kind: 'sealed'; aepId: Hex; deliveries: Delivery[] }
  | { kind: 'anchored'; aepId: Hex }

export interface JobReport {
  name: string
  /** Where feeds are anchored on several chains. */
  chainId?: number
  feedId: Hex
  from: number
  to: number
  outcome: JobOutcome
  /** Why nothing could be sealed, one sentence a reason. */
  waitingFor?: readonly string[]
}

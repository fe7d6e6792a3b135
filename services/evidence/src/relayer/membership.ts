import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import type { Log } from '@nexus/runtime/service/log'
import { describeKeeping } from './witness.ts'
import type { Witnessing } from './witnessing.ts'

const CODE = 'not-in-committee'

/** A member, or a successor whose turn has not come. */
export const hasPlace = (operator: Hex, configuration: Configuration | undefined, joinsAfter?: number): boolean =>
  configuration?.operators.includes(operator) || (configuration?.version ?? 0) === joinsAfter

/** Tells an operator that the committee on chain does not name it: it signs nothing until then. */
export function tellMembership(
  log: Log,
  operator: Hex,
  configuration: Configuration | undefined,
  joinsAfter?: number,
  witnessing?: Pick<Witnessing, 'isNeeded' | 'statuses'>,
): void {
  if (hasPlace(operator, configuration, joinsAfter)) {
    if (clearAlarm(CODE, operator)) log.info({ operator }, 'the committee names this operator now')
    return
  }
  // An outgoing operator whom a mirror still needs has an alarm of its own, and must not read this one as its leave to stop.
  if (witnessing?.isNeeded()) return void clearAlarm(CODE, operator)
  const committee = configuration
    ? `version ${configuration.version} of the committee`
    : 'the registry, which has no committee,'
  const keeping = witnessing?.statuses().flatMap(status => describeKeeping(status) ?? []) ?? []
  const message = [`${committee} does not name ${operator}: it signs nothing`, ...keeping].join('; ')
  raiseAlarm({ code: CODE, subject: operator, message })
}

import type { Duty, DutyKind } from '@nexus/actions/duty'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { areas } from './areas.ts'

export const dutyKinds: readonly DutyKind[] = areas.flatMap(({ kinds }) => kinds)

/** @throws NexusError `usage` */
export function kindOf({ kind }: Pick<Duty, 'kind'>): DutyKind {
  const found = dutyKinds.find(({ name }) => name === kind)
  if (found) return found
  const known = dutyKinds.map(({ name }) => name).join(', ')
  throw new NexusError(ExitCode.input, 'usage', `unknown kind of duty "${kind}"; use one of: ${known}`)
}

import { formatUtcSeconds } from '@nexus/kit/time'
import { bad, type Finding } from '@nexus/runtime/doctor/finding'
import type { Hex } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'

/** Returns a fault that only needs time. @param event what happens at `endsAt` */
export const awaited = (check: string, found: string, endsAt: number, event?: string): Finding => ({
  ...bad(check, found, `wait until ${formatUtcSeconds(endsAt)}${event ? `, when ${event}` : ''}`),
  endsAt,
})

/** A command that needs a role. After the hand-over, the institutions decide on its calls. */
export const byRole = ({ manifest }: DeployedNetwork, command: string): string =>
  manifest.governance
    ? `\`${command} --as-calls > calls.json\`, then a seat runs \`nexus nvm open --seat N --calls calls.json --reason TEXT\`, the seats vote with \`nexus nvm vote --decision ID --seat N --choice yes --reason TEXT\`, and after the delay anyone runs \`nexus nvm execute --decision ID\``
    : `\`${command}\``

export const HOW_TO_REVOKE =
  'The seats revoke one by a decision on the calls of `nexus credential revoke NUMBER --reason TEXT --as-calls`'

export const HOW_TO_CONFIRM =
  'The seats confirm arbiters by a decision on the calls of `nexus credential issue ADDRESS… --replace --until DATE --reason TEXT --as-calls`'

export const listingAdvice = ({ poolId, startsAt }: { poolId: Hex; startsAt: number }): string =>
  `operators' bonds repay no false evidence until the pool is listed. From ${formatUtcSeconds(startsAt)}, that is a duty of the seats, or before the hand-over of the admin: nexus pool list-for-compensation ${poolId} --as-calls`

import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type Account, accounts, allArbiters } from './accounts.ts'
import { endow } from './commons/endow.ts'
import type { NetworkDeps } from './network.ts'
import { openShell } from './shell.ts'

const FIELDS = ['equity', 'instruments'] as const

export interface Credential {
  field: (typeof FIELDS)[number] | 'arbitration'
  level: number
  /** Unix seconds. */
  until: number
}

/** Before the hand-over, the deployer lets the reviewer issue credentials. */
export async function appointIssuer(deps: NetworkDeps): Promise<void> {
  await endow(deps.rpc, [accounts.reviewer])
  await openShell(deps).send(accounts.deployer, `credential issuer add ${accounts.reviewer.address}`, { field: FIELDS })
}

/** The reviewer gives each holder a credential. */
export async function issueCredentials(
  deps: NetworkDeps,
  holders: readonly Account[],
  { field, level, until }: Credential,
): Promise<void> {
  const addresses = holders.map(({ address }) => address).join(' ')
  await openShell(deps).send(accounts.reviewer, `credential issue ${addresses}`, {
    field,
    level,
    until: formatUtcSeconds(until).slice(0, 10),
    reason: 'the reviewer has seen their papers',
  })
}

/** The deployer accredits the arbiters. After the hand-over, only a decision could. */
export async function accreditArbiters(deps: NetworkDeps): Promise<void> {
  const until = (await chainClock(deps.rpc.request).nowSeconds()) + 4 * 365 * DAY
  await openShell(deps).send(accounts.deployer, `credential issue ${allArbiters.map(one => one.address).join(' ')}`, {
    until: formatUtcSeconds(until).slice(0, 10),
    reason: 'certified mediators',
  })
}

import { formatUtcSeconds } from '@nexus/kit/time'
import { type Account, accounts } from './accounts.ts'
import { endow } from './commons/endow.ts'
import type { NetworkDeps } from './network.ts'
import { openShell } from './shell.ts'

const FIELDS = ['arbitration', 'equity', 'instruments'] as const

export interface Credential {
  field: (typeof FIELDS)[number]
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

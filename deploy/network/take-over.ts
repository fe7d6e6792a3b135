/** The hand-over to a Safe that the seats own already. */

import type { Call } from '@nexus/governance/call'
import type { HandOverOptions } from '@nexus/governance/hand-over'
import { requireYoungerThanNetwork } from '@nexus/governance/take-over/age'
import { checkSafe, type SafeBefore, type TakeOver } from '@nexus/governance/take-over/check'
import { prepareTakeOver } from '@nexus/governance/take-over/prepare'
import { requireUnaltered } from '@nexus/governance/take-over/tampering'
import { inputError } from '@nexus/kit/errors'
import type { Wiring } from '@nexus/runtime/chain/create2'
import { type Address, isAddressEqual, type PublicClient } from 'viem'
import { describeClasses, resolveEverydayCalls } from './everyday-calls.ts'
import type { DeployedNetwork } from './network.ts'
import { describeOfficerConflict } from './officer-safe.ts'
import type { SeatsFile } from './seats.ts'

/** Has the Safe make these calls in one transaction, and ends when that is mined. */
export type SendAsSafe = (label: string, calls: readonly Call[]) => Promise<unknown>

const toTakeOver = ({ manifest }: DeployedNetwork, { seats, termEndsAt }: SeatsFile, safe: Address): TakeOver => ({
  safe,
  seats,
  termEndsAt,
  accessManager: manifest.accessManager,
})

function describeMigration(safe: Address, { old }: SafeBefore): string[] {
  if (!old) return []
  const suffix = old.isL2 ? ' (L2)' : ''
  return [
    `the code of the Safe ${safe} changes for good, from version ${old.version}${suffix} to 1.5.0${suffix}. The transaction that installs the NVM also migrates it, by a delegate call of Safe's own SafeMigration. Its address, owners and money stay`,
    "Safe's Transaction Builder cannot carry that transaction. Each owner signs it with her key, by `nexus deploy apply` or `nexus deploy hand-over`. An owner whose key is elsewhere calls approveHash on the Safe, with the transaction's hash (docs/how-to/safe.md)",
  ]
}

const describeLosses = (safe: Address, { threshold }: SafeBefore, owners: number): string[] => [
  `${threshold} of ${owners} owners lose the right to act for the Safe ${safe} as they do today. The seats decide. Outside a decision, 5 owners must sign, and announce all but ordinary and urgent calls 7 days before. Queued transactions fall under this too`,
  'the Safe loses its fallback handler, through which owners could sign past the guard. It can no longer sign messages (ERC-1271): permits, exchange orders, votes and logins by signature stop working, also those signed earlier. It still receives tokens',
  "parts of Safe's app may stop working for the Safe, because the app may not know version 1.5.0. The owners do not need it: they vote with `nexus nvm vote` or on the network's site, and sign outside a decision with `nexus nvm break-glass`",
  'the Safe can use no other module, no refund of gas, and no delegate call but a batch of plain calls',
  'allowances survive: whoever may spend tokens of the Safe today can still do so, without a decision. So do roles that it has given in other contracts. Revoke them first',
]

/**
 * Checks the file's Safe and everyday calls.
 * @returns what its owners must know before they sign @throws NexusError `unsuitable-safe`, `bad-seats`
 */
export async function reviewSafe(network: DeployedNetwork, seats: SeatsFile) {
  const { safe } = seats
  const everyday = await resolveEverydayCalls(network, seats)
  const classes = safe || everyday.length > 0 ? describeClasses(everyday) : []
  if (!safe) return { everyday, isInstalled: false, notes: classes }
  const before = await checkSafe(network.client as PublicClient, toTakeOver(network, seats, safe)) // it only reads
  const { isInstalled } = before
  const { officers } = network.manifest
  if (!isInstalled && officers && [officers.initiator, officers.approver].some(one => isAddressEqual(one, safe)))
    throw inputError('unsuitable-safe', describeOfficerConflict(safe), { safe })
  return {
    everyday,
    isInstalled,
    notes: [
      ...describeMigration(safe, before),
      ...(isInstalled ? [] : describeLosses(safe, before, seats.seats.length)),
      ...classes,
    ],
  }
}

/**
 * A Safe gets the network's powers only once it is guarded. One that has them already passes roles on first, while its owners still can.
 */
export function createTakeOver(
  network: DeployedNetwork,
  wiring: Wiring,
  seats: SeatsFile,
  { safe, isAdmin, send }: { safe: Address; isAdmin: boolean; send: SendAsSafe },
): Pick<HandOverOptions, 'establish' | 'finish'> {
  let install = async () => {}
  return {
    async establish(createRules) {
      const { established, migration, calls, isInstalled } = await prepareTakeOver(
        wiring,
        toTakeOver(network, seats, safe),
        createRules,
      )
      const check = (made: readonly Call[]) => requireUnaltered(network, established, seats.seats.length, made)
      if (!network.manifest.governance) {
        await requireYoungerThanNetwork(network, established, isInstalled)
        await check(isInstalled ? calls : [])
      }
      if (isInstalled) return established
      install = async () => {
        await send(migration.length > 0 ? 'migrate the Safe and install the NVM' : 'install the NVM', [
          ...migration,
          ...calls,
        ])
        await check(calls)
      }
      if (!isAdmin) await install()
      return established
    },
    finish: async () => (isAdmin ? install() : undefined),
  }
}

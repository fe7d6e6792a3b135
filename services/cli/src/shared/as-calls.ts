/** `--as-calls` for a command that needs no role. */
import { encodeCall } from '@nexus/governance/call'
import { getRequiredRole } from '@nexus/governance/required-role'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { type CommandNetwork, withChainErrors } from './network.ts'
import { emit } from './output.ts'
import type { ConsentOptions, Plan } from './write.ts'

/** No role is set for this selector, so it belongs to the admin. */
const UNASSIGNED_SELECTOR = '0xffffffff'

/**
 * Finds who sends a file of calls: the Safe of the seats, or else the admin. The user's key is no default, because calls can name their
 * sender as the owner of what they pay for.
 * @throws NexusError `no-account`
 */
export async function requireGoverningAccount(network: CommandNetwork): Promise<Address> {
  const { governance, accessManager } = network.manifest
  if (governance) return governance.safe
  const gate = await withChainErrors(() => getRequiredRole(network, accessManager, UNASSIGNED_SELECTOR))
  const [admin, ...others] = gate?.holders ?? []
  if (admin && others.length === 0) return admin
  throw inputError(
    'no-account',
    'this network has no single admin who would send the calls: use --safe ADDRESS --unsigned FILE in place of --as-calls',
  )
}

export async function printCalls(from: Address, plan: Plan, { dryRun }: ConsentOptions): Promise<void> {
  if (!dryRun) await plan.before?.()
  process.stderr.write(
    `${plan.text}\nThese calls are for ${from}, which governs the network. For another Safe, use --safe ADDRESS --unsigned FILE.\n`,
  )
  const calls = plan.calls.map(encodeCall).map(({ to, data }) => ({ to, data }))
  emit(false, null, () => JSON.stringify(calls, null, 2))
}

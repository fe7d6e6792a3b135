import { isDeployed, mined, SINGLETON_FACTORY, type Wiring } from '@nexus/runtime/chain/create2'
import { encodeFunctionData } from 'viem'
import { type Call, targetCall } from '../class-table.ts'
import { type Established, type EstablishOptions, installation, layGround } from '../establish.ts'
import type { SafeCall } from '../safe.ts'
import { safeAbi } from '../safe-abi.ts'
import { checkSafe, placeNvm, type TakeOver } from './check.ts'
import { prepareMigration } from './migration.ts'

/**
 * Deploys what is missing of the NVM for an existing Safe. That changes nothing for the Safe.
 * @returns the calls that install it. They must be one transaction of the Safe, because the guard binds the next one. The
 * `migration` of an old Safe goes before them, in the same transaction
 * @throws NexusError `unsuitable-safe`, `bad-seats`
 */
export async function prepareTakeOver(
  wiring: Wiring,
  takeOver: TakeOver,
  createRules: NonNullable<EstablishOptions['calls']>,
): Promise<{ established: Established; migration: SafeCall[]; calls: Call[]; isInstalled: boolean }> {
  const { safe, seats } = takeOver
  const { isInstalled, old } = await checkSafe(wiring.client, takeOver)
  const { shared } = await layGround(wiring, seats)
  const migration = old ? [await prepareMigration(wiring, old)] : []
  const { contracts } = placeNvm(takeOver)
  for (const { name, address, data } of Object.values(contracts))
    if (!(await isDeployed(wiring, address))) await mined(wiring, `deploy ${name}`, { to: SINGLETON_FACTORY, data })
  const established: Established = {
    ...shared,
    safe,
    nvm: contracts.nvm.address,
    nvmGuard: contracts.nvmGuard.address,
    actionClasses: contracts.actionClasses.address,
    constitution: contracts.constitution.address,
  }
  // A token asks the usual handler whether the Safe has signed a transfer or a permit. No guard sees that.
  const handler = encodeFunctionData({
    abi: safeAbi,
    functionName: 'setFallbackHandler',
    args: [shared.fallbackHandler],
  })
  const calls = [
    targetCall(established.actionClasses, shared.multiSend, 'multiSend'),
    ...(await createRules(established)),
    { to: safe, value: 0n, data: handler },
    ...installation(established),
  ]
  return { established, migration, calls, isInstalled }
}

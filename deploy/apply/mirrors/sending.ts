/** Transactions on a mirror's chain. The key that applies pays for them, because the admin may be a Safe that exists only at home. */
import { createWallet, createWiring } from '@nexus/actions/send-calls'
import { tryAgainError } from '@nexus/kit/errors'
import { ensureSingletonFactory, isDeployed, SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { readGasFactor, scaleGas } from '@nexus/runtime/gas/schedule'
import { systemClock } from '@nexus/runtime/service/clock'
import type { PublicClient } from 'viem'
import { awaitEarlier, carryOut } from '../../network/carry-out.ts'
import { getDefaultMaxFee } from '../../network/contracts.ts'
import type { DeployedNetwork } from '../../network/network.ts'
import type { Plan } from '../../network/plan.ts'
import { limitFees, readGasPrice } from '../fee-limit.ts'
import type { Admin, SecondChainCost } from '../step.ts'
import type { World } from '../world.ts'

type Client = DeployedNetwork['client']

/** @param gas for Prague's gas schedule @param servicesWei what the keeper gets */
export async function estimateCost(
  { payer }: World,
  client: Client,
  gas: bigint,
  servicesWei: bigint,
): Promise<SecondChainCost> {
  const [price, factor, heldWei] = await Promise.all([
    readGasPrice({ client }),
    readGasFactor(client),
    client.getBalance({ address: payer }),
  ])
  return { chainId: client.chain.id, feesWei: scaleGas(gas, factor) * price, servicesWei, heldWei }
}

const readFeeLimit = async ({ deps }: World, client: Client): Promise<number> =>
  deps.maxFee ?? getDefaultMaxFee(client.chain.id, await readGasPrice({ client }))

/** Deploys what the second chain lacks of a plan. */
export async function deployThere(world: World, { key, say }: Admin, second: Client, plan: Plan): Promise<void> {
  const client = second as PublicClient // it only reads, and sends what is signed
  const maxGweiPerGas = await readFeeLimit(world, second)
  // On a new chain, the factory's presigned transaction raises the tip that the node suggests.
  const maxTipPerGas = (await isDeployed({ client }, SINGLETON_FACTORY))
    ? undefined
    : await readGasPrice({ client: second })
  await ensureSingletonFactory({ client, wallet: createWallet(second, key), say, maxGweiPerGas })
  const sending = { client, chainId: second.chain.id, account: key, clock: systemClock, pollMs: client.pollingInterval }
  await carryOut({ ...sending, maxGweiPerGas, say, ...(maxTipPerGas !== undefined && { maxTipPerGas }) }, plan)
}

/** Waits for what an interrupted apply has sent there, so that no transfer goes twice. @throws NexusError `unknown` */
export async function openWiring(world: World, { key, say }: Admin, client: Client) {
  const reader = client as PublicClient // it only reads
  if (!(await awaitEarlier({ client: reader, account: key, clock: systemClock, pollMs: client.pollingInterval })))
    throw tryAgainError(
      'unknown',
      `an earlier transaction of ${key.address} on chain ${client.chain.id} is not mined yet: try again later, or replace it with a wallet`,
    )
  const maxGweiPerGas = await readFeeLimit(world, client)
  const account = limitFees({ client }, key, maxGweiPerGas)
  return { ...createWiring({ network: { client, manifest: world.manifest }, account }), say }
}

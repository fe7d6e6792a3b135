/** Transactions on a mirror's chain. The key that applies pays for them, because the admin may be a Safe that exists only at home. */
import { createWiring } from '@nexus/actions/send-calls'
import { tryAgainError } from '@nexus/kit/errors'
import { readGasFactor, scaleGas } from '@nexus/runtime/gas/schedule'
import { systemClock } from '@nexus/runtime/service/clock'
import type { PublicClient } from 'viem'
import { awaitEarlier } from '../../network/carry-out.ts'
import { getDefaultMaxFee } from '../../network/contracts.ts'
import type { DeployedNetwork } from '../../network/network.ts'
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

/** Waits for what an interrupted apply has sent there, so that no transfer goes twice. @throws NexusError `unknown` */
export async function openWiring({ deps, manifest }: World, { key, say }: Admin, client: Client) {
  const reader = client as PublicClient // it only reads
  if (!(await awaitEarlier({ client: reader, account: key, clock: systemClock, pollMs: client.pollingInterval })))
    throw tryAgainError(
      'unknown',
      `an earlier transaction of ${key.address} on chain ${client.chain.id} is not mined yet: try again later, or replace it with a wallet`,
    )
  const maxGweiPerGas = deps.maxFee ?? getDefaultMaxFee(client.chain.id, await readGasPrice({ client }))
  const account = limitFees({ client }, key, maxGweiPerGas)
  return { ...createWiring({ network: { client, manifest }, account }), say, maxGweiPerGas }
}

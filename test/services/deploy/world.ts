import { networkSuiteModule } from '@nexus/deploy/modules/network'
import { quicknet } from '@nexus/deploy/modules/quicknet'
import { type CarryOutDeps, carryOut } from '@nexus/deploy/network/carry-out'
import { type Plan, planOf } from '@nexus/deploy/network/plan'
import { FACTORY_CODE } from '@nexus/deploy/network/rehearse'
import { SINGLETON_FACTORY } from '@nexus/runtime/chain/create2'
import { openSimulated, type SimulatedChain } from '@nexus/runtime/localchain/simulated'
import { systemClock } from '@nexus/runtime/service/clock'
import { createPublicClient, custom, type PublicClient } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'

export const account = privateKeyToAccount(`0x${'11'.repeat(32)}`)
export const chainId = 31_337
export const SALT = `0x${'07'.repeat(32)}` as const

export const plan: Plan = planOf(
  networkSuiteModule({ testToken: true, timedDraws: true }),
  {
    Nexus: { admin: account.address, challengeSeconds: 3_600 },
    Network: { ...quicknet, governor: account.address },
  },
  SALT,
)

/** A chain in this process that has Safe's factory, and an account with ether. */
export async function openWorld(): Promise<SimulatedChain> {
  const chain = await openSimulated({ chainId })
  await chain.request('hardhat_setCode', SINGLETON_FACTORY, FACTORY_CODE)
  await chain.request('hardhat_setBalance', account.address, '0xde0b6b3a7640000000')
  return chain
}

export const transportTo = (request: SimulatedChain['request']) =>
  custom(
    { request: ({ method, params = [] }: { method: string; params?: unknown[] }) => request(method, ...params) },
    { retryCount: 0 },
  )

export const clientOver = (request: SimulatedChain['request']): PublicClient =>
  createPublicClient({ cacheTime: 0, pollingInterval: 1, transport: transportTo(request) }) as PublicClient

export const deploySuite = (
  client: PublicClient,
  fees: Pick<CarryOutDeps, 'maxGweiPerGas' | 'maxTipPerGas'> = { maxGweiPerGas: 500 },
  planned = plan,
): Promise<void> =>
  carryOut({ client, chainId, account, clock: systemClock, pollMs: 1, say: () => {}, ...fees }, planned)

class Killed extends Error {}
const MAX_RUNS = 200

/**
 * Runs a job until it is done, as a process that is killed around every transaction: each run sends one, and then loses either the answer or
 * the next one.
 * @returns how many transactions were sent
 */
export async function killedEachTime(
  chain: SimulatedChain,
  job: (request: SimulatedChain['request']) => Promise<unknown>,
): Promise<number> {
  let sent = 0
  for (let run = 0; run < MAX_RUNS; run++) {
    let isKilled = false
    let left = 1
    const killed = Promise.withResolvers<never>()
    // A killed process runs no further. After an error it would, and would wait for the endpoint to return.
    const die = () => {
      killed.reject(new Killed())
      return new Promise<never>(() => {})
    }
    const request: SimulatedChain['request'] = async (method, ...params) => {
      if (isKilled) return die()
      if (method !== 'eth_sendRawTransaction') return chain.request(method, ...params)
      isKilled = left-- === 0
      if (isKilled) return die()
      sent++
      const hash = await chain.request(method, ...params)
      isKilled = run % 2 === 0
      if (isKilled) return die()
      return hash
    }
    let failure: unknown
    await Promise.race([job(request), killed.promise]).catch(error => {
      failure = error
    })
    if (!failure) return sent
    if (!isKilled) throw failure
  }
  throw new Error(`the job still sends transactions after ${MAX_RUNS} runs`)
}

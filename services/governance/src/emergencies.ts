import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, ContractFunctionExecutionError, type Hex, HttpRequestError, parseAbi } from 'viem'
import { contractsOf, type GovernedNetwork, governanceOf } from './contracts.ts'
import { lostSeatsOf } from './lost-seats.ts'
import { MAX_SEATS } from './seats.ts'

export interface RestingSeat {
  seatId: number
  /** Unix seconds. */
  until: number
}

export interface EmergencyView {
  decisionId: Hex
  target: Address
  contract: string | null
  /** As the decision had it; an extension moves `pausedUntil`. */
  until: number
  nextAt: number
  pausedUntil: number
  state: 'paused' | 'lapsed'
  /** Seats that voted for a pause of the target and cannot do so again before a time; null if the module is older than that rule. */
  resting: RestingSeat[] | null
}

const pauseAbi = parseAbi(['function pausedUntil() view returns (uint40)'])

/** null of a target that does not say: one odd target must not hide the others. */
const pausedUntilOf = ({ client }: GovernedNetwork, target: Address): Promise<number | null> =>
  client.readContract({ address: target, abi: pauseAbi, functionName: 'pausedUntil' }).catch(error => {
    if (error instanceof ContractFunctionExecutionError && !error.walk(one => one instanceof HttpRequestError))
      return null
    throw error
  })

/** Every emergency there was, and what is left of it. */
export async function readEmergencies(network: GovernedNetwork): Promise<EmergencyView[]> {
  const { client, manifest } = network
  const logs = await readEvents(client, {
    ...{ address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi, eventName: 'EmergencyPaused' },
    ...{ fromBlock: BigInt(manifest.deployedAtBlock), strict: true },
  } as const)
  const hasRests = logs.length > 0 && (await lostSeatsOf(network)) !== null
  const now = Number((await client.getBlock()).timestamp)
  const names = contractsOf(manifest)
  return Promise.all(
    logs.map(async ({ args }, n) => {
      const { id, target, until, nextAt } = args
      const isLast = !logs.slice(n + 1).some(later => later.args.target === target)
      const pausedUntil = isLast ? ((await pausedUntilOf(network, target)) ?? until) : until
      return {
        ...{ decisionId: id, target, until, nextAt, pausedUntil },
        contract: names.find(({ address }) => address === target)?.name ?? null,
        state: now < pausedUntil ? ('paused' as const) : ('lapsed' as const),
        resting: hasRests ? (isLast ? await restingFor(network, target, now) : []) : null,
      }
    }),
  )
}

/** The seats that rest after a pause of the target. Empty if the module is older than that rule. */
export async function readRestingSeats(network: GovernedNetwork, target: Address): Promise<RestingSeat[]> {
  if ((await lostSeatsOf(network)) === null) return []
  return restingFor(network, target, Number((await network.client.getBlock()).timestamp))
}

async function restingFor({ client, manifest }: GovernedNetwork, target: Address, now: number) {
  const module = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  const rests = await Promise.all(
    Array.from({ length: MAX_SEATS }, async (_, seatId) => ({
      seatId,
      until: await client.readContract({ ...module, functionName: 'restOf', args: [target, seatId] }),
    })),
  )
  return rests.filter(({ until }) => now < until)
}

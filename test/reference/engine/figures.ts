/** What a run has cost. */
import { globSync, readFileSync } from 'node:fs'
import { listAlarms } from './alarms.ts'
import { STRANGER } from './chain.ts'
import { sum, YEARS } from './troubles.ts'
import type { World } from './world.ts'

interface Usage {
  command: string
  requests: number
  seconds: number
  peakBytes: number
}

async function sumGas({ network: { chain } }: World, fromBlock: bigint): Promise<number> {
  let gas = 0
  for (let blockNumber = await chain.client.getBlockNumber(); blockNumber > fromBlock; blockNumber--) {
    const { gasUsed, transactions } = await chain.client.getBlock({ blockNumber, includeTransactions: true })
    if (transactions.some(({ from }) => from !== STRANGER.from)) gas += Number(gasUsed)
  }
  return gas
}

/** A service by its folder, and a command by its first words. */
const nameProcess = ({ command }: Usage) =>
  /--config (\S+)\//.exec(command)?.[1] ??
  command
    .replace(/^file:.*/, 'commands')
    .replace(/^\/\S+ /, '')
    .split(' ', 2)
    .join(' ')

/** @param deployedAtBlock the last block of the deployment, whose gas is left out */
export async function measureRun(world: World, deployedAtBlock: bigint) {
  const usages = globSync(world.network.file('machine/usage/*.json'))
    .map(file => readFileSync(file, 'utf8'))
    .flatMap((text): Usage[] => (text ? [JSON.parse(text)] : []))
  const processes = [...Map.groupBy(usages, nameProcess)].map(([name, runs]) => ({
    name,
    requests: sum(runs.map(one => one.requests)),
    processorSeconds: Math.round(sum(runs.map(one => one.seconds))),
    peakMegabytes: Math.round(Math.max(...runs.map(one => one.peakBytes)) / 1e6),
  }))
  const gas = await sumGas(world, deployedAtBlock)
  const policies =
    world.schedule.people * (Math.min(YEARS[1], Number(world.calendar.today().slice(0, 4))) - YEARS[0] + 1)
  return {
    gas,
    perFarmerAndSeason: { gas: gas / policies, requests: sum(processes.map(one => one.requests)) / policies },
    payments: world.pawapay.payouts.size,
    commands: world.typed.length,
    payoutSeconds: world.payoutSeconds,
    struck: [...world.struck].map(one => one.kind),
    alarms: [...new Set(listAlarms(world).map(one => one.kind))],
    losses: world.losses,
    ticks: world.pace.ticks,
    processes,
  }
}

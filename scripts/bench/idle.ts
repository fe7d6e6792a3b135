/** Measures the cost of an idle relayer: `node scripts/bench/idle.ts MINUTES`. */
import path from 'node:path'
import { keepMining } from '../../test/e2e/support/reorganise.ts'
import { startOperators } from '../../test/services/evidence/relayer/support/operators.ts'
import { type Service, serviceProcess } from '../../test/support/process.ts'

const OPERATORS = 4
const BLOCK_MS = 12_000
const SAMPLE_MS = 15_000
/** Until then, memory still holds what the start needed. */
const WARM_UP_MS = 120_000

const wait = (ms: number) => new Promise(resolve => setTimeout(resolve, ms))

/** Processor time in seconds and resident memory in bytes, as the relayer itself counts them. */
async function usage({ url }: Service): Promise<{ cpu: number; memory: number }> {
  const metrics = await (await fetch(`${url}/metrics`)).text()
  const read = (name: string) => {
    const [, value] = new RegExp(`^${name} (\\S+)$`, 'm').exec(metrics) ?? []
    if (!value) throw new Error(`the relayer at ${url} has no metric ${name}`)
    return Number(value)
  }
  return { cpu: read('process_cpu_seconds_total'), memory: read('process_resident_memory_bytes') }
}

/** A committee as `nexus operator init` makes it, on a chain with a block every 12 s. The figures are those of its costliest relayer. */
export async function idleRates(minutes: number): Promise<[what: string, figure: string][]> {
  const world = await startOperators(new Date().toISOString())
  const services: Service[] = []
  const mining = keepMining(world.rpc, BLOCK_MS)
  try {
    const nodes = []
    for (let index = 0; index < OPERATORS; index++) nodes.push(await world.init(`operator-${index}`))
    await world.announce(nodes, 0)
    for (const { folder, url } of nodes) {
      const config = path.join(folder, 'relayer.json')
      const logFile = path.join(folder, 'log')
      const service = serviceProcess({
        name: folder,
        url,
        logFile,
        args: ['relayer', '--config', config],
        crashing: [],
      })
      services.push(service)
      await service.start()
    }
    await wait(WARM_UP_MS)
    const before = await Promise.all(services.map(usage))
    const began = performance.now()
    let memory = 0
    let shares: number[] = []
    while (performance.now() - began < minutes * 60_000) {
      await wait(SAMPLE_MS)
      const now = await Promise.all(services.map(usage))
      const seconds = (performance.now() - began) / 1_000
      shares = now.map(({ cpu }, index) => (cpu - (before[index]?.cpu ?? 0)) / seconds)
      memory = Math.max(memory, ...now.map(each => each.memory))
    }
    const [cpu, resident] = [(Math.max(...shares) * 100).toFixed(2), Math.round(memory / 1e6)]
    return [[`a relayer that idles for ${minutes} minutes`, `${cpu} % of a core, ${resident} MB at most`]]
  } finally {
    mining.stop()
    await Promise.all(services.map(service => service.stop()))
    await world.stop()
  }
}

if (process.argv[1] === import.meta.filename) console.log(await idleRates(Number(process.argv[2] ?? 60)))

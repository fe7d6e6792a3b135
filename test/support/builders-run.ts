import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { DAY } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { writeAccountsFile } from '@nexus/practice/local/accounts-file'
import { fundBuilders } from '@nexus/practice/local/builders'
import { stopCommandWorker } from '@nexus/practice/local/command-worker'
import { runLayout } from '@nexus/practice/local/layout'
import { configureServices, deployNetwork, formCommittee } from '@nexus/practice/local/network'
import { addOwnSources, type OwnSources } from '@nexus/practice/local/own-sources'
import { coverPools } from '@nexus/practice/local/pools'
import { choosePorts } from '@nexus/practice/local/ports'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { scenario, USD } from '@nexus/practice/local/scenario'
import { chainProcess, configureStack, type Stack } from '@nexus/practice/local/stack'
import { suite } from '@nexus/practice/local/suite'
import { chainClock } from '@nexus/runtime/localchain/clock'

/** As many operators as have to agree. */
const QUORUM = 5

/** Funds the builders, and opens a pool whose covers are on sale. */
async function welcomeBuilders(rpc: LocalRpc, manifest: Manifest): Promise<void> {
  await fundBuilders(rpc, manifest)
  const [investor] = accounts.depositors
  const { timestamp } = await rpc.client.getBlock()
  const startsAt = Number(timestamp) + DAY
  const year = new Date(startsAt * 1000).getUTCFullYear()
  const insured = scenario(loadCatalogue()).covers.hualien
  const seasons = [year + 1, year + 2].map(next => ({
    ...insured,
    name: `${insured.name} ${next}`,
    from: `${next}-02-01`,
    to: `${next}-02-07`,
  }))
  const pool = await coverPools(rpc, manifest, suite(rpc, manifest)).open(seasons, startsAt)
  await pool.deposit('junior', investor, 200_000n * USD)
  await chainClock(rpc.request).moveTo(startsAt)
}

/** Starts what `nexus up --source` leaves running in a folder, without its example: a chain, operators, an observatory and a keeper. */
export async function startBuildersRun(folder: string, sources: OwnSources): Promise<Stack> {
  const layout = runLayout(path.join(folder, '.nexus', 'last-run'))
  const ports = await choosePorts(layout)
  const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
  await chain.start()
  try {
    const rpc = localRpc(rpcUrl)
    const manifest = await deployNetwork({ rpc, layout }, {})
    const network = { rpc, layout, manifest }
    const options = { layout, catalogue: loadCatalogue(), readings: [] }
    await formCommittee(network, ports)
    await configureServices(network, options, ports)
    await welcomeBuilders(rpc, manifest)
    const stack = configureStack(options, { rpcUrl, chain, manifest, ports })
    addOwnSources(layout, sources)
    writeAccountsFile({ layout, rpcUrl, manifest, operatorUrl: stack.relayerUrls[0] })
    const services = [...stack.relayers.slice(0, QUORUM), stack.observatory, stack.keeper]
    await Promise.all(services.map(service => service.start()))
    return stack
  } catch (error) {
    await chain.stop()
    throw error
  } finally {
    await stopCommandWorker()
  }
}

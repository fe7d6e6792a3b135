import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { writeAccountsFile } from '@nexus/practice/local/accounts-file'
import { welcomeBuilders } from '@nexus/practice/local/builders'
import { stopCommandWorker } from '@nexus/practice/local/command-worker'
import { runLayout } from '@nexus/practice/local/layout'
import { configureServices, deployNetwork, formCommittee } from '@nexus/practice/local/network'
import { addOwnSources, type OwnSources } from '@nexus/practice/local/own-sources'
import { choosePorts } from '@nexus/practice/local/ports'
import { localRpc } from '@nexus/practice/local/rpc'
import { chainProcess, configureStack, type Stack } from '@nexus/practice/local/stack'

/** As many operators as have to agree. */
const QUORUM = 5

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

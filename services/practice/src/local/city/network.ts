/** The network that the city finds: contracts, four operators, a certified flood model, and the six institutions. */
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type ChainClock, chainClock } from '@nexus/runtime/localchain/clock'
import { accounts } from '../accounts.ts'
import { stopCommandWorker } from '../command-worker.ts'
import { handOverPowers } from '../institutions.ts'
import type { RunLayout } from '../layout.ts'
import { configureServices, deployNetwork, formCommittee, type NetworkDeps } from '../network.ts'
import { addOwnSources } from '../own-sources.ts'
import { choosePorts } from '../ports.ts'
import type { Progress } from '../progress.ts'
import { localRpc } from '../rpc.ts'
import { seconds } from '../scenario.ts'
import { openShell, type Shell } from '../shell.ts'
import { chainProcess, configureStack } from '../stack.ts'
import { cast, DATASET, design, riverHistory, YEARS } from './scenario.ts'

/** The fewest that a committee can have. Each is a process. */
const OPERATORS = 4

export interface CityDeps extends NetworkDeps {
  shell: Shell
  clock: ChainClock
  progress: Progress
}

/**
 * @param onStop takes what must be stopped when the story ends
 * @returns also a function that starts the services. They have no work until a season ends
 */
export async function setUpNetwork(
  layout: RunLayout,
  progress: Progress,
  onStop: (stop: () => Promise<void>) => void,
): Promise<{ deps: CityDeps; startServices(): Promise<void> }> {
  const catalogue = loadCatalogue()
  const ports = await choosePorts(layout, OPERATORS)
  const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
  onStop(() => chain.stop())
  onStop(stopCommandWorker)
  const rpc = localRpc(rpcUrl)
  const clock = chainClock(rpc.request)
  const shell = openShell({ rpc, layout }, cast)
  const manifest = await progress.step('start a chain, and deploy the contracts with `nexus deploy`', async () => {
    await chain.start()
    await clock.moveTo(seconds(`${YEARS.first}-01-01`))
    return deployNetwork({ rpc, layout }, {})
  })
  const network = { rpc, layout, manifest }
  const options = { layout, catalogue, readings: [] }

  await progress.step("four operators form a committee, and will read the city's river gauge", async () => {
    await formCommittee(network, ports)
    await configureServices(network, options, ports)
    const file = path.resolve(layout.root, shell.write(design.station, riverHistory()))
    const source = { kind: 'pinned', path: file, url: 'https://delta.example/river.csv', licence: 'CC-BY-4.0' }
    addOwnSources(layout, { [DATASET]: source })
  })
  await progress.step('the model of the flood pack is certified, and six seats get all powers', async () => {
    await certifyModel(shell)
    await handOverPowers(network)
  })

  const stack = configureStack(options, { rpcUrl, chain, manifest, ports })
  onStop(() => stack.stop())
  return {
    deps: { rpc, layout, manifest: readManifest(layout.manifest), shell, clock, progress },
    async startServices() {
      await Promise.all([...stack.relayers, stack.observatory, stack.keeper].map(service => service.start()))
    },
  }
}

async function certifyModel(shell: Shell): Promise<void> {
  await shell.send(cast.AUTHOR, 'registry propose', {
    pack: 'flood',
    model: design.index,
    sbom: shell.write('sbom.json', { bomFormat: 'CycloneDX', specVersion: '1.6', components: [] }),
    uri: 'https://packs.example/flood.zip',
  })
  await shell.send(accounts.deployer, `registry certify ${design.index}`, {
    cl: 1,
    eql: 3,
    expires: `${YEARS.flood}-12-31`,
    reason: 'Its test vectors pass',
  })
}

import { writeFile } from 'node:fs/promises'
import { createWiring } from '@nexus/actions/send-calls'
import { writeManifest } from '@nexus/chain/manifest'
import { hearingsCalls } from '@nexus/governance/choose-hearings'
import { governanceOf } from '@nexus/governance/contracts'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { hearingsOf } from '@nexus/governance/grievance/hearing'
import { inputError } from '@nexus/kit/errors'
import { ensureDeployed, ownArtifact, placed } from '@nexus/runtime/chain/create2'
import type { PublicClient } from 'viem'
import { withChainErrors } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { transact, type WriteOptions } from '../shared/transact.ts'
import type { Deps, Plan } from '../shared/write.ts'

/** Deploys the contract for hearings on a network of an earlier version. Nothing changes until the institutions decide. */
export const deployHearings = (file: string, options: WriteOptions & { manifest: string }): Promise<void> =>
  transact(options, deps => planHearings(deps, file, options.manifest), {
    sender: 'anyone',
    requires: governanceOf,
  })

async function planHearings({ network, account, sending }: Deps, file: string, manifestFile: string): Promise<Plan> {
  const { manifest } = network
  const client = network.client as PublicClient
  if (await withChainErrors(() => hearingsOf(network)))
    throw inputError('has-hearings', 'this network has hearings already: there is nothing to choose')
  const artifact = ownArtifact('EvidenceHearings')
  const args = [manifest.accessManager, grievanceAt(manifest).rail]
  const { address } = placed(artifact, args)
  const calls = await withChainErrors(() => hearingsCalls(client, manifest, address))
  return {
    calls: [],
    effects: { address, file },
    text: rows('Deploy the contract for hearings', [
      ['address', address],
      ['its power', 'none, until the seats decide'],
      ['decision', `${calls.length} calls, saved in ${file}`],
    ]),
    async execute() {
      const wiring = createWiring({ network, account, sending })
      await ensureDeployed(wiring, 'EvidenceHearings', artifact, args)
      const written = calls.map(({ to, data }) => ({ to, data }))
      await writeFile(file, `${JSON.stringify(written, null, 2)}\n`)
      writeManifest(manifestFile, { ...manifest, contracts: { ...manifest.contracts, EvidenceHearings: address } })
      return {
        json: {},
        text: `${manifestFile} names the contract ${address}. A seat can open the decision now: nexus nvm open --calls ${file}`,
      }
    },
  }
}

import { writeFile } from 'node:fs/promises'
import { writeManifest } from '@nexus/chain/manifest'
import { hearingsCalls } from '@nexus/governance/choose-hearings'
import { governanceOf } from '@nexus/governance/contracts'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { hearingsOf } from '@nexus/governance/grievance/hearing'
import { inputError } from '@nexus/kit/errors'
import { ensureDeployed, ownArtifact, placed } from '@nexus/runtime/create2'
import type { PublicClient } from 'viem'
import type { WriteOptions } from '../shared/act.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { signerOf } from '../shared/signer.ts'
import { commandWallet } from '../shared/wallet.ts'
import { consent } from '../shared/write.ts'

/** Deploys the contract for hearings on a network of an earlier version. Nothing changes until the institutions decide. */
export async function deployHearings(file: string, options: WriteOptions & { manifest: string }): Promise<void> {
  const network = await openNetwork(options)
  const { manifest } = network
  const client = network.client as PublicClient
  governanceOf(manifest) // refuses before anything is deployed
  if (await reading(() => hearingsOf(network)))
    throw inputError('has-hearings', 'this network has hearings already: there is nothing to choose')
  const artifact = ownArtifact('EvidenceHearings')
  const args = [manifest.accessManager, grievanceAt(manifest).rail]
  const { address } = placed(artifact, args)
  const calls = await reading(() => hearingsCalls(client, manifest, address))
  const go = await consent(
    options,
    rows('Deploy the contract for hearings', [
      ['address', address],
      ['its power', 'none, until the institutions decide'],
      ['decision', `${calls.length} calls, saved in ${file}`],
    ]),
  )
  if (go) {
    const wiring = { client, wallet: commandWallet(network.client, await signerOf(options)) }
    await reading(() => ensureDeployed(wiring, 'EvidenceHearings', artifact, args))
    const written = calls.map(({ to, data }) => ({ to, data }))
    await writeFile(file, `${JSON.stringify(written, null, 2)}\n`)
    writeManifest(options.manifest, { ...manifest, contracts: { ...manifest.contracts, EvidenceHearings: address } })
  }
  emit(options.json === true, { effects: { address, file }, sent: go }, () =>
    go
      ? `${options.manifest} names the contract ${address}. A seat can open the decision now: nexus nvm open --calls ${file}`
      : 'nothing was sent',
  )
}

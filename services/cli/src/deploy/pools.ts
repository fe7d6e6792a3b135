import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { createWiring } from '@nexus/actions/send-calls'
import { type Manifest, readManifest, writeManifest } from '@nexus/chain/manifest'
import { planAddedPools } from '@nexus/governance/add-pools'
import { governanceOf } from '@nexus/governance/contracts'
import { inputError } from '@nexus/kit/errors'
import { ensureDeployed, ensureSingletonFactory, ownArtifact } from '@nexus/runtime/chain/create2'
import type { PublicClient } from 'viem'
import { withChainErrors } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { transact, type WriteOptions } from '../shared/transact.ts'
import type { Deps, Plan } from '../shared/write.ts'

interface Files {
  /** For the calls of the decision. */
  file: string
  newManifest: string
}

/** Deploys today's pools and bonds beside those of the first version. The network's manifest stays as it is. */
export const deployPools = (files: Files, options: WriteOptions & { manifest: string }): Promise<void> =>
  transact(options, deps => planPools(deps, files, options.manifest), {
    sender: 'anyone',
    requires: governanceOf,
  })

async function planPools({ network, account, sending }: Deps, files: Files, manifestFile: string): Promise<Plan> {
  const { file, newManifest } = files
  if (new Set([file, newManifest, manifestFile].map(one => path.resolve(one))).size < 3)
    throw inputError('usage', `name two new files: ${manifestFile} is still needed for the earlier pools`)
  const client = network.client as PublicClient
  const { contracts, calls, manifest } = await withChainErrors(() => planAddedPools(client, network.manifest))
  const isWritten = hasManifest(newManifest, manifest)
  return {
    calls: [],
    effects: { contracts: Object.fromEntries(contracts.map(({ name, address }) => [name, address])), ...files },
    text: rows("Deploy today's pools and bonds beside the earlier ones", [
      ...contracts.map(({ name, address }): Row => [name, address]),
      ['their power', 'none, until the seats decide'],
      ['decision', `${calls.length} calls, saved in ${file}`],
      ['their manifest', newManifest],
    ]),
    async execute() {
      const wiring = createWiring({ network, account, sending })
      await ensureSingletonFactory(wiring)
      for (const { name, args } of contracts) await ensureDeployed(wiring, name, ownArtifact(name), args)
      const written = calls.map(({ to, data }) => ({ to, data }))
      await writeFile(file, `${JSON.stringify(written, null, 2)}\n`)
      if (!isWritten) writeManifest(newManifest, manifest)
      const { CoverPools, EarlierCoverPools } = manifest.contracts ?? {}
      const steps = [
        `${newManifest} names the new contracts. Keep ${manifestFile} for the earlier pools. Next (docs/released/pools.md):`,
        `1. Under "chain", each relayer and observatory sets "coverPools": "${CoverPools}", "earlierCoverPools": "${EarlierCoverPools}"`,
        `2. A seat opens the decision: nexus nvm open --calls ${file} --manifest ${newManifest}`,
        `3. The next committee posts its bonds and is announced, with --manifest ${newManifest}`,
        `4. Start keepers for the new pools beside the earlier ones. Publish ${newManifest} once that committee is in force`,
      ]
      return { json: {}, text: steps.join('\n') }
    },
  }
}

/** Whether an earlier run has written the file. @throws NexusError `manifest-exists` if it is of other contracts */
function hasManifest(file: string, { operatorBonds, disputeBond }: Manifest): boolean {
  if (!existsSync(file)) return false
  const known = readManifest(file)
  if (known.operatorBonds === operatorBonds && known.disputeBond === disputeBond) return true
  throw inputError('manifest-exists', `${file} is the manifest of other contracts: name another file`, { file })
}

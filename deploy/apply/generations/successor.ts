/** The generation that the network file asks for, and that its manifest lacks. */

import { generationOf, listGenerations, withEarlier } from '@nexus/chain/generations'
import { readManifest } from '@nexus/chain/manifest'
import { holdersOf } from '@nexus/governance/powers/powers'
import { roleId } from '@nexus/governance/powers/roles'
import { inputError } from '@nexus/kit/errors'
import type { PublicClient } from 'viem'
import { isActivated, planSuccessor, type Successor } from '../../upgrade/successor.ts'
import type { Deployment, Given } from '../deployment.ts'
import { names } from '../folder.ts'
import type { PendingGrowth } from '../growth.ts'
import { badNetwork } from '../network-file.ts'
import { countGenerations } from './file.ts'
import { manifestNameOf } from './folder.ts'

type Growing = Deployment & { growth?: PendingGrowth }

/** @returns the successor while it has no power, and the deployment with it from then on */
export async function withSuccessor(deployment: Growing, given: Given): Promise<Growing & { successor?: Successor }> {
  const { client, manifest, contracts } = deployment
  const [present, wanted] = [generationOf(manifest), countGenerations(given.file)]
  const refuse = (problem: string) => badNetwork(given.fileName, `generations: ${problem}`)
  if (wanted < present) throw refuse(`the network has generation ${present}, which cannot be undone: list it`)
  if (given.file.generations?.[wanted]?.retired) throw refuse('the newest cannot be retired')
  if (wanted === present) return deployment
  if (contracts) throw refuse('a new network begins with today’s contracts: remove this field')
  if (deployment.growth) throw refuse('the network is gaining a system: apply that first, and upgrade afterwards')
  if (wanted > present + 1) throw refuse(`the next is ${present + 1}, not ${wanted}`)

  const successor =
    readRecorded(deployment, given) ??
    (await planSuccessor(
      deployment,
      { ...given.file.rules, version: 2, preset: 'public', postedResults: {} },
      deployment.asset,
    ))
  if (await isActivated({ client, manifest: successor.manifest }))
    return { ...deployment, manifest: successor.manifest }
  const holders = await holdersOf(client as PublicClient, manifest.accessManager, BigInt(manifest.deployedAtBlock)) // it only reads
  // Two sets of contracts with one role's ID would have power over each other.
  if (holders.get(roleId('COMMITTEE', wanted))?.some(one => one !== successor.manifest.operatorBonds))
    throw inputError(
      'manifest-missing',
      `other contracts hold the roles of generation ${wanted}: restore ${manifestNameOf(wanted)} from version control, or copy ${names.manifest} from the site's ${names.published}/`,
    )
  return { ...deployment, successor }
}

/** Later software has other addresses, and the seats may be voting on these. The file is written once all are deployed. */
function readRecorded({ manifest }: Deployment, { folder }: Given): Successor | undefined {
  const name = manifestNameOf(generationOf(manifest) + 1)
  if (!folder.has(name)) return undefined
  const { accessManager, governance, systems, funding, rails } = manifest
  const recorded = readManifest(folder.at(name))
  if (recorded.earlier?.at(-1)?.registry !== manifest.registry || recorded.genesis !== manifest.genesis)
    throw inputError('manifest-exists', `${name} is of another network: move it away`, { file: name })
  return {
    plan: { contracts: [], accessManager, calls: [] },
    manifest: withEarlier(
      { ...recorded, governance, systems, funding: recorded.funding ?? funding, rails: rails ?? recorded.rails },
      listGenerations(manifest),
    ),
  }
}

/** Gives the steps of one generation its own file, folder and vault. */
import path from 'node:path'
import { generationFolder, generationOf } from '@nexus/chain/generations'
import { findOpening } from '@nexus/cover/onchain/pools/read'
import type { DeployedNetwork } from '../../network/network.ts'
import type { Given } from '../deployment.ts'
import { names } from '../folder.ts'
import type { NetworkFile } from '../schema.ts'
import { deriveFile } from './file.ts'
import { openGenerationFolder } from './folder.ts'

type Vault = { folder: string; keyFile: string }

/** A book belongs to one bridge, and a bridge to one escrow. The folder can serve as a NEXUS_HOME. */
export function placeVault(vault: Vault, generation: number): Vault {
  if (generation === 1) return vault
  const move = (name: string) => path.join(path.dirname(name), generationFolder(generation), path.basename(name))
  return { folder: move(vault.folder), keyFile: move(vault.keyFile) }
}

/** @param all each generation, oldest first @param hasCommittee its keys were made then, and must not be made again */
export async function viewGeneration(
  given: Given,
  own: DeployedNetwork,
  all: readonly DeployedNetwork[],
  hasCommittee: boolean,
): Promise<Given> {
  const { fileName } = given
  const generation = generationOf(own.manifest)
  const folder = openGenerationFolder(given.folder, generation)
  const { fixed, admins } = given.folder.lock
  if (!hasCommittee || folder.has(names.lock)) Object.assign(folder.lock, { fixed, admins })
  return { fileName, folder, file: await withOwnOffers(deriveFile(given.file, fileName, generation), own, all) }
}

/** The newest generation that has a pool sells it. One that none has goes to the newest, whose step refuses it. */
async function withOwnOffers(
  file: NetworkFile,
  own: DeployedNetwork,
  all: readonly DeployedNetwork[],
): Promise<NetworkFile> {
  const { payments } = file
  if (!payments?.premiums) return file
  const { premiums } = payments
  const offers = []
  for (const offer of premiums.offers) {
    const openings = await Promise.all(all.map(one => findOpening(one, offer.pool)))
    if ((all.findLast((_, n) => openings[n]) ?? all.at(-1)) === own) offers.push(offer)
  }
  return { ...file, payments: { ...payments, premiums: { ...premiums, offers } } }
}

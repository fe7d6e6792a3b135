import { findLogs, findNamedGeneration, type GenerationsReader } from '@nexus/lib/find-generations'
import type { Hash } from 'viem'
import type { Suite } from '../chain/open.ts'

/** All generations, whichever the page shows. */
export const wholeNetwork = ({ client, config }: Suite): GenerationsReader => ({
  client,
  manifest: { ...(config.newest ?? config.manifest), publicStores: [...config.relayers] },
})

/** The suite with the contracts that know this ID, address or code. */
export async function inGenerationOf(suite: Suite, name: string): Promise<Suite> {
  const manifest = await findNamedGeneration(wholeNetwork(suite), [name])
  return manifest ? { ...suite, manifest } : suite
}

export const isTransaction = async (suite: Suite, hash: Hash): Promise<boolean> =>
  (await findLogs(wholeNetwork(suite), hash)) !== undefined

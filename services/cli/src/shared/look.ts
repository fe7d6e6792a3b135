import { jsonOption, optional } from './fields.ts'
import { lastStores, runAt, withLastChain } from './last-run.ts'
import {
  type CommandNetwork,
  type ListContracts,
  type NetworkOptions,
  openNetwork,
  withChainErrors,
} from './network.ts'
import { networkOptions } from './network-options.ts'
import { asVerdict } from './refusal.ts'
import { storedLists } from './stored-lists.ts'

export interface LookOptions extends NetworkOptions {
  dir?: string
  json?: true
}

export const lookOptions = {
  ...networkOptions,
  dir: optional('folder', 'Use the `nexus up` run in this folder (default: the last run in .nexus/last-run)'),
  ...jsonOption,
}

/** On the chain that is named, else on the last run's. A manifest names a chain that has to be reached. */
export async function look<T>(
  { rpc, manifest, dir }: LookOptions,
  use: (network: CommandNetwork) => Promise<T>,
  listContracts?: ListContracts,
): Promise<T> {
  const kept = runAt(dir)
  const addresses = manifest ? { manifest } : dir ? { manifest: kept.manifest } : {}
  const on = (url: { rpc?: string }, more: Pick<CommandNetwork, 'listSource'> = {}): Promise<T> =>
    asVerdict(async () => {
      const network = await openNetwork({ ...addresses, ...url }, listContracts)
      return withChainErrors(() => use({ ...network, ...more }))
    })
  if (rpc) return on({ rpc })
  // A run that has ended serves nothing, so its lists are read from its folder.
  const listSource = storedLists(() => lastStores(kept))
  return manifest && !dir ? on({}) : withLastChain(url => on({ rpc: url }, { listSource }), kept)
}

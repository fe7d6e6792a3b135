import { writeFileSync } from 'node:fs'
import type { Manifest } from '@nexus/chain/manifest'
import type { RunLayout } from './layout.ts'
import { people } from './people.ts'

export interface AccountsFileOptions {
  layout: Pick<RunLayout, 'accounts' | 'manifest'>
  rpcUrl: string
  manifest: Pick<Manifest, 'assets'>
  /** The relayer of an operator, which takes evidence packs. */
  operatorUrl?: string | undefined
}

/** Writes down where the chain is and who is who on it, for a shell. */
export function writeAccountsFile({ layout, rpcUrl, manifest, operatorUrl }: AccountsFileOptions): void {
  const lines = [
    '# Who is who on this local chain. Everybody knows these keys: use them nowhere else.',
    `export NEXUS_RPC=${rpcUrl}`,
    `export NEXUS_MANIFEST='${layout.manifest.replaceAll("'", "'\\''")}'`,
    ...(operatorUrl ? [`export NEXUS_OPERATOR=${operatorUrl}`] : []),
    ...Object.entries(manifest.assets).map(([symbol, address]) => `export ${symbol.toUpperCase()}=${address}`),
    ...people.map(
      ({ name, account: { address, privateKey } }) => `export ${name}=${address} ${name}_KEY=${privateKey}`,
    ),
    '# `as CITY`: the commands that follow are signed by the city',
    'as() { export NEXUS_KEY_ENV="$1_KEY"; }',
  ]
  writeFileSync(layout.accounts, `${lines.join('\n')}\n`)
}

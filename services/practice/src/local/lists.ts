import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { NetworkDeps } from './network.ts'
import { openShell } from './shell.ts'

export interface NewList {
  name: string
  /** File with accounts and weights, as commands name it. */
  table: string
  /** Unix seconds. */
  claimsEndAt: number
}

export interface MadeList {
  /** Holds the covers of the list, and receives its money. */
  holder: Hex
  distribution: Hex
}

/** Somebody makes a list of people who share payouts, and gives the keeper a copy. */
export async function makeList(deps: NetworkDeps, { name, table, claimsEndAt }: NewList): Promise<MadeList> {
  const { layout } = deps
  const shell = openShell(deps)
  const file = layout.files(`${name}.json`)
  const { holder, distribution } = await shell.run<MadeList>('distribution create', {
    input: table,
    'claims-end': formatUtcSeconds(claimsEndAt),
    out: shell.relative(file),
  })
  await shell.run('keeper', { config: shell.relative(layout.keeper.config), 'add-list': shell.relative(file) })
  return { holder, distribution }
}

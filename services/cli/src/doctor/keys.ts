import { type Holding, listOver, readKeyHolders, unlistedKeys } from '@nexus/deploy/network/key-holders'
import { type KeyId, keys } from '@nexus/governance/powers/keys'
import { ExitCode } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { type NetworkOptions, openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'

/** Prints who has each key of the table of powers; exit status 75 if one could not be read. */
export async function showKeys(options: NetworkOptions & { json?: true }): Promise<void> {
  const network = await openNetwork(options)
  const { holdings, unread } = await readKeyHolders(network)
  const safe = network.manifest.governance?.safe
  const ids = Object.keys(keys) as KeyId[] // its own keys
  const listed = ids.filter(id => !unlistedKeys.some(one => one === id))
  const holdersOf = (id: KeyId): [string, Holding[]][] => [
    ...Map.groupBy(
      holdings.filter(({ key }) => key === id),
      ({ account }) => account,
    ),
  ]
  const document = {
    ok: unread.size === 0,
    keys: listed.map(id => ({
      key: id,
      name: keys[id].name,
      worst: keys[id].worst,
      holders: unread.has(id)
        ? null
        : holdersOf(id).map(([account, all]) => ({ account, over: all.map(one => one.over) })),
      ...(unread.has(id) && { error: unread.get(id)?.message }),
    })),
    notListed: unlistedKeys,
  }
  function section(id: KeyId): string[] {
    const error = unread.get(id)
    const lines = error
      ? [`? not read: ${error.message}`]
      : holdersOf(id).map(([account, all]) => `${account}${account === safe ? ' (the Safe)' : ''}: ${listOver(all)}`)
    return lines.length > 0
      ? [keys[id].name, ...[`At worst: ${keys[id].worst}`, ...lines].map(line => `  ${line}`)]
      : []
  }
  const namesOf = (some: readonly KeyId[]) => some.map(id => keys[id].name).join('; ')
  emit(options.json === true, document, () =>
    [
      ...listed.flatMap(section),
      `None found: ${namesOf(listed.filter(id => section(id).length === 0))}`,
      `Not listed here (see docs/reference/powers.md): ${namesOf(unlistedKeys)}`,
    ]
      .map(printable)
      .join('\n'),
  )
  if (unread.size > 0) process.exitCode = ExitCode.tryAgain
}

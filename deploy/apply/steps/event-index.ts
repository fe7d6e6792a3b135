/** A network without operators has no relayer that publishes an event index, so its site gets one from apply. */
import { mkdirSync } from 'node:fs'
import { tryAgainError } from '@nexus/kit/errors'
import { readFinalized } from '@nexus/runtime/chain/finalized'
import { EVENT_INDEX_PATH, parseEventIndex } from '@nexus/runtime/event-index/format'
import { openOwnScan } from '@nexus/runtime/event-index/own-scan'
import { scopeOf } from '@nexus/runtime/event-index/scope'
import { silentLog } from '@nexus/runtime/service/log'
import { names } from '../folder.ts'
import type { Admin, Step } from '../step.ts'
import type { World } from '../world.ts'

const FILE = `${names.site}/${EVENT_INDEX_PATH}`
/** Most endpoints give the events of so many blocks in one request. A smaller gap is not worth a change. */
const MAX_UNINDEXED_BLOCKS = 10_000

/** An index that is missing, damaged or lacks a contract covers nothing. */
function findLastIndexed({ folder, manifest }: World): number {
  const { contracts, fromBlock } = scopeOf(manifest)
  try {
    const index = parseEventIndex(folder.read(FILE) ?? '')
    const isOurs = index.chainId === manifest.chainId && contracts.every(one => one in index.contracts)
    return isOurs ? index.anchor.number : fromBlock
  } catch {
    return fromBlock
  }
}

export const planEventIndex: Step = async world => {
  const { file, folder, manifest, deps, hasNode, contracts } = world
  if (!hasNode || contracts || file.operators.length > 0) return []
  const head = await deps.client.getBlockNumber()
  const dueAt = findLastIndexed(world) + MAX_UNINDEXED_BLOCKS
  if (head < dueAt) return []
  const final = await readFinalized(deps.client, head)
  if ('block' in final && final.block.number < dueAt) return []

  async function run({ say }: Admin): Promise<void> {
    const info = (fields: object, message: string) => {
      if ('percent' in fields) say(`${message}: ${fields.percent} %`)
    }
    // The scan stays where a node would keep it, so the next apply reads only newer blocks.
    mkdirSync(folder.at(names.node), { recursive: true, mode: 0o700 })
    const chain = { rpcUrls: deps.rpcUrls, chainId: manifest.chainId }
    const text = await openOwnScan({ chain, folder: folder.at(names.node), log: { ...silentLog, info } }).update(
      manifest,
    )
    if (text === undefined)
      throw tryAgainError(
        'run-in-progress',
        `another process is scanning the chain into ${names.node}/: apply again later`,
      )
    await folder.write(FILE, text)
  }
  return [{ kind: 'change', text: `write a fresh event index into ${FILE}`, run }]
}

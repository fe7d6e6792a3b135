import type { Manifest } from '@nexus/chain/manifest'
import type { Answer } from '@nexus/practice/sandbox/faulty-endpoint'
import type { ReadCached } from '@nexus/runtime/events/cache'
import type { RpcEvent } from '@nexus/runtime/events/late-events'
import { askForLogs } from '@nexus/runtime/events/logs'
import { toHex } from 'viem'
import { extendIndex } from '../../../services/runtime/src/event-index/build.ts'

/** Half an hour of a fast rollup. */
const LAG_BLOCKS = 9_000

/** Builds the index of a chain up to a little before its head, as an operator does who leaves some events out. */
export async function buildIndex(answer: Answer, manifest: Manifest, isLeftOut = (_: RpcEvent) => false) {
  const send = (method: string, params: unknown) => answer(method, [params].flat())
  const scan: ReadCached = async (filter, blocks) =>
    (await askForLogs<RpcEvent>(send, filter, blocks)).filter(event => !isLeftOut(event))
  const head = Number(await answer('eth_blockNumber', []))
  const { number, hash } = Object(
    await answer('eth_getBlockByNumber', [toHex(head > LAG_BLOCKS ? head - LAG_BLOCKS : head), false]),
  )
  return extendIndex(scan, manifest, undefined, { number: Number(number), hash })
}

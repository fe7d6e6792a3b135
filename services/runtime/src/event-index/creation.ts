import type { EventSource } from '../events/cache-types.ts'
import { isRefusal, isTooFast, statusOf } from '../rpc/failures.ts'
import type { EventIndex } from './format.ts'

const FIRST_STEP_BLOCKS = 10_000
/** An account that delegates to code (EIP-7702) has a past without code. */
const isContract = (code: unknown) => typeof code === 'string' && /^0x(?!ef0100)./.test(code)

/**
 * Finds a late block of an index at which none of some contracts existed. They have no events up to it.
 * @returns undefined if there is none, if an address is no contract, or if the endpoint no longer has that state
 */
export async function findBlockBefore(
  { send }: Pick<EventSource, 'send'>,
  { anchor, fromBlock, registry }: EventIndex,
  addresses: readonly string[],
): Promise<number | undefined> {
  const codeAt = (address: string, block?: number) =>
    send('eth_getCode', [address, block === undefined ? 'latest' : `0x${block.toString(16)}`]).catch(error => {
      // A provider may refuse old state with a bare HTTP status.
      if (!isRefusal(error) && (statusOf(error) === undefined || isTooFast(error))) throw error
    })
  let [block, step] = [anchor.number, FIRST_STEP_BLOCKS]
  for (const address of addresses) {
    if (!isContract(await codeAt(address))) return undefined
    for (let code = await codeAt(address, block); code !== '0x'; code = await codeAt(address, block)) {
      block -= step
      step *= 2
      if (!isContract(code) || block < fromBlock) return undefined
    }
  }
  // An endpoint that has lost the state may answer as if no contract had existed.
  return isContract(await codeAt(registry, block)) ? block : undefined
}

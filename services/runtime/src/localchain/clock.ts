type Request = (method: string, ...params: unknown[]) => Promise<unknown>

/** Moves a local chain's clock forward by mining one block at the given time; never back. */
export function chainClock(request: Request) {
  const readSeconds = async (block: string) =>
    Number(((await request('eth_getBlockByNumber', block, false)) as { timestamp: string }).timestamp)
  const nowSeconds = () => readSeconds('latest')
  return {
    nowSeconds,
    async moveTo(seconds: number): Promise<void> {
      if ((await nowSeconds()) >= seconds) return
      await request('evm_setNextBlockTimestamp', seconds)
      await request('evm_mine')
    },
    async moveBy(seconds: number): Promise<void> {
      const target = (await nowSeconds()) + seconds
      await request('evm_increaseTime', seconds)
      // Anvil ignores the increase while its blocks have a fixed interval.
      if ((await readSeconds('pending')) < target) await request('evm_setNextBlockTimestamp', target)
      await request('evm_mine')
    },
  }
}
export type ChainClock = ReturnType<typeof chainClock>

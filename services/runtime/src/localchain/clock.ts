type Request = (method: string, ...params: unknown[]) => Promise<unknown>

/** Moves a local chain's clock forward by mining one block at the given time; never back. */
export function chainClock(request: Request) {
  const nowSeconds = async () =>
    Number(((await request('eth_getBlockByNumber', 'latest', false)) as { timestamp: string }).timestamp)
  async function moveTo(seconds: number): Promise<void> {
    if ((await nowSeconds()) >= seconds) return
    await request('evm_setNextBlockTimestamp', seconds)
    await request('evm_mine')
  }
  return {
    nowSeconds,
    moveTo,
    async moveBy(seconds: number): Promise<void> {
      const before = await nowSeconds()
      await request('evm_increaseTime', seconds)
      await request('evm_mine')
      await moveTo(before + seconds) // Anvil ignores the increase while its blocks have a fixed interval
    },
  }
}
export type ChainClock = ReturnType<typeof chainClock>

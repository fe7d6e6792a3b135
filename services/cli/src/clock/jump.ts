import { countBlocksForDraws } from '@nexus/governance/grievance/blocks-for-draws'
import { readSeats } from '@nexus/governance/seats'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'

const endedTermsWarning = (seatIds: readonly number[]): string =>
  [
    `warning: this passed the end of the term of seat ${seatIds.join(', ')}. Such a seat cannot propose or vote. Covers and payouts go on.`,
    'To govern again, renew the terms with `nexus nvm break-glass` (docs/explanation/governance.md#break-glass-transactions), or start a new network.',
  ].join('\n')

/** @param network undefined before anything is deployed */
export function openClock(client: CommandNetwork['client'], network: CommandNetwork | undefined) {
  // methods of a local chain, which viem has no types for
  const request = (method: string, ...params: unknown[]) =>
    withChainErrors(() => client.request({ method, params } as never))
  const clock = chainClock(request)
  const mine = () => request('evm_mine')
  return {
    nowSeconds: clock.nowSeconds,
    mine,
    /** @returns the time that it has reached */
    async jumpTo(wanted: number): Promise<number> {
      const seats = network?.manifest.governance ? await withChainErrors(() => readSeats(network)) : []
      const blocks = !network
        ? 0n
        : await withChainErrors(() => countBlocksForDraws(network, wanted, line => process.stderr.write(`${line}\n`)))
      for (let mined = 0n; mined < blocks; mined++) await mine()
      // each of those blocks took a second
      const reached = blocks > 0n ? Math.max(wanted, (await clock.nowSeconds()) + 1) : wanted
      await clock.moveTo(reached)
      const ended = seats.filter(({ lapsed, termEndsAt }) => !lapsed && termEndsAt <= reached)
      if (ended.length > 0) process.stderr.write(`${endedTermsWarning(ended.map(({ seatId }) => seatId))}\n`)
      return reached
    },
  }
}

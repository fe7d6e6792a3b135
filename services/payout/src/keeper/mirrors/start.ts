/** Starts the keeper's work on each chain that has a mirror. */
import { type NamedSettings, type SecondChainDeps, startSecondChain } from './second-chain.ts'

export function startMirrors(deps: SecondChainDeps) {
  const byChain = Map.groupBy<number, NamedSettings>(
    Object.entries(deps.config.mirrors ?? {}),
    ([, { chain }]) => chain.chainId,
  )
  const chains = [...byChain.values()].flatMap(([first, ...others]) =>
    first ? startSecondChain(deps, [first, ...others]) : [],
  )
  return {
    wake(): void {
      for (const chain of chains) chain.wake()
    },
    status: () => (chains.length > 0 ? { mirrors: Object.fromEntries(chains.flatMap(chain => chain.status())) } : {}),
    listPending: async (): Promise<string[]> => (await Promise.all(chains.map(chain => chain.listPending()))).flat(),
  }
}

/** What commands do differently in the shell of `nexus up --world`, where a season passes in minutes. */
const isPractice = (): boolean => process.env['NEXUS_PRACTICE'] === 'on'

/** The chain's clock, which the world's weather follows. Undefined outside the world, and for the real publisher. */
export async function readPracticeClock({ mirror }: { mirror?: string | undefined }) {
  const rpc = process.env['NEXUS_RPC']
  if (!isPractice() || !rpc || mirror === undefined) return undefined
  const { openChain, withChainErrors } = await import('./network.ts')
  const client = await openChain({ rpc })
  const { timestamp } = await withChainErrors(() => client.getBlock())
  return { nowSeconds: () => Number(timestamp) }
}

/** The world's time for a gateway, which has no chain of its own. Undefined outside the world. */
export async function followPracticeClock() {
  const rpc = process.env['NEXUS_RPC']
  if (!isPractice() || !rpc) return undefined
  return (await import('@nexus/practice/world/clock')).followWorldClock(rpc)
}

const chain = { confirmations: 1, pollMs: 1_000, idleMs: 4_000 }
const network = { checkMs: 10_000 }
const SHORT_WAITS = {
  relayer: {
    chain,
    network,
    attestation: { takeOverMs: 5_000, roundMs: 1_000 },
    disputes: { confirmMs: 5_000, checkMs: 10_000 },
    packs: { pullMs: 10_000, freshMs: 1_000, sourceRetryMs: 2_000 },
  },
  observatory: { chain, sourceRetryMs: 4_000, delivery: { retryMs: 1_000 } },
  keeper: { chain, network, retryMs: 2_000, drandUrls: [] },
  payments: { chain, retryMs: 2_000, premiums: { confirmMs: 500 } },
  'payment-member': { chain },
  'gas-payer': { chain },
}

/** Fields for a new network file. */
export function draftPracticeFields() {
  const desk = { syncSeconds: 10, practiceWallet: process.env['NEXUS_PRACTICE_WALLET'] }
  return isPractice() ? { settings: { ...SHORT_WAITS, desk } } : {}
}

/** Its rules on the world's chain. That clock runs ahead of drand, so blocks draw the arbiters; `nexus clock` mines them. */
export const draftPracticeRules = () => (isPractice() ? { draws: 'blocks', blockTime: '1 hour' } : {})

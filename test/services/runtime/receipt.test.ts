import { awaitReceipt } from '@nexus/runtime/transactions/receipt'
import { expect } from 'chai'
import { createPublicClient, custom } from 'viem'

const HASH = `0x${'ab'.repeat(32)}` as const
const MINUTE = 60_000

/** A chain that makes blocks until a moment, and mines the transaction at another. */
function slowChain({ minedAfter, blocksUntil }: { minedAfter: number; blocksUntil: number }) {
  let ms = 0
  const said: string[] = []
  const request = async ({ method }: { method: string }) => {
    if (method === 'eth_blockNumber') return `0x${Math.floor(Math.min(ms, blocksUntil) / 30_000).toString(16)}`
    return ms >= minedAfter ? { transactionHash: HASH, blockNumber: '0x1', status: '0x1', logs: [] } : null
  }
  const waiting = awaitReceipt(
    {
      client: createPublicClient({ transport: custom({ request }), pollingInterval: 1_000 }),
      say: line => said.push(line),
      clock: {
        nowMs: () => ms,
        sleep: async wait => {
          ms += wait
        },
      },
    },
    'deploy PolicyBook',
    HASH,
  )
  return { waiting, said, now: () => ms }
}

describe('waiting for a transaction', () => {
  it('goes on for hours on a slow chain, and says each minute for what', async () => {
    const { waiting, said } = slowChain({ minedAfter: 180 * MINUTE, blocksUntil: Number.POSITIVE_INFINITY })
    expect(await waiting).to.include({ status: 'success' })
    expect(said).to.have.length(179)
    expect(said.slice(-1)).to.deep.equal([
      `deploy PolicyBook: waiting for transaction ${HASH}, sent 2 hours 59 minutes ago`,
    ])
  })

  it('ends when the chain has had no block for ten minutes', async () => {
    const { waiting, now } = slowChain({ minedAfter: Number.POSITIVE_INFINITY, blocksUntil: 20 * MINUTE })
    const error = await waiting.catch(thrown => thrown)
    expect(error).to.include({ code: 'chain-unavailable', exitCode: 75 })
    expect(error.message).to.match(/^deploy PolicyBook: .* no new block for 10 minutes/)
    expect(now()).to.equal(30 * MINUTE + 1_000)
  })
})

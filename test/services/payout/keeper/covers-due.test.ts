import type { Hex } from '@nexus/kit/canonical'
import type { OpenCover } from '@nexus/payout/keeper/covers/book'
import { nextChange, type Part, type RegistryTime } from '@nexus/payout/keeper/covers/when'
import { type CoverWorkDeps, createCoverWork } from '@nexus/payout/legacy/keeper/covers-work'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import type { Call } from '@nexus/runtime/sender/calls'
import { expect } from 'chai'

const DAY = 86_400
const NOW = 1_000 * DAY
const address = (n: number): Hex => `0x${n.toString(16).padStart(40, '0')}`
const [BOOK, STORE, REGISTRY, POOL] = [address(1), address(2), address(3), address(4)]
const pack = (listedAt: number, ...finalAt: number[]) => ({ aepId: `0x${'aa'.repeat(32)}` as const, listedAt, finalAt })
const timeAt = (nowSeconds: number, rest: Partial<RegistryTime> = {}): RegistryTime => ({
  ...{ nowSeconds, pausedSeconds: 0, pausedUntil: 0, challengeSeconds: 2 * DAY },
  ...rest,
})

describe('when the answer of a cover can change', () => {
  const parts: Part[] = [{ deadline: 200 * DAY, packs: [pack(10 * DAY, 12 * DAY), pack(11 * DAY, 13 * DAY, 25 * DAY)] }]

  it('is when a pack becomes final, when a dispute ends, and at the deadline', () => {
    const times: (number | undefined)[] = []
    for (let at: number | undefined = 11 * DAY; at !== undefined; times.push(at)) at = nextChange(parts, timeAt(at))
    expect(times).to.deep.equal([12 * DAY, 13 * DAY, 25 * DAY, 200 * DAY, undefined])
  })

  it('moves with the pauses of the registry, also with one that goes on', () => {
    const [waiting]: Part[] = [{ deadline: 200 * DAY, packs: [] }]
    expect(nextChange([waiting as Part], timeAt(50 * DAY, { pausedSeconds: 3 * DAY }))).to.equal(203 * DAY)
    const isPaused = timeAt(50 * DAY, { pausedSeconds: DAY, pausedUntil: 52 * DAY })
    expect(nextChange([waiting as Part], isPaused)).to.equal(203 * DAY)
  })
})

describe('a pass over tens of thousands of covers', () => {
  /** A book of covers in memory, before a chain on which nothing is ever due. */
  function world(count: number, parts: Part[]) {
    const lookAt = new Map(Array.from({ length: count }, (_, n) => [BigInt(n), 0]))
    const asked: { functionName: string }[][] = []
    const calls: Call[] = []
    const answers: Record<string, unknown> = {
      ...{ registry: REGISTRY, termsStore: STORE, pausedSeconds: 0, pausedUntil: 0, challengeSeconds: 2 * DAY },
    }
    const multicall = async ({ contracts }: { contracts: { functionName: string }[] }) => {
      asked.push(contracts)
      return contracts.map(({ functionName }) =>
        functionName in answers ? { status: 'success', result: answers[functionName] } : { status: 'failure' },
      )
    }
    const deps: CoverWorkDeps = {
      chain: { client: { multicall, getCode: async () => '0x' } } as unknown as Chain, // all that a pass uses of it
      covers: {
        sync: async () => {},
        due: (now, limit) =>
          [...lookAt]
            .filter(([, at]) => at <= now)
            .sort(([, a], [, b]) => a - b)
            .slice(0, limit)
            .map(([policyId]): OpenCover => ({ policyId, pool: POOL, coverHash: `0x${'cc'.repeat(32)}` })),
        partsOf: () => parts,
        lookAgain: times => {
          for (const [policyId, at] of times) lookAt.set(policyId, at)
        },
      },
      submit: call => calls.push(call) > 0,
      waitingCalls: () => calls.length,
      ...{ book: BOOK, store: STORE, registry: REGISTRY },
    }
    const simulated = () => asked.flat().filter(({ functionName }) => functionName === 'settle').length
    const head = { number: 1n, hash: '0x', timestamp: NOW, baseFeePerGas: 0n } satisfies Head
    return { pass: createCoverWork(deps), head, lookAt, simulated, answers, calls }
  }

  it('simulates none that has no evidence before its deadline', async () => {
    const { pass, head, lookAt, simulated } = world(20_000, [{ deadline: NOW + 90 * DAY, packs: [] }])
    for (let n = 0; n < 10; n++) await pass(head)
    expect(simulated()).to.equal(0)
    expect(new Set(lookAt.values())).to.deep.equal(new Set([NOW + 90 * DAY]))
  })

  it('simulates a hundred at most, and queues no more calls than can be sent soon', async () => {
    const parts = [{ deadline: NOW + 90 * DAY, packs: [pack(NOW - 2 * DAY, NOW)] }]
    const { pass, head, simulated, answers, calls } = world(20_000, parts)
    answers['settle'] = 0n
    await pass(head)
    expect(simulated()).to.equal(100)
    for (let n = 0; n < 10; n++) await pass(head)
    expect(calls).to.have.length(200)
    expect(new Set(calls.map(({ key }) => key)).size, 'each cover once').to.equal(200)
  })
})

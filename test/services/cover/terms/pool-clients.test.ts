import { combineBasket } from '@nexus/cover/onchain/pools/basket'
import { readMembers } from '@nexus/cover/onchain/pools/members-table'
import { decodePoolTerms, encodeOpening } from '@nexus/cover/onchain/pools/pool-terms'
import { isCoverId } from '@nexus/cover/onchain/pools/read'
import { type ListedPack, projectWindow, refundShare } from '@nexus/runtime/pools/rules'
import { readPoolsVersionAt } from '@nexus/runtime/pools/version'
import { listWindows } from '@nexus/runtime/pools/windows'
import { expect } from 'chai'
import { AbiCoder, keccak256 } from 'ethers'
import { createPublicClient, custom, getAddress, type Hex, RpcRequestError, toHex, zeroAddress, zeroHash } from 'viem'

const WAD = 10n ** 18n
const DAY = 86_400
const address = (n: number) => getAddress(toHex(n, { size: 20 }))
const hash = (n: number) => toHex(n, { size: 32 })

describe('the arithmetic of baskets and windows', () => {
  const parts = [{ limit: 100n }, { limit: 200n }]

  it('combines parts under one limit, and rounds payouts up and refunds down', () => {
    const result = (combine: 'sum' | 'largest' | 'smallest', limit: bigint, ...payouts: (bigint | null)[]) => {
      const { payoutWad } = combineBasket({ combine, limit, parts }, payouts)
      const shares = parts.map((part, n) => ({ ...part, unmeasuredWad: payouts[n] === null ? WAD : 0n }))
      return [payoutWad, refundShare(3, { paysSmallest: combine === 'smallest', payoutWad }, shares)]
    }
    expect(result('sum', 200n, WAD, WAD)).to.deep.equal([WAD, 0n])
    expect(result('sum', 300n, WAD, null)).to.deep.equal([333_333_333_333_333_334n, 666_666_666_666_666_666n])
    expect(result('largest', 200n, WAD, WAD / 4n)).to.deep.equal([WAD / 2n, 0n])
    expect(result('smallest', 200n, WAD, WAD / 4n)).to.deep.equal([WAD / 4n, 0n])
    expect(result('smallest', 200n, WAD, null)).to.deep.equal([0n, WAD])
    expect(result('smallest', 200n, WAD, 0n), 'a reading that pays nothing is no refund').to.deep.equal([0n, 0n])
  })

  it('lists the windows that end within the period', () => {
    const starts = (to: number, lengthSeconds: number, stepSeconds: number) =>
      listWindows({ from: 10, to, windows: { lengthSeconds, stepSeconds } }).map(({ from }) => from)
    expect([starts(20, 4, 3), starts(19, 4, 3), starts(13, 4, 3)]).to.deep.equal([[10, 13, 16], [10, 13], []])
    expect(listWindows({ from: 10, to: 20, windows: null })).to.deep.equal([{ from: 10, to: 20 }])
  })

  it('tells covers from capital and premium shares', () => {
    expect([0n, 1n, 2n, 0xfffen, 0xffffn].map(index => isCoverId(0x10000n + index))).to.deep.equal([
      false,
      false,
      true,
      true,
      false,
    ])
  })
})

describe("a pool's logged terms", () => {
  const TERMS = '(address,address,bool,uint40,uint8,uint16,(bytes32,uint40,uint40,uint32,uint24,uint16,uint16)[])'
  const DETAILS = '(address,uint16,bool,(address,uint16,uint8)[],(bytes32,address,uint16)[])'
  const terms = [address(1), address(2), true, 3, 4, 5, [[hash(6), 7, 8, 9, 10, 11, 12]]]
  const encode = (types: string[], values: unknown[]) => AbiCoder.defaultAbiCoder().encode(types, values) as Hex
  const details = [zeroAddress, 0, true, [[address(15), 16, 2]], [[hash(17), address(18), 19]]]

  it('are read from all three encodings, and give the same ID again', () => {
    const cases = [
      ['open', encode([TERMS], [terms]), { bonds: null, maxBondPercent: 0, shares: [] }, { sponsor: null }],
      [
        'openWithin',
        encode([TERMS, 'address', 'uint16'], [terms, address(13), 14]),
        { bonds: address(13), maxBondPercent: 14, paysDuringDispute: false },
        { documentHash: null },
      ],
      [
        'openPool',
        encode([TERMS, DETAILS], [terms, details]),
        { bonds: null, paysDuringDispute: true, shares: [{ kind: 'rail', account: address(15), bps: 16 }] },
        { documentHash: hash(17), sponsor: address(18), subsidyBps: 19 },
      ],
    ] as const
    for (const [functionName, encoded, pool, offer] of cases) {
      const decoded = decodePoolTerms(encoded)
      expect(decoded).to.deep.include({ manager: address(2), juniorPremiumPercent: 5, ...pool })
      expect(decoded.offers[0]).to.include({ productId: hash(6), premiumPpm: 10, maxBps: 12, ...offer })
      expect(encodeOpening(decoded)).to.include({
        functionName,
        poolId: BigInt(`${keccak256(encoded).slice(0, -4)}0000`),
      })
    }
    expect(() => decodePoolTerms(hash(128))).to.throw('unknown encoding')
  })
})

describe('the version of a deployment', () => {
  const versionWith = (answer: Hex | { code: number; message: string }) => {
    const request = async () => {
      if (typeof answer === 'string') return answer
      throw new RpcRequestError({ body: {}, error: answer, url: 'test' })
    }
    const client = createPublicClient({ transport: custom({ request }, { retryCount: 0 }) })
    return readPoolsVersionAt(client, address(1)).catch(error => error.code)
  }

  it('is 1 only if the contract itself reverts', async () => {
    expect(await versionWith(hash(2))).to.equal(2)
    expect(await versionWith({ code: -32000, message: 'execution reverted' })).to.equal(1)
    expect(await versionWith({ code: -32603, message: 'internal error' })).to.equal('chain-refused')
    expect(await versionWith('0x')).to.equal('no-contract')
    expect(await versionWith(hash(3))).to.equal('unknown-version')
  })
})

describe("the prediction of a window's result", () => {
  const rules = {
    product: { minEql: 1, acceptsProvisional: false, paysAnyReading: false },
    challengeSeconds: 2 * DAY,
    deadline: 30 * DAY,
    cutoffAt: 210 * DAY,
    pausedBefore: 0,
    paysDuringDispute: false,
    version: 3 as const,
  }
  const pack = (day: number, changes: Partial<ListedPack> = {}): ListedPack => ({
    aepId: zeroHash,
    listedAt: day * DAY,
    finalAt: (day + 2) * DAY,
    value: BigInt(day),
    eql: 3,
    flags: 0,
    isVoid: false,
    disputeSeconds: 0,
    disputedAt: null,
    replaceBy: null,
    ...changes,
  })
  const project = (...packs: ListedPack[]) => {
    const { counting, overAt } = projectWindow(rules, packs, 0)
    return [counting.map(({ value }) => Number(value)), overAt / DAY]
  }

  it('follows the rules of standards/covers.md', () => {
    expect(project(pack(1), pack(2)), 'a revision').to.deep.equal([[2], 4])
    expect(project(pack(1), pack(4)), 'a late revision').to.deep.equal([[1], 3])
    expect(project(pack(31))).to.deep.equal([[], 30])
    const voided = pack(25, { isVoid: true, disputeSeconds: 4 * DAY })
    expect(project(voided), '25 + 14 + 2 + 4').to.deep.equal([[], 45])
    expect(project(voided, pack(44))).to.deep.equal([[44], 46])
    expect(project(pack(1, { replaceBy: 100 * DAY })), 'proved false').to.deep.equal([[], 100])
    expect(project(pack(1, { replaceBy: 300 * DAY })), 'the cutoff').to.deep.equal([[], 210])
  })
})

describe('a table of members', () => {
  const [a, b] = [address(0xaa), address(0xbb)]
  const read = (text: string, each?: bigint) =>
    readMembers(new TextEncoder().encode(text), { symbol: 'nxUSD', decimals: 6 }, each).map(member => [
      member.holder,
      member.sumInsuredAssets,
    ])

  it('gives each account its sum in base units', () => {
    const expected = [
      [a, 1_250_500_000n],
      [b, 80_000_000n],
    ]
    expect(() => read(`account,amount\n${a.toLowerCase()},5`)).to.throw('line 2: the address has no checksum')
    expect(read(`account,sum_insured\n${a},"1,250.5"\n${b},80 nxUSD\n`)).to.deep.equal(expected)
    expect(read(`Members 2027\n\nName;Wallet;Amount\r\nA;${a};1.250,50\r\nB;${b};80\r\n`)).to.deep.equal(expected)
    expect(read(`account,Sum insured (nxUSD)\n${a},1250.5\n${b},80\n`)).to.deep.equal(expected)
    expect(read(`account\n${a}\n`, 5n)).to.deep.equal([[a, 5n]])
  })

  it('refuses what could be misread', () => {
    for (const [row, message] of [
      [`${a},1.200`, 'can be 1200 or 1.2'],
      [`${a},1,500`, 'a comma may have split'],
      [`${a},100 KES`, 'no number of nxUSD'],
      [`${a},0`, 'above zero'],
      [`${a},0.0000001`, 'more than 6 decimals'],
      [`${a},1\n${a.toLowerCase()},2`, 'also on line 2'],
    ])
      expect(() => read(`account,amount\n${row}\n`)).to.throw(message)
    expect(() => read(`account,amount\n${a},1\n`, 5n)).to.throw('both give the sums')
    expect(() => read(`account,amount,cover\n${a},1,2\n`)).to.throw('can both be the sum')
    expect(() => read(`account,amount [KES]\n${a},1\n`)).to.throw('is not in nxUSD')
    expect(() => read(`account\n${a}\n`)).to.throw('no column of sums')
  })
})

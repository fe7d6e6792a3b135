import { MULTICALL3_ACCOUNT } from '@nexus/runtime/localchain/multicall3-code'
import { toBatch } from '@nexus/runtime/sender/batches'
import { expect } from 'chai'
import { AbiCoder, keccak256, ZeroHash } from 'ethers'
import type { Hex } from 'viem'
import type { WindowRegistry } from '../../../types/ethers-contracts/index.ts'
import { readLedger, recordGas } from '../gas/ledger.ts'
import {
  anchor,
  attest,
  DAY,
  deploy,
  ethers,
  hash,
  keyHashesOf,
  networkHelpers,
  nextOf,
  operatorsOf,
  roles,
  send,
} from './world.ts'

/** keccak256(abi.encode(hash, aepId, listedAt)) over all packs. */
const hashOf = (packs: readonly (readonly [aepId: string, listedAt: number])[]) =>
  packs.reduce(
    (hashed, pack) => keccak256(AbiCoder.defaultAbiCoder().encode(['bytes32', 'bytes32', 'uint40'], [hashed, ...pack])),
    ZeroHash,
  )

describe('The history of a window', () => {
  async function four() {
    const world = await deploy(4, 'WindowRegistry')
    return { ...world, history: world.registry as unknown as WindowRegistry }
  }

  it('is one hash over its packs, in order, and over no others', async () => {
    const w = await networkHelpers.loadFixture(four)
    const { feedId, from, to } = w.report
    expect(await w.history.historyOf(feedId, from, to)).to.equal(ZeroHash)
    const listed: [string, number][] = []
    for (const sequence of [1, 2, 3]) {
      const aepRoot = hash(`pack ${sequence}`)
      const sent = anchor(w, { ...w.report, sequence, aepRoot })
      await expect(sent).to.emit(w.history, 'PackListed')
      listed.push([aepRoot, await networkHelpers.time.latest()])
    }
    await anchor(w, nextOf(w.report, 9)) // another window
    await anchor(w, { ...w.report, feedId: hash('other feed'), aepRoot: hash('elsewhere') })
    expect(await w.history.historyOf(feedId, from, to)).to.equal(hashOf(listed))
  })

  it('counts time without pauses', async () => {
    const w = await networkHelpers.loadFixture(four)
    const { guardian } = await roles()
    await w.registry.connect(guardian).pause(3 * DAY)
    await networkHelpers.time.increase(3 * DAY)
    await anchor(w, w.report)
    const listedAt = (await networkHelpers.time.latest()) - 3 * DAY
    expect(await w.history.runningTime()).to.equal(listedAt)
    const { feedId, from, to, aepRoot } = w.report
    expect(await w.history.historyOf(feedId, from, to)).to.equal(hashOf([[aepRoot, listedAt]]))
  })

  it('has packs of one committee only in the second of a handover', async () => {
    const w = await networkHelpers.loadFixture(four)
    const { curator } = await roles()
    const heirs = operatorsOf(4, 'heir')
    const second = (await networkHelpers.time.latest()) + 30 * DAY
    await w.registry.connect(curator).announceConfiguration(heirs, keyHashesOf(heirs), 3, second)
    const byOld = { ...w.report, aepRoot: hash('by the old') }
    const byNew = { ...w.report, configVersion: 2, aepRoot: hash('by the new') }
    const heirsWorld = { ...w, operators: heirs }
    await networkHelpers.time.setNextBlockTimestamp(second - 1)
    await expect(send(w.registry, attest(heirsWorld, byNew)))
      .to.be.revertedWithCustomError(w.registry, 'Committee_NotCurrent')
      .withArgs(2, 1)
    await networkHelpers.time.setNextBlockTimestamp(second)
    await expect(send(w.registry, attest(w, byOld)))
      .to.be.revertedWithCustomError(w.registry, 'Committee_NotCurrent')
      .withArgs(1, 2)
    await send(w.registry, attest(heirsWorld, byNew))
    const { feedId, from, to } = w.report
    expect(await networkHelpers.time.latest()).to.equal(second)
    expect(await w.history.historyOf(feedId, from, to)).to.equal(hashOf([[byNew.aepRoot, second]]))
  })
})

describe('Gas of anchoring with a history', () => {
  it('is one storage write more', async () => {
    const w = await networkHelpers.loadFixture(sevenWithHistory)
    await anchor(w, w.report)
    const another = nextOf(w.report)
    const first = await (await anchor(w, another)).wait()
    recordGas('anchor with history, first pack of a window, n = 7', first?.gasUsed ?? 0n, 112_000n)
    const second = await (await anchor(w, { ...another, sequence: 9, aepRoot: hash('again') })).wait()
    recordGas('anchor with history, another pack of a window, n = 7', second?.gasUsed ?? 0n, 95_000n)
  })

  it('is at most 0.85 times that of OCR2 for each further report in a batch of three or more', async () => {
    const w = await networkHelpers.loadFixture(sevenWithHistory)
    await networkHelpers.setCode(...MULTICALL3_ACCOUNT)
    const [relayer = expect.fail('no account')] = await ethers.getSigners()
    let feeds = 0
    /** Each report is the second of a feed of its own. One alone goes straight to the registry. */
    async function measure(count: number): Promise<bigint> {
      const calls = []
      for (let n = 0; n < count; n++) {
        const first = { ...w.report, feedId: hash(`feed ${++feeds}`), aepRoot: hash(`first of ${feeds}`) }
        await anchor(w, first)
        const { feedId, aepId, receiptsRoot, header, signatures } = attest(w, nextOf(first))
        const data = w.registry.interface.encodeFunctionData('anchor', [
          feedId,
          aepId,
          receiptsRoot,
          header,
          signatures,
        ])
        calls.push({ to: w.registry.target as Hex, data: data as Hex })
      }
      const { to, data } = calls.length === 1 && calls[0] ? calls[0] : toBatch(calls)
      const receipt = await (await relayer.sendTransaction({ to, data })).wait()
      expect(receipt?.logs, 'two events for each report').to.have.length(2 * count)
      return receipt?.gasUsed ?? 0n
    }
    const limit = (BigInt(readLedger()['anchor by Chainlink OCR2Base, n = 7']?.gasUsed ?? 106_230) * 85n) / 100n
    const alone = await measure(1)
    for (const count of [2, 3, 8]) {
      const further = ((await measure(count)) - alone) / BigInt(count - 1)
      // In a batch of two, one report bears all the fixed cost of Multicall3.
      const max = count === 2 ? 95_000n : limit
      recordGas(`anchor with history, each further report in a batch of ${count}, n = 7`, further, max)
    }
  })
})

const sevenWithHistory = () => deploy(7, 'WindowRegistry')

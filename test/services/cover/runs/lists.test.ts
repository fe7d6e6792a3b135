import { rejects } from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { bytesToHex, getAddress, type Hex, hashTypedData, sha256, toHex, zeroHash } from 'viem'
import { buildMembers, buildReturns, buildStates, LINES, MEMBERS } from '../../../../services/cover/src/runs/formats.ts'
import { coverGroupId, listGroupId } from '../../../../services/cover/src/runs/groups.ts'
import {
  buildList,
  loadList,
  proveRecord,
  readHead,
  readRange,
  verifyRecord,
} from '../../../../services/cover/src/runs/list.ts'
import { orderIdOf, orderTypedData, readReference } from '../../../../services/cover/src/runs/order.ts'
import { hashSources, runIdOf, toOrder } from '../../../../services/cover/src/runs/run.ts'
import { runSchema, sourceSchema } from '../../../../services/cover/src/runs/schema.ts'
import { memoryLists } from '../../../support/memory-lists.ts'

const text = readFileSync('standards/vectors/runs.json', 'utf8')
const vectors = JSON.parse(text, (_, value) =>
  typeof value === 'string' && /^\d+$/.test(value) ? BigInt(value) : value,
)
const counted = (length: number) =>
  Array.from({ length }, (_, n) => ({ member: toHex(n, { size: 32 }), assets: BigInt(n + 1) * 10n ** 18n }))

describe('the lists of payout runs', () => {
  const members = counted(2049)
  const list = buildMembers(zeroHash, members)
  const lists = memoryLists(list)

  it("reproduces the standard's vectors", () => {
    const { chainId, contract, group, lines, runId } = vectors
    for (const root of vectors.countedMembers)
      expect(buildMembers(zeroHash, counted(root.count)).root).to.deep.equal(root)
    const batch = buildMembers(group.salt, group.members)
    expect(bytesToHex(batch.head)).to.equal(group.head)
    expect(coverGroupId(group.seller, group.coverId)).to.equal(group.id)
    expect(listGroupId(batch.root.hash)).to.equal(group.idAsList)
    const run = runSchema.parse(JSON.parse(text).run)
    expect(buildList(LINES, zeroHash, lines).root.hash).to.equal(run.lines)
    expect(hashSources(sourceSchema.array().parse(JSON.parse(text).sources))).to.equal(run.sources)
    expect(runIdOf(chainId, contract, run)).to.equal(runId)
    for (const line of lines) {
      expect(orderIdOf(chainId, contract, toOrder(run, line))).to.equal(line.orderId)
      expect(readReference(toOrder(run, line))).to.equal(line.reference)
    }
    expect(buildReturns(runId, [lines[1], lines[1]]).root).to.deep.equal(vectors.returns)
    expect(buildStates(runId, lines).root).to.deep.equal(vectors.states)
  })

  it('reads any range across chunks', async () => {
    const head = await readHead(lists, MEMBERS, list.root)
    const read: unknown[] = []
    for await (const chunk of readRange(lists, MEMBERS, head, [1023, 2049])) read.push(...chunk)
    expect(read).to.deep.equal(members.map((member, number) => ({ ...member, number })).slice(1023))
  })

  it('proves a record with two downloads, and no other amount or number', async () => {
    for (const number of [0, 1023, 1024, 2048]) {
      const asked: Hex[] = []
      function get(hash: Hex) {
        asked.push(hash)
        return lists.get(hash)
      }
      const { record, proof } = await proveRecord({ get }, MEMBERS, list.root, number)
      expect(asked).to.have.length(2)
      expect(record).to.deep.equal({ ...members[number], number })
      const claims = [record, { ...record, assets: record.assets - 1n }, { ...record, number: number + 1 }]
      expect(claims.map(claim => verifyRecord(MEMBERS, list.root, claim, proof))).to.deep.equal([true, false, false])
    }
    await rejects(proveRecord(lists, MEMBERS, list.root, 2049), { code: 'no-such-line' })
  })

  it('blames the store for missing or damaged bytes, and the list for a false total or kind', async () => {
    for (const get of [async () => undefined, async () => list.head.slice(1), () => Promise.reject(new Error('down'))])
      await rejects(loadList({ get }, list.root.hash), { code: 'list-unread' })
    await rejects(readHead(lists, MEMBERS, { ...list.root, total: 1n }), { code: 'list-invalid' })
    await rejects(readHead(lists, LINES, list.root), { code: 'list-invalid' })
  })

  it('refuses a head whose tree is not that of its chunks', async () => {
    const listOf = (n: number) => buildMembers(zeroHash, [{ member: toHex(n, { size: 32 }), assets: 5n }])
    const [proved, shown] = [listOf(1), listOf(2)]
    // The other list's chunk address, and then its chunk node too.
    for (const end of [118, 170]) {
      const head = proved.head.slice()
      head.set(shown.head.subarray(86, end), 86)
      await rejects(loadList(memoryLists({ ...shown, head }), sha256(head)), { code: 'list-invalid' })
    }
  })

  it('never cuts a value to its field', () => {
    const large = { member: zeroHash, assets: 2n ** 127n }
    for (const bad of [[], [large, large], [{ ...large, assets: -1n }]])
      expect(() => buildMembers(zeroHash, bad)).to.throw(RangeError)
    for (const member of ['0x12', `0x${'0g'.repeat(32)}`] as const)
      expect(() => buildMembers(zeroHash, [{ member, assets: 1n }])).to.throw('expected 0x and 64 hex digits')
    expect(() => buildReturns(zeroHash, [{ number: 2 ** 32, assets: 1n }])).to.throw('does not fit a uint32')
  })

  it("gives every order the ID of viem's EIP-712", async () => {
    const hex = (size: number) => fc.uint8Array({ minLength: size, maxLength: size }).map(bytes => bytesToHex(bytes))
    const address = hex(20).map(one => getAddress(one))
    const [amount, seconds] = [fc.bigInt(0n, 2n ** 128n - 1n), fc.integer({ min: 0, max: 2 ** 40 - 1 })]
    const orders = fc.record({
      recipientId: hex(32),
      asset: address,
      assets: amount,
      amount,
      currency: hex(3),
      rail: hex(32),
      provider: address,
      payee: hex(32),
      sendBy: seconds,
      answerBy: seconds,
      replaces: hex(32),
    })
    await fc.assert(
      fc.property(
        fc.integer({ min: 1 }),
        address,
        orders,
        (...args) => orderIdOf(...args) === hashTypedData(orderTypedData(...args)),
      ),
    )
  })
})

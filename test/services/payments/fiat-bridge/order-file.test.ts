import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { readBytes } from '../../../../services/cli/src/shared/files.ts'
import { nextPartName, orderFileText, splitOrders } from '../../../../services/payments/src/payouts/order-file.ts'
import { orderOf, word } from './world.ts'

describe('files of orders', () => {
  it('end at the last order that the approver can still read', async () => {
    const order = orderOf(1, word(1))
    const recipient = { initiator: order.provider, approver: order.provider, id: word(1) }
    const orders = Array.from({ length: 15_000 }, (_, n) => ({ orderId: word(n), recipient, order }))
    const head = { chainId: 1, contract: order.provider }
    const [first = [], second = [], ...more] = splitOrders(head, orders)
    expect([first.length + second.length, second[0], more]).to.deep.equal([15_000, orders[first.length], []])

    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-orders-'))
    const read = (count: number) => {
      const file = path.join(folder, 'orders.json')
      const signature = `0x${'1b'.repeat(65)}` as const
      writeFileSync(
        file,
        orderFileText({ ...head, orders: orders.slice(0, count).map(one => ({ ...one, signature })) }),
      )
      return readBytes(file).then(
        () => 'read',
        error => error.code,
      )
    }
    const results = [await read(first.length), await read(first.length + 1)]
    rmSync(folder, { recursive: true })
    expect(results).to.deep.equal(['read', 'file-too-large'])
  })

  it('are numbered', () => {
    expect(['may-2027.json', 'a.part9.json', 'a.json/orders'].map(nextPartName)).to.deep.equal([
      'may-2027.part2.json',
      'a.part10.json',
      'a.json/orders.part2',
    ])
  })
})

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { addOrder, applyEvent } from '@nexus/payments/store/orders'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { createNotices } from '../../../../services/payments/src/bridge/notices.ts'
import { orderOf, word } from './world.ts'

const NOW = 1_800_000_000

describe('notices of payments to the staff of a programme', () => {
  it('say once what was made, refused or returned, also after a restart and when nobody took the first message', async () => {
    const store = openStore(':memory:', bridgeMigrations)
    const told: { id: string | undefined; messages: string[] }[] = []
    let isOpen = false
    const server = createServer((request, response) => {
      let body = ''
      request.on('data', chunk => {
        body += chunk
      })
      request.on('end', () => {
        const { alerts } = JSON.parse(body) as { alerts: { message: string }[] }
        told.push({ id: `${request.headers['webhook-id']}`, messages: alerts.map(({ message }) => message) })
        response.writeHead(isOpen ? 204 : 503).end()
      })
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/` // it listens on a port
    let balance: string | undefined
    const start = () => createNotices(store, 'bridge', { webhook: { url }, pauseSeconds: 600 }, () => balance)
    const add = (n: number, event: string) => {
      addOrder(store, { orderId: word(n), paymentId: `N${n}`, order: orderOf(n, word(9)), since: NOW })
      applyEvent(store, event, word(n), NOW)
    }
    try {
      add(1, 'OrderPaid') // 1.01 EUR
      add(2, 'OrderPaid')
      add(3, 'OrderReturned')
      add(4, 'OrderSent')
      const expected = [
        '2 payments were made: 2.03 EUR',
        `1 payment was refused or not sent: 1.03 EUR. Orders ${word(3)}`,
      ]
      await start()(NOW)
      isOpen = true
      const tell = start()
      await tell(NOW + 1)
      expect(told.map(({ messages }) => messages)).to.deep.equal([expected, expected])
      expect(told[0]?.id, 'by which a receiver knows the copy').to.equal(told[1]?.id)

      balance = '500.00 EUR'
      applyEvent(store, 'OrderPaid', word(4), NOW)
      await tell(NOW + 600)
      expect(told, 'too early for another message').to.have.length(2)
      await tell(NOW + 601)
      await tell(NOW + 1_300)
      expect(told.slice(2).map(({ messages }) => messages)).to.deep.equal([
        ['1 payment was made: 1.04 EUR. Left in the account: 500.00 EUR'],
      ])
    } finally {
      server.closeAllConnections()
      server.close()
      store.close()
    }
  })
})

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { expect } from 'chai'

describe('the practice phone company', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-deposits-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  async function restartAndAsk(route: string, body?: object): Promise<string> {
    const server = await servePawaPay('key', 0, undefined, {
      balance: '0',
      depositsFile: path.join(folder, 'deposits.jsonl'),
    })
    const request = {
      headers: { authorization: 'Bearer key' },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    }
    return fetch(`${server.url}/v2/${route}`, request)
      .then(reply => reply.text())
      .finally(server.close)
  }

  it('continues a slow premium after each restart, and books it once', async () => {
    const depositId = '00000000-0000-4000-8000-000000000001'
    const payer = { type: 'MMO', accountDetails: { phoneNumber: '254712345021', provider: 'MPESA_KEN' } }
    await restartAndAsk('deposits', { depositId, amount: '445', currency: 'KES', payer })
    for (const status of ['ACCEPTED', 'PROCESSING', 'IN_RECONCILIATION', 'COMPLETED', 'COMPLETED'])
      expect(await restartAndAsk(`deposits/${depositId}`)).to.include(status)
    expect(await restartAndAsk('wallet-balances')).to.include('"445.00"')
  })
})

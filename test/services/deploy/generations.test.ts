import { roleId, roleName } from '@nexus/governance/powers/roles'
import { expect } from 'chai'
import { deriveFile } from '../../../deploy/apply/generations/file.ts'
import { parseNetworkFile } from '../../../deploy/apply/network-file.ts'
import { joinLists } from '../../../services/lib/src/directory/generations.ts'

const own = [1, 2, 3].map(n => ({ name: `op-${n}`, url: `https://127.0.0.1:742${n}` }))
const written = {
  version: 1,
  organisation: 'Mutual',
  chain: { id: 31_337, publicRpc: ['http://127.0.0.1:8545'] },
  token: 'test token',
  admin: `0x${'11'.repeat(20)}`,
  rules: { challengeWindow: '2 days', operatorBond: '10 nxUSD', accuserReward: '1 nxUSD', disputeBond: '5 nxUSD' },
  operators: [...own, { card: 'bank.json' }],
  funding: { gas: '0.05' },
  site: { url: 'http://127.0.0.1:7410' },
}
const derive = (more: object, generation = 2) =>
  deriveFile(parseNetworkFile({ ...written, ...more }, 'network.json'), 'network.json', generation)

describe('a later generation', () => {
  it('gets its own names, ports and cards, and its predecessors’ settings', () => {
    const { operators, port, settings } = derive({ settings: { 'op-1-observatory': { logLevel: 'debug' } } }, 3)
    expect(operators[0]).to.deep.equal({ name: 'op-1-g3', url: 'https://127.0.0.1:7621' })
    expect(operators[3]).to.include({ card: 'bank-g3.json' })
    expect([port, settings]).to.deep.equal([7_600, { 'op-1-g3-observatory': { logLevel: 'debug' } }])
  })

  it('shares no key, book or store', () => {
    const signer = { keystoreFile: 'key.json', passphraseFile: 'passphrase' }
    expect(() => derive({ keeper: { signer } })).to.throw('add another in generations.2.keeper')
    expect(() => derive({ keeper: { signer }, generations: { 2: { keeper: { signer } } } })).to.throw('cannot share')
    expect(() => derive({ operators: [{ ...own[0], signer }, ...written.operators.slice(1)] })).to.throw(
      'generations.2.operators',
    )
    expect(() => derive({ generations: { 2: { operators: written.operators } } })).to.throw('another name')
    const settings = { payments: { book: 'one' } }
    expect(() => derive({ settings })).to.throw('cannot share settings.payments.book')
    expect(() => derive({ settings, generations: { 2: { settings } } })).to.throw('cannot share settings.payments.book')
    const other = { payments: { book: 'two' } }
    expect(derive({ settings, generations: { 2: { settings: other } } }).settings).to.deep.equal(other)
  })

  it('has its own IDs only for the roles of contracts', () => {
    expect([roleId('COMMITTEE', 2), roleId('GRIEVANCE_LEDGER', 3), roleId('GUARDIAN', 2)]).to.deep.equal([
      1_001n,
      2_063n,
      4n,
    ])
    expect([1n, 1_001n, 1_004n].map(roleName)).to.deep.equal(['COMMITTEE', 'COMMITTEE:2', 'role 1004'])
  })

  it('shares the pages of a list with the earlier one', async () => {
    const listOf =
      (rows: string[]) =>
      async ({ offset, limit }: { offset: number; limit: number }) => ({
        rows: rows.slice(offset, offset + limit),
        unreadable: [],
        total: rows.length,
        nextOffset: null,
        source: 'chain' as const,
        subgraphProblem: null,
      })
    for (const limit of [1, 2, 3, 4, Number.POSITIVE_INFINITY]) {
      let seen = ''
      for (let offset: number | null = 0; offset !== null;) {
        const page: { rows: string[]; nextOffset: number | null } = await joinLists(
          listOf([...'abc']),
          listOf([...'defg']),
          { offset, limit },
        )
        seen += page.rows.join('')
        offset = page.nextOffset
      }
      expect(seen).to.equal('abcdefg')
    }
  })
})

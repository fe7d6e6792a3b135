import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { readNetworkFile } from '@nexus/deploy/apply/network-file'
import { findBridgeAccess, findBridgeAccount } from '@nexus/deploy/apply/own-bridge'
import { withOwnIds } from '@nexus/deploy/rail/input'
import { draftNotes, writeNotes } from '@nexus/runtime/files/own-names'
import { expect } from 'chai'

const account = (n: number) => `0x${`${n}`.repeat(40)}` as const
const id = (n: number) => `0x${`${n}`.repeat(60)}0000` as const
const manifest: Manifest = {
  chainId: 31_337,
  genesis: id(9),
  deployedAtBlock: 0,
  pools: {},
  assets: {},
  accessManager: account(1),
  registry: account(2),
  termsStore: account(3),
}

describe("the bridge and the names of a network's folder", () => {
  let root: string
  const at = (name: string) => path.join(root, name)
  function write(name: string, json: object): void {
    mkdirSync(path.dirname(at(name)), { recursive: true })
    writeFileSync(at(name), JSON.stringify(json))
  }
  const bridge = (port: number) => ({ listen: { host: '0.0.0.0', port }, premiums: { tokenFile: 'sales.token' } })
  beforeEach(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-own-bridge-'))
    write('manifest.json', manifest)
    write('network.lock.json', { version: 1, keys: { payments: account(4) } })
    write('node/payments/bridge.json', bridge(7412))
  })
  afterEach(() => rmSync(root, { recursive: true }))

  it('gives the token only to the bridge of the same files, unless the user names both', () => {
    const own = { bridge: 'http://127.0.0.1:7412', tokenFile: at('node/payments/sales.token') }
    for (const given of [{}, { bridge: `${own.bridge}/` }, { tokenFile: own.tokenFile }])
      expect(findBridgeAccess(given, root)).to.deep.equal(own)
    const other = { bridge: 'https://bridge.example', tokenFile: 'other.token' }
    for (const given of [{ bridge: other.bridge }, { bridge: 'http://127.0.0.1:7413' }, { tokenFile: other.tokenFile }])
      expect(() => findBridgeAccess(given, root)).to.throw('give both --bridge and --token-file')
    expect(findBridgeAccess(other, root)).to.deep.equal(other)
    expect(() => findBridgeAccess({}, at('node'))).to.throw('is not the folder of a network')
  })

  it('has no account on another network, and does not choose among generations', () => {
    expect(findBridgeAccount(manifest, root)).to.equal(account(4))
    expect(() => findBridgeAccount({ ...manifest, registry: account(5) }, root)).to.throw('another network')
    write('manifest.json', { ...manifest, registry: account(5), earlier: [manifest] })
    write('generation-2/network.lock.json', { version: 1, keys: { payments: account(6) } })
    write('node/generation-2/payments/bridge.json', bridge(7512))
    expect(() => findBridgeAccount(manifest, root)).to.throw(
      `${account(4)} (generation 1), ${account(6)} (generation 2)`,
    )
    expect(findBridgeAccount(manifest, root, 2)).to.equal(account(6))
    expect(() => findBridgeAccess({}, root)).to.throw('http://127.0.0.1:7412 or http://127.0.0.1:7512')
    expect(findBridgeAccess({ bridge: 'http://127.0.0.1:7512' }, root).tokenFile).to.equal(
      at('node/generation-2/payments/sales.token'),
    )
  })

  it("puts IDs into a rail's file, and says which field has an unknown name", () => {
    const weir = { kind: 'station', name: 'weir', id: id(1), owner: '', file: at('devices.json') } as const
    writeNotes(draftNotes(manifest, [weir], root), expect.fail, root)
    const rail = (site: string, seller: string) => ({
      signals: { river: { gauges: { upper: site, lower: id(2) } }, sun: { meters: { roof: { site } } } },
      pools: { flood: { seller } },
    })
    expect(withOwnIds(rail('weir', 'bridge'), at('rail.json'), manifest)).to.deep.equal(rail(id(1), account(4)))
    expect(() => withOwnIds(rail('wier', 'bridge'), at('rail.json'), manifest)).to.throw(
      /signals\.river\.gauges\.upper: no station .* "wier".*: weir \(0x1111/,
    )
  })

  it("refuses an offer of the network's file whose pool has no name", () => {
    write('network.json', { payments: { premiums: { offers: [{ pool: 'maize' }] } } })
    expect(() => readNetworkFile(at('network.json'))).to.throw('payments.premiums.offers.0.pool: no pool')
  })
})

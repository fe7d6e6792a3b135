import { nexusGuardAbi } from '@nexus/chain/abi/NexusGuard'
import { readManifest } from '@nexus/chain/manifest'
import { ensureDeployed, ensureSingletonFactory, mined, ownArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { type Address, encodeFunctionData, erc20Abi, getAddress, slice } from 'viem'
import { findOldSingleton } from '../../../services/governance/src/take-over/migration.ts'
import { passDecision } from '../../../services/lib/src/testing.ts'
import { type NetworkFolder, openNetworkFolder, person, seats, startBareChain } from '../../support/growing-network.ts'
import { createOldSafe, type OldSafeKind, readDeployments } from '../../support/old-safes.ts'
import { connectPerson, connectSafe } from '../../support/owned-safe.ts'
import type { PlainNode } from '../../support/plain-node.ts'

const SIX = [1, 2, 3, 4, 5, 6]
const payee = person(9).address
/** The public addresses of version 1.5.0. */
const SINGLETONS = {
  plain: '0xFf51A5898e281Db6DfC7855790607438dF2ca44b',
  l2: '0xEdd160fEBBD92E350D4D398fb636302fccd67C7e',
}
const MIGRATION = '0x6439e7ABD8Bb915A5263094784C5CF561c4172AC'

/** Each kind takes another way, so that all ways are tried. */
const KINDS: (OldSafeKind & { way: 'as its admin' | 'by apply' | 'by hand-over' })[] = [
  { version: '1.3.0', isL2: false, way: 'by apply' },
  { version: '1.3.0', isL2: true, way: 'as its admin' },
  { version: '1.4.1', isL2: false, way: 'by hand-over' },
  { version: '1.4.1', isL2: true, way: 'by apply' },
]

const failure = (work: Promise<unknown>) =>
  work.then(
    () => 'it succeeded',
    (error: Error) => error.message,
  )

describe('the singletons of old Safes', () => {
  it('are those that Safe publishes', () => {
    for (const { version, isL2 } of KINDS)
      for (const [name, { address }] of Object.entries(readDeployments({ version, isL2 })))
        expect(findOldSingleton(address), name).to.deep.equal(name === 'zksync' ? undefined : { version, isL2 })
  })
})

describe('the NVM on an old Safe (long)', () => {
  let chain: PlainNode
  let wiring: Wiring
  let folder: NetworkFolder
  let token: Address
  const coin = ownArtifact('AuthorizedStablecoin')
  const callToken = (functionName: string, ...args: unknown[]) => ({
    to: token,
    value: 0n,
    data: encodeFunctionData({ abi: coin.abi, functionName, args }),
  })

  // Each kind gets a chain that lacks Safe's migration.
  beforeEach(async () => {
    chain = await startBareChain()
    wiring = connectPerson(chain.url, 8)
    await ensureSingletonFactory(wiring)
    token = await ensureDeployed(wiring, 'token', coin)
  })
  afterEach(async () => {
    folder?.remove()
    await chain?.stop()
  })

  async function takeOverByApply(safe: Address, admin: Address, version: string): Promise<void> {
    await init(`--admin ${admin} --nvm-safe ${safe}`)
    if (admin !== safe) await folder.apply(0)
    else await folder.apply(8)
    expect((await folder.plan()).warnings.join('\n'))
      .to.include(`changes for good, from version ${version}`)
      .and.include("parts of Safe's app may stop working")
      .and.include('nexus nvm break-glass')
    for (const signer of admin === safe ? [1, 2, 1, 2] : [1, 2, 0]) {
      await folder.apply(signer)
      if (admin !== safe && signer === 1)
        expect(folder.read(`decisions/safe-${safe.slice(0, 10)}.json`)).to.have.keys('safe', 'safeTxHash', 'draft')
    }
  }

  async function takeOverByCommand(safe: Address): Promise<void> {
    await init(`--admin ${person(0).address}`)
    await folder.apply()
    folder.write('seats.json', { version: 1, safe, seats })
    const handOver = (signer: number, more = '') => folder.run(`deploy hand-over seats.json --yes ${more}`, signer)
    expect(await failure(handOver(0, '--unsigned batch.json'))).to.include('must migrate by a delegate call')
    const manifest = folder.read('manifest.json')
    folder.write('manifest.json', { ...manifest, officers: { provider: payee, initiator: safe, approver: payee } })
    expect(await failure(handOver(1))).to.include('cannot be both')
    folder.write('manifest.json', manifest)
    for (const signer of [1, 2, 0]) await handOver(signer)
  }

  const init = (more: string) =>
    folder.run(`deploy init --systems nvm --organisation Trust --token ${token} --site https://trust.example ${more}`)

  for (const { way, ...kind } of KINDS)
    it(`takes over ${kind.version}${kind.isL2 ? ' L2' : ''} ${way}, pays by a decision, and binds its owners`, async () => {
      const address = await createOldSafe(chain, wiring, kind, SIX)
      const safe = connectSafe(wiring, address, SIX)
      const balance = () =>
        wiring.client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [address] })
      await mined(wiring, 'mint', callToken('mint', address, 1_000n))
      expect(await safe.read('VERSION')).to.equal(kind.version)
      folder = await openNetworkFolder(chain)
      if (way === 'by hand-over') await takeOverByCommand(address)
      else await takeOverByApply(address, way === 'by apply' ? person(0).address : address, kind.version)

      const singleton = slice((await wiring.client.getStorageAt({ address, slot: '0x0' })) ?? '0x', 12)
      expect(getAddress(singleton)).to.equal(kind.isL2 ? SINGLETONS.l2 : SINGLETONS.plain)
      expect(await wiring.client.getCode({ address: MIGRATION })).to.be.a('string')
      expect(await safe.read('nonce'), 'transactions of the owners').to.equal(way === 'as its admin' ? 2n : 1n)
      const manifest = readManifest(folder.at('manifest.json'))
      expect(manifest.governance?.safe).to.equal(address)

      await passDecision(wiring.client, { manifest, account: person(8), calls: [callToken('transfer', payee, 400n)] })
      expect(await balance()).to.equal(600n)

      const payment = callToken('transfer', payee, 100n)
      const attempt = (count: number) => failure(safe.execute(payment, { signers: SIX.slice(0, count) }))
      const announcement = { abi: nexusGuardAbi, functionName: 'announce', args: [token, 0n, payment.data, 0] } as const
      const to = manifest.governance?.nvmGuard ?? expect.fail('no guard')
      expect(await attempt(5), 'not announced').to.include('revert')
      await mined(connectPerson(chain.url, 1), 'announce', { to, data: encodeFunctionData(announcement) })
      await folder.passDays(8)
      expect(await attempt(4), 'four owners').to.include('revert')
      expect(await balance()).to.equal(600n)
      expect(await attempt(5)).to.equal('it succeeded')
      expect(await balance()).to.equal(500n)
    })
})

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { type RunningKeeper, startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { type FaultyEndpoint, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { connection, State } from '../../../contracts/evidence/world.ts'
import { FALSE, signedAgain, vote } from '../../../contracts/grievance/hearings-world.ts'
import { ethers, networkHelpers, terms } from '../../../contracts/grievance/world.ts'
import { eventually } from '../../../support/process.ts'

describe('a keeper of hearings', () => {
  let endpoint: FaultyEndpoint
  let folder: string
  let keeper: RunningKeeper | undefined

  before(async () => {
    endpoint = await startFaultyEndpoint((method, params) => connection.provider.request({ method, params }))
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-hearings-'))
  })
  after(async () => {
    await keeper?.stop()
    await endpoint?.close()
    rmSync(folder, { recursive: true, force: true })
  })

  it('draws the panel and has its votes counted, so that a lie is void though nobody else acts (long)', async () => {
    const fromBlock = (await ethers.provider.getBlockNumber()) + 1
    const w = await signedAgain()
    const { authority } = w.evidence
    const store = await ethers.deployContract('TermsStore', [authority])
    const policyBook = await ethers.deployContract('PolicyBook', [authority, w.anchors, store])
    const products = await ethers.deployContract('CoverProducts', [w.anchors, store])
    const pools = await ethers.deployContract('CoverPools', [products])
    const account = { keystoreFile: path.join(folder, 'key.json'), passphraseFile: path.join(folder, 'passphrase') }
    await writeKeystore(accounts.keeper, account.keystoreFile, account.passphraseFile)
    await networkHelpers.setBalance(accounts.keeper.address, 10n ** 20n)
    await w.hearings.connect(w.filer).open(w.again)
    await networkHelpers.mine(Number(terms.appealDrawBlocks) + 1)
    const chain = {
      chainId: 31_337,
      rpcUrls: [endpoint.url],
      registry: await w.anchors.getAddress(),
      policyBook: await policyBook.getAddress(),
      termsStore: await store.getAddress(),
      coverPools: await pools.getAddress(),
      hearings: await w.hearings.getAddress(),
      fromBlock,
      confirmations: 1,
      pollMs: 50,
      idleMs: 50,
    }
    const config = {
      account,
      chain,
      listen: { port: 0 },
      databaseFile: path.join(folder, 'keeper.db'),
      logLevel: process.env.NEXUS_TEST_LOG ?? 'silent',
    }
    keeper = await startKeeper(parseConfig(config, keeperSchema))

    const seats = await eventually('the panel', async () => {
      const drawn = await w.panels.seatsOf(w.caseId, 1)
      return drawn.length > 0 ? [...drawn] : undefined
    })
    expect(await w.anchors.stateOf(w.again)).to.equal(State.disputed)
    const panel = seats.flatMap(({ arbiter }) => w.arbiters.filter(one => one.address === arbiter))
    await vote({ ...w, panel }, [FALSE, FALSE, FALSE, FALSE, FALSE])
    await eventually('the ruling', async () => (await w.anchors.stateOf(w.again)) !== State.disputed || undefined)
    expect(await w.anchors.stateOf(w.again)).to.equal(State.void)
  })
})

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { writeManifest } from '@nexus/chain/manifest'
import { safeAbi } from '@nexus/governance/safe'
import { accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { AbiCoder } from 'ethers'
import { erc20Abi, keccak256, stringToHex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { readerOf } from '../../support/deploy-page.ts'
import { appointOperators, deployContracts, sellFirstCover, startServices, TODAY } from '../../support/first-cover.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'
import { eventually } from '../../support/process.ts'

interface Form {
  address: string
  input: string
  decoded: unknown[] | null
}

const HOUR = 3_600
const DAY = 24 * HOUR

describe('the page on deploying, on a node without accounts (long)', () => {
  let folder: string
  let node: PlainNode
  let reader: ReturnType<typeof readerOf>
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-deploy-'))
    node = await startPlainNode({ rich: [], blockTime: 0.1, startsAt: TODAY })
    reader = readerOf(node, folder)
  })
  after(async () => {
    await reader?.stop()
    await node?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  /** Section 5. @returns what the holder then has */
  async function payOut(): Promise<bigint> {
    await reader.follow('5. The payout', 0, 1)
    await eventually('the evidence is on chain', async () => {
      const page = await (await fetch('http://127.0.0.1:7430')).text()
      return page.includes('Anchored') || undefined
    })
    await node.moveTo(Number((await node.client.getBlock()).timestamp) + HOUR)
    const { ASSET = '0x', HOLDER = '0x' } = reader.names as Record<string, `0x${string}`>
    const paid = await eventually(
      'the holder is paid',
      async () =>
        (await node.client.readContract({
          address: ASSET,
          abi: erc20Abi,
          functionName: 'balanceOf',
          args: [HOLDER],
        })) || undefined,
    )
    await reader.stop()
    expect((await reader.follow('5. The payout', 1)).join()).to.include('paid 1000 nxUSD')
    return paid
  }

  /** The section on rounds and complaints. Then a complaint about the cover goes to the pool's manager. */
  async function prepareRoundsAndComplaints(): Promise<void> {
    const title = 'Rounds and complaints'
    const keys = Array.from({ length: 9 }, (_, n) => keccak256(stringToHex(`key ${n}`)))
    const [filer, ...arbiters] = keys.map(key => ({ key, address: privateKeyToAddress(key) }))
    for (const key of keys) await node.request('anvil_setBalance', privateKeyToAddress(key), '0xde0b6b3a7640000')
    const ARBITERS = arbiters.map(({ address }) => address).join(' ')
    Object.assign(reader.names, { ATTESTER: accounts.attester.address, FILER: filer?.address, ARBITERS })
    reader.env['FILER_KEY'] = filer?.key
    await reader.follow(title, 0, 4)
    for (const { key } of arbiters) {
      reader.env['ARBITER_KEY'] = key
      await reader.follow(title, 4, 5)
    }
    await node.moveTo(Number((await node.client.getBlock()).timestamp) + 14 * DAY)
    for (const { address } of arbiters) {
      reader.names['ARBITER'] = address
      await reader.follow(title, 5)
    }
    await writeFile(reader.file('claim.txt'), 'It paid too little.\n')
    await reader.run('nexus deploy mint $FILER --amount "10 nxUSD"')
    const complain =
      'nexus complaint open --about policy:$COVER --for $HOLDER --claim-file claim.txt --key-env FILER_KEY'
    const { effects } = JSON.parse(await reader.run(`${complain} --json`))
    expect(effects.respondent).to.equal(reader.names['DEPLOYER'])
  }

  it('leads from nothing to a cover that pays, and to six institutions that hold every power', async () => {
    const deployer = await deployContracts(node, reader)
    await appointOperators(node, reader)
    await startServices(node, reader)
    await sellFirstCover(node, reader)
    const { contracts, accessManager, pools } = reader.manifest()
    const { soldAssets } = await node.client.readContract({
      ...{ address: contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi, functionName: 'coverOf' },
      args: [BigInt(reader.names['COVER'] ?? 0)],
    } as const)
    expect(soldAssets).to.equal(1_000_000_000n)
    expect(pools, 'of earlier versions').to.deep.equal({})
    await node.moveTo(TODAY + 2 * DAY + 120)
    expect(await payOut()).to.equal(1_000_000_000n)

    await prepareRoundsAndComplaints()

    for (const [seat, { address }] of accounts.seats.entries()) reader.names[`SEAT_${seat}`] = address
    await reader.write('6. The six institutions', 'json', 'seats.json')
    const { publicKey: slhDsa } = JSON.parse(await reader.run('nexus nvm key seat-5 --json'))
    const seats = await readFile(reader.file('seats.json'), 'utf8')
    const [institution] = accounts.seats.slice(-1)
    await writeFile(
      reader.file('seats.json'),
      seats.replace(`"owner": "${institution?.address}"`, `"slhDsa": "${slhDsa}"`),
    )
    const sent = () => node.client.getTransactionCount({ address: deployer })
    await reader.follow('6. The six institutions')
    await reader.follow('Is it complete?')
    const { governance } = reader.manifest()
    const isAdmin = async (account: `0x${string}` | undefined) => {
      const args = [0n, account ?? expect.fail('there is no Safe')] as const
      const manager = { address: accessManager, abi: accessManagerAbi } as const
      const [has] = await node.client.readContract({ ...manager, functionName: 'hasRole', args })
      return has
    }
    expect(await isAdmin(governance?.safe)).to.equal(true)
    expect(await isAdmin(deployer)).to.equal(false)
    const safe = { address: governance?.safe ?? '0x', abi: safeAbi } as const
    const owners = await node.client.readContract({ ...safe, functionName: 'getOwners' })
    expect(owners).to.have.length(6)
    expect(owners).to.include.members(accounts.seats.slice(0, 5).map(({ address }) => address))
    expect(await reader.run('nexus nvm seats --json')).to.include(slhDsa.slice(2))
    expect(await node.client.readContract({ ...safe, functionName: 'getThreshold' })).to.equal(5n)

    const before = await sent()
    // again: everything is there, and a manifest of an earlier version gets the contracts that it does not know
    const complete = reader.manifest()
    const gate = complete.contracts?.['AttestationGate'] ?? expect.fail('no gate was saved')
    writeManifest(reader.file('manifest.json'), { ...complete, contracts: { AttestationGate: gate } })
    await reader.run('nexus deploy --parameters parameters.json')
    expect(reader.manifest()).to.deep.equal(complete)
    await reader.run('nexus deploy hand-over seats.json')
    expect(await sent()).to.equal(before)
    const [codes] = await reader.follow('Check the code')
    expect(codes).to.match(/NexusValidationModule +0x\w{40} is NexusValidationModule/)
    expect(codes).to.match(/EAS +0x\w{40} EAS as its authors ship it/)
    expect(codes).to.match(/SchemaRegistry +0x\w{40} SchemaRegistry as its authors ship it/)
    expect(codes).to.match(/EvidenceBonds +0x\w{40} is EvidenceBonds/)
    expect(codes).to.match(/AttestationGate +0x\w{40} is AttestationGate/)
    expect(codes).to.match(/Safe +0x\w{40} a Safe 1\.5/)
    expect(codes)
      .to.match(/ is LostSeats$/m)
      .and.not.to.match(/of the \w+ release/)
    await reader.run('nexus deploy verify --sources sources')
    const forms = JSON.parse(await readFile(reader.file('sources/contracts.json'), 'utf8')) as Form[]
    const formOf = (address: string | undefined) => forms.find(one => one.address === address)
    const encoder = AbiCoder.defaultAbiCoder()
    expect(formOf(reader.manifest().registry)).to.deep.include({
      input: 'WindowRegistry.json',
      contract: 'project/contracts/evidence/WindowRegistry.sol:WindowRegistry',
      constructorArguments: encoder.encode(['address', 'uint40'], [accessManager, 3_600]).slice(2),
      decoded: [accessManager, 3_600],
    })
    // created by the Safe, in a batch
    expect(formOf(governance?.nvmGuard)?.decoded).to.deep.equal([governance?.nvm])
    // A factory builds Distribution, and the NVM builds LostSeats, so no transaction has their arguments.
    expect(forms.filter(one => one.decoded === null).map(({ input }) => input)).to.have.members([
      'Distribution.json',
      'NexusValidationModule.json',
    ])

    await reader.write('Parameters', 'json', 'parameters.json')
    const written = await readFile(reader.file('parameters.json'), 'utf8')
    const ours = written.replace(/0x\w{40}/, reader.names['ASSET'] ?? '').replaceAll('USDC', 'nxUSD')
    await writeFile(reader.file('parameters.json'), ours)
    await reader.run('nexus deploy --parameters parameters.json --manifest other.json --dry-run')
  })
})

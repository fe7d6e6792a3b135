import { globSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { commands } from '@nexus/cli/commands'
import { easArtifact } from '@nexus/deploy/eas'
import { governanceOf } from '@nexus/governance/contracts'
import { formatUtcSeconds } from '@nexus/kit/time'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { expect } from 'chai'
import {
  type Abi,
  type Address,
  createWalletClient,
  erc20Abi,
  getAddress,
  type Hex,
  http,
  keccak256,
  stringToHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { privateKeyToAccount, privateKeyToAddress } from 'viem/accounts'
import { releasedName } from '../../../services/cli/src/aliases.ts'
import { quicknet } from '../../contracts/grievance/beacon.ts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const HOUR = 3_600
const DAY = 24 * HOUR
const UNIT = 1_000_000n
/** drand signed its recorded round then. The complaint is timed so that this round draws its panel. */
const SIGNED_AT = quicknet.genesisAt + (quicknet.round - 1) * quicknet.periodSeconds
const FILED_AT = SIGNED_AT - 6 * DAY - HOUR
const START = FILED_AT - 60 * DAY

interface Person {
  key: Hex
  address: Address
}
function person(name: string): Person {
  const key = keccak256(stringToHex(name))
  return { key, address: privateKeyToAddress(key) }
}
const several = (name: string, length: number) => Array.from({ length }, (_, n) => person(`${name} ${n}`))
const addressesOf = (people: readonly Person[]) => people.map(({ address }) => address)

const deployer = person('deployer')
const office = person('office')
const household = person('household')
const insurer = person('insurer')
const wells = person('wells')
const latecomer = person('latecomer')
const residents = several('resident', 2)
const arbiters = several('arbiter', 8)
const seats = several('seat', 6)

/** Each command in a text exists, has the options that are given, and needs no others. */
async function expectRealCommands(text: string): Promise<void> {
  for (const [line = '', name = '', rest = ''] of text.matchAll(/`nexus (\S+) ([^`]*)`/g)) {
    const words = rest.split(' ')
    let command = (await commands[releasedName(name)]?.load())?.command() ?? expect.fail(line)
    for (const word of words) command = command.commands.find(one => one.name() === word) ?? command
    expect(command.commands, line).to.have.length(0)
    const given = words.filter(word => word.startsWith('--'))
    expect(
      command.options.map(({ long }) => long),
      line,
    ).to.include.members(given)
    const required = command.options.filter(({ mandatory, envVar }) => mandatory && !envVar).map(({ long }) => long)
    // a command without any argument is only named
    if (words.at(-1) !== command.name()) expect(given, line).to.include.members(required)
  }
}

// The tests follow one network through its life, so each needs those before it.
describe('a network that `nexus deploy` makes, used by public commands alone (long)', () => {
  let folder: string
  let node: PlainNode
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-network-'))
    const rich = addressesOf([deployer, office, household, wells, ...residents, ...arbiters, ...seats])
    node = await startPlainNode({ rich, blockTime: 3_600, startsAt: START })
    // a block for each transaction, one second after the last
    await node.request('evm_setIntervalMining', 0)
    await node.request('evm_setAutomine', true)
    await node.request('anvil_setBlockTimestampInterval', 1)
  })
  after(async () => {
    await node?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  const file = (name: string) => path.join(folder, name)
  const manifest = () => readManifest(file('manifest.json'))
  const now = async () => Number((await node.client.getBlock()).timestamp)
  const attempt = (by: Person, ...args: string[]) =>
    nexus(args, {
      cwd: folder,
      env: { ...process.env, KEY: by.key, NEXUS_KEY_ENV: 'KEY', NEXUS_RPC: node.url, NEXUS_MANIFEST: 'manifest.json' },
    })
  async function run(by: Person, ...args: string[]): Promise<string> {
    const { status, stdout, stderr } = await attempt(by, ...args)
    expect(status, `nexus ${args.join(' ')}: ${stderr}`).to.equal(0)
    return stdout
  }
  const send = (by: Person, ...args: string[]) => run(by, ...args, '--yes')
  const look = async (...args: string[]) => JSON.parse(await run(deployer, ...args, '--json'))
  async function refusal(by: Person, ...args: string[]): Promise<{ code: string; message: string }> {
    const { stderr } = await attempt(by, ...args, '--yes', '--json')
    return JSON.parse(stderr.trim().split('\n').at(-1) ?? '')
  }
  const clock = (seconds: number) => run(deployer, 'clock', formatUtcSeconds(seconds))
  const balanceOf = ({ address }: Person) =>
    node.client.readContract({
      address: manifest().assets['nxUSD'] ?? '0x',
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [address],
    })
  /** What the doctor misses, without the operators: the page on deploying has those. */
  async function missing(): Promise<Record<string, Finding>> {
    const { findings } = JSON.parse((await attempt(deployer, 'doctor', '--json')).stdout) as { findings: Finding[] }
    for (const { remedy = '' } of findings) await expectRealCommands(remedy)
    const others = ['software', 'committee', 'stores']
    const found = findings.filter(({ check, state }) => state !== 'good' && !others.includes(check))
    return Object.fromEntries(found.map(finding => [finding.check, finding]))
  }
  async function create({ abi, bytecode }: { abi: Abi; bytecode: Hex }, ...args: unknown[]): Promise<Address> {
    const wallet = createWalletClient({ account: privateKeyToAccount(office.key), transport: http(node.url) })
    const hash = await wallet.deployContract({ abi, bytecode, args, chain: null })
    return getAddress((await node.client.waitForTransactionReceipt({ hash })).contractAddress ?? '')
  }
  const createEas = async () => create(easArtifact('EAS'), await create(easArtifact('SchemaRegistry')))
  function writeSeats(): Promise<void> {
    const written = seats.map(({ address }, n) => ({ name: `seat ${n}`, owner: address, until: `2025-0${n + 1}-01` }))
    return writeFile(file('seats.json'), JSON.stringify({ version: 1, disputeBond: '500 nxUSD', seats: written }))
  }
  const credential = ['--until', '2030-01-01', '--reason', 'a mediator']

  it('prints the steps that are left', async () => {
    await writeFile(file('network.json'), JSON.stringify({ version: 2, preset: 'testnet' }))
    const printed = await send(deployer, 'deploy', '--parameters', 'network.json')
    for (const command of ['deploy operators', 'deploy stores', 'round gate', 'credential issue', 'commons fund'])
      expect(printed).to.include(`nexus ${command} `)
    const found = await missing()
    expect(found).to.have.keys('gate', 'issuer', 'arbiters', 'appeals', 'reserve', 'limit', 'commons', 'hand-over')
    expect(found['reserve']).to.include({ state: 'warning' })
    expect(found['reserve']?.remedy).to.include('nexus complaint give "400 nxUSD"')
    expect(found['arbiters']?.remedy).to.include('a bond of 500 nxUSD').and.to.include('nexus deploy mint')
    expect(found['limit']?.found).to.include('50000 nxUSD is announced')
    expect((await attempt(deployer, 'doctor')).status).to.equal(3)
  })

  it('warns before a complaint that nobody can hear, and before a hand-over that comes too early', async () => {
    await writeFile(file('early.txt'), 'No payout.\n')
    const open = ['complaint', 'open', '--respondent', insurer.address, '--claim-file', 'early.txt', '--dry-run']
    expect((await attempt(deployer, ...open)).stderr).to.match(/warning +A panel needs 3 arbiters, and 0 can be drawn/)
    await writeSeats()
    const { stderr } = await attempt(deployer, 'deploy', 'hand-over', 'seats.json', '--dry-run')
    expect(stderr).to.match(/takes a vote of the seats.*✗ committee +no operators.*✗ credentials +0 arbiters/s)
    expect(stderr, 'announced already').not.to.include('✗ limit')
  })

  it('adds the attestation service to a manifest of an earlier release', async () => {
    const complete = manifest()
    const { attestations: _, ...funding } = complete.funding ?? expect.fail('no funding')
    writeManifest(file('manifest.json'), { ...complete, funding })
    expect((await missing())['EAS']?.remedy).to.equal('`nexus deploy attestations`')
    const { message } = await refusal(office, 'round', 'gate', '--attester', office.address, '--threshold', '1')
    expect(message).to.include('nexus deploy attestations')
    await send(office, 'deploy', 'attestations')
    expect(manifest()).to.deep.equal(complete)
  })

  it('registers the schema at an EAS of somebody else, and finds a gate with the old ID there', async () => {
    const complete = manifest()
    const attestations = await createEas()
    const oldId = keccak256(stringToHex('bytes32 identity,uint256 score'))
    const terms = [attestations, oldId, office.address, 1n, zeroAddress, zeroHash, 0]
    const AttestationGate = await create(ownArtifact('AttestationGate'), ...terms)
    const funding = { ...(complete.funding ?? expect.fail('no funding')), attestations }
    writeManifest(file('manifest.json'), { ...complete, funding, contracts: { AttestationGate } })
    const found = await missing()
    expect(found['EAS']?.found).to.include('is not registered')
    expect(found['gate']?.found).to.include('which its EAS does not know')

    const gate = ['round', 'gate', '--attester', office.address, '--threshold', '1', '--save']
    expect((await refusal(office, ...gate, '--schema', oldId)).code).to.equal('unknown-schema')
    const deployed = JSON.parse(await send(office, ...gate, '--json'))
    await send(office, 'round', 'attest', deployed.gate, household.address, '--person', '1')
    expect(await missing()).not.to.have.any.keys('EAS', 'gate')
    await send(office, 'deploy', 'attestations')
    expect(manifest().funding?.attestations).to.equal(attestations)
    writeManifest(file('manifest.json'), complete)
  })

  it('gets its arbiters: three make a panel, eight an appeal too', async () => {
    const all = addressesOf(arbiters)
    expect((await refusal(office, 'credential', 'issue', ...all, ...credential)).code).to.equal('not-issuer')
    await send(deployer, 'credential', 'issue', ...all.slice(0, 2), ...credential)
    const added = JSON.parse(await send(deployer, 'credential', 'issuer', 'add', office.address, '--json'))
    expect(added.effects.warnings.join()).to.include(`${office.address} alone can choose arbiters`)
    await send(deployer, 'credential', 'issuer', 'add', deployer.address, '--field', 'equity')
    await send(deployer, 'credential', 'issuer', 'add', office.address, '--field', 'equity')
    expect(await send(office, 'credential', 'issue', ...all, ...credential)).to.include(`credential 8: ${all[7]}`)
    expect(await send(office, 'credential', 'issue', ...all, ...credential)).to.include('already')
    await send(deployer, 'deploy', 'mint', ...all, '--amount', '500 nxUSD')
    for (const arbiter of arbiters) await send(arbiter, 'complaint', 'arbiters', 'join')
    await clock((await now()) + 7 * DAY)
    for (const address of all.slice(0, 7)) await send(household, 'complaint', 'arbiters', 'enlist', address)
    const found = await missing()
    expect(found).not.to.have.any.keys('issuer', 'arbiters')
    expect(found['appeals']?.found).to.match(/^7 arbiters can be drawn; 8 are needed/)
    await send(household, 'complaint', 'arbiters', 'enlist', ...all.slice(7))
    expect(await missing()).not.to.have.any.keys('appeals')
  })

  it('runs a round, from the gate to the payment', async () => {
    await send(office, 'round', 'gate', '--attester', office.address, '--threshold', '1', '--save')
    const start = await now()
    const day = (n: number) => formatUtcSeconds(start + n * DAY)
    const terms = {
      version: 1,
      asset: 'nxUSD',
      variant: 'linear',
      applyUntil: day(1),
      contributeFrom: day(2),
      contributeUntil: day(9),
      reviewUntil: day(12),
      payoutUntil: day(120),
      reviewer: office.address,
      metadataURI: 'data:,Wells',
    }
    await writeFile(file('terms.json'), JSON.stringify(terms))
    const [, round = ''] = /^round: (0x\w{40})$/m.exec(await send(deployer, 'round', 'open', 'terms.json')) ?? []
    await send(deployer, 'round', 'fund', round, '1000 nxUSD')
    await writeFile(file('wells.md'), 'Three wells.\n')
    await send(wells, 'round', 'apply', round, '--dossier', 'wells.md', '--uri', 'data:,Wells')
    await send(office, 'round', 'accept', round, wells.address, '--dossier', 'wells.md', '--reason', 'needed')
    await send(deployer, 'deploy', 'mint', ...addressesOf(residents), '--amount', '100 nxUSD')
    await clock(start + 2 * DAY)
    const gate = manifest().contracts?.['AttestationGate'] ?? ''
    for (const [n, resident] of residents.entries()) {
      const table = await send(office, 'round', 'attest', gate, resident.address, '--person', `${n + 1}`)
      const [attestation = ''] = /0x\w{64}/.exec(table) ?? []
      await send(resident, 'round', 'give', round, '0=25 nxUSD', '--attestation', attestation)
    }
    await clock(start + 12 * DAY)
    await send(household, 'round', 'push', round)
    await send(household, 'round', 'collect', round, '0')
    // two gifts of 25, and all of the pool: it is the only project
    expect(await balanceOf(wells)).to.equal(1_050n * UNIT)
  })

  it('makes the Safe the only issuer of arbiters, lists them, and is complete then', async () => {
    await send(deployer, 'commons', 'fund', '5000 nxUSD', '--origin', 'a gift')
    await send(deployer, 'complaint', 'give', '400 nxUSD')
    const written = JSON.parse(await readFile(file('seats.json'), 'utf8'))
    await writeFile(file('named.json'), JSON.stringify({ ...written, arbiterIssuers: [office.address] }))
    expect((await attempt(deployer, 'deploy', 'hand-over', 'named.json', '--dry-run')).stderr)
      .to.match(new RegExp(`issuer stays +${office.address}, of arbitration`))
      .and.include(`Warning: ${office.address} alone can choose arbiters`)
    expect((await attempt(deployer, 'deploy', 'hand-over', 'seats.json', '--dry-run')).stderr).to.match(
      /keeps\s+nothing/,
    )
    await send(deployer, 'round', 'gate', '--attester', deployer.address, '--threshold', '1', '--save')
    const { effects } = JSON.parse(await send(deployer, 'deploy', 'hand-over', 'seats.json', '--json'))
    expect(effects.left.map((line: string) => line.split('. ')[0])).to.deep.equal([
      `attester (the gate ${manifest().contracts?.['AttestationGate']})`,
    ])
    const safe = manifest().governance?.safe
    expect((await look('credential', 'show')).issuers).to.deep.equal([
      { issuer: office.address, field: 'equity' },
      { issuer: safe, field: 'arbitration' },
    ])
    for (const listed of [effects.arbiters, (await look('nvm', 'seats')).arbiters])
      expect(listed.map((one: Record<string, string>) => [one['arbiter'], one['standing']])).to.deep.equal(
        addressesOf(arbiters).map(address => [address, 'sitting']),
      )
    const { message } = await refusal(deployer, 'credential', 'issue', latecomer.address, ...credential)
    expect(message).to.include(`sign as ${safe}, or add --as-calls`)
    expect(await missing()).to.deep.equal({})
    expect((await attempt(deployer, 'doctor')).stdout).to.match(/nvm open .*nvm vote .*nvm execute /)
  })

  it('lets the institutions issue a credential and confirm an arbiter, by four seats', async () => {
    const [first = office] = arbiters
    const calls = await run(
      office,
      'credential',
      'issue',
      latecomer.address,
      first.address,
      ...credential,
      '--replace',
      '--as-calls',
    )
    await writeFile(file('calls.json'), calls)
    const [opener = office] = seats
    const open = ['nvm', 'open', '--seat', '0', '--calls', 'calls.json', '--reason', 'a ninth arbiter', '--json']
    const { effects } = JSON.parse(await send(opener, ...open))
    const decision = ['--decision', effects.decisionId]
    for (const [n, seat] of seats.slice(0, 4).entries())
      await send(seat, 'nvm', 'vote', ...decision, '--seat', `${n}`, '--choice', 'yes', '--reason', 'able')
    await clock((await now()) + 3 * DAY)
    await send(household, 'nvm', 'execute', ...decision)
    const { credentials } = await look('credential', 'show', latecomer.address)
    expect(credentials).to.have.length(1)
    expect(credentials[0]).to.include({ level: 3, state: 'valid', issuer: manifest().governance?.safe })
    const held = globSync(`credentials/${latecomer.address}-*.json`, { cwd: folder })
    expect(await look('credential', 'verify', ...held)).to.include({ verdict: 'valid' })
    expect((await look('nvm', 'seats')).arbiters.slice(-2)).to.containSubset([
      { arbiter: latecomer.address, standing: 'absent' },
      { arbiter: first.address, standing: 'sitting', issuer: manifest().governance?.safe },
    ])
  })

  it("hears a complaint, with a panel that drand's real number draws, and pays the compensation", async () => {
    await send(deployer, 'deploy', 'mint', household.address, '--amount', '10 nxUSD')
    await writeFile(file('claim.txt'), 'The rain took my roof.\n')
    await clock(FILED_AT - 3) // the approval is a block of its own
    const claim = ['--respondent', insurer.address, '--compensation', '800 nxUSD', '--claim-file', 'claim.txt']
    await send(household, 'complaint', 'open', ...claim)
    const advance = ['complaint', 'advance', '1']
    await clock(FILED_AT + 3 * DAY)
    await send(household, ...advance)
    expect((await refusal(household, ...advance)).code).to.equal('draw-not-ready')
    await clock(SIGNED_AT)
    expect((await refusal(household, ...advance)).message).to.include(`/public/${quicknet.round},`)
    await send(household, ...advance, '--signature', quicknet.signature)

    const drawn: { arbiter: Address }[] = (await look('complaint', 'show', '1')).seats
    const panel = arbiters.filter(({ address }) => drawn.some(({ arbiter }) => arbiter === address))
    expect(panel).to.have.length(3)
    const vote = ({ address }: Person) => ['1', '--file', `${address}.json`]
    for (const arbiter of panel)
      await send(arbiter, 'complaint', 'commit', ...vote(arbiter), '--uphold', '3', '--reasons-file', 'claim.txt')
    for (const arbiter of panel) await send(arbiter, 'complaint', 'reveal', ...vote(arbiter))
    await send(household, ...advance)
    await clock((await now()) + 3 * DAY)
    await send(household, ...advance)
    await send(office, 'complaint', 'collect', household.address)
    // three quarters of the claim from the commons, and the bond
    expect(await balanceOf(household)).to.equal(610n * UNIT)
  })

  it('does not count an arbiter whose credential was revoked', async () => {
    expect((await refusal(office, 'credential', 'revoke', '8', '--reason', 'spite')).message).to.include('issue')
    await send(arbiters[7] ?? office, 'credential', 'revoke', '8', '--reason', 'retired')
    // the case before took 150 from the reserve
    expect(await missing()).to.have.keys('appeals', 'reserve')
  })

  it('shares its chain with a second network, whose parameters name an EAS and a limit', async () => {
    const attestations = await createEas()
    const parameters = { version: 1, asset: 'test token', attestations, complaints: { compensationLimit: '7 nxUSD' } }
    await writeFile(file('parameters.json'), JSON.stringify(parameters))
    const deploy = ['deploy', '--parameters', 'parameters.json', '--manifest', 'second.json', '--json']
    const printed: { missing: Finding[] } = JSON.parse(await send(deployer, ...deploy))
    const second = readManifest(file('second.json'))
    expect(second.funding?.attestations).to.equal(attestations)
    expect(second.deployedAtBlock).to.be.above(manifest().deployedAtBlock)
    const found = Object.fromEntries(printed.missing.map(({ check, found }) => [check, found]))
    expect(found).not.to.have.any.keys('EAS')
    expect(found['limit']).to.include('; 7 nxUSD is announced')
    expect(found['bonds']).to.include('must post 10000 nxUSD')
  })

  it('calls nothing fine that it cannot read', async () => {
    writeManifest(file('wrong.json'), { ...manifest(), commons: insurer.address })
    const { stdout } = await attempt(deployer, 'doctor', '--manifest', 'wrong.json')
    expect(stdout).to.match(/\? commons +not checked: /)
    expect(stdout).to.match(/✓ arbiters /)
    const contracts = { ...manifest().contracts, CoverPools: insurer.address, CoverProducts: insurer.address }
    writeManifest(file('wrong.json'), { ...manifest(), contracts })
    expect((await attempt(deployer, 'doctor', '--manifest', 'wrong.json')).stdout)
      .to.match(/\? pools +not checked: /)
      .and.match(/! brake +the code of CoverProducts.* is of no release/)
      .and.not.include('✓ contracts')
    writeManifest(file('wrong.json'), {
      ...manifest(),
      governance: { ...governanceOf(manifest()), safe: insurer.address },
    })
    const listed = await attempt(deployer, 'doctor', '--keys', '--manifest', 'wrong.json')
    expect(listed.status).to.equal(75)
    expect(listed.stdout)
      .to.match(/^seat\n.*\n +\? not read: /m)
      .and.match(new RegExp(`^reviewer\\n.*\\n +${office.address}: the round`, 'm'))
    const unread = await attempt(deployer, 'doctor', '--manifest', 'nowhere.json', '--json')
    expect([unread.status, JSON.parse(unread.stdout).ok]).to.deep.equal([75, false])
  })
})

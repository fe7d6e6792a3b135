import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { planDeclared } from '@nexus/actions/action'
import { sendCalls } from '@nexus/actions/send-calls'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { createValues } from '@nexus/cli/node/values/values'
import { openChain, openNetwork } from '@nexus/cli/shared/network'
import { type ApplyDeps, applyNetwork, planNetwork } from '@nexus/deploy/apply/apply'
import { createJsonSchema } from '@nexus/deploy/apply/schema'
import { serveSite } from '@nexus/deploy/site/serve'
import { announceCommittee } from '@nexus/governance/committee/actions'
import { planNextCommittee } from '@nexus/governance/committee/next'
import { listCredentials, listIssuers } from '@nexus/governance/credentials'
import { getRequiredRole } from '@nexus/governance/required-role'
import { readSeats } from '@nexus/governance/seats'
import { DAY } from '@nexus/kit/time'
import { openKey } from '@nexus/runtime/keys/keystore'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { expect } from 'chai'
import {
  type Address,
  concat,
  erc20Abi,
  getAddress,
  type Hex,
  parseEther,
  parseGwei,
  parseSignature,
  serializeCompactSignature,
  signatureToCompactSignature,
  toFunctionSelector,
  toHex,
  zeroHash,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { type Inbox, startInbox } from '../../support/inbox.ts'
import { deployMock } from '../../support/mocks.ts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

const USD = 1_000_000n
const keyAt = (n: number) => toHex(n + 1_000, { size: 32 })
const person = (n: number) => privateKeyToAccount(keyAt(n)).address
const admin = privateKeyToAccount(keyAt(0))
const RPC_KEY = 'madeUpEndpointKey'
const HOOK_KEY = 'madeUpWebhookKey'
const seats = [1, 2, 3, 4, 5, 6].map(n => ({ name: `Seat ${n}`, owner: person(n), until: `2029-0${n}-01` }))

describe('plan and apply', () => {
  let chain: PlainNode
  let root: string
  let deps: ApplyDeps
  let inbox: Inbox
  let site: Awaited<ReturnType<typeof serveSite>>

  const at = (name: string) => path.join(root, name)
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const edit = (changes: object) =>
    writeFileSync(at('network.json'), JSON.stringify({ ...read('network.json'), ...changes }))
  const plan = () => planNetwork(deps, at('network.json'))
  const apply = (say = (_: string) => {}) =>
    applyNetwork(deps, { fileName: at('network.json'), account: admin, say, confirm: async () => true })
  const nonce = () => chain.client.getTransactionCount({ address: admin.address })
  const accountAt = (folder: string) => getAddress(`0x${read(`${folder}/keystore.json`).address}`)
  const tokens = (account: Address) =>
    chain.client.readContract({
      address: read('manifest.json').assets.nxUSD,
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [account],
    })
  const passDays = async (days: number) => chain.moveTo(Number((await chain.client.getBlock()).timestamp) + days * DAY)
  const listFiles = () => globSync('**', { cwd: root }).filter(name => statSync(at(name)).isFile())
  const snapshot = async () => [
    await nonce(),
    ...listFiles()
      .map(name => `${name} ${statSync(at(name)).mtimeMs}`)
      .sort(),
  ]

  async function run(line: string, signer = 0, more = {}): Promise<string> {
    const env = {
      ...more,
      HOME: root,
      NEXUS_EVENT_CACHE: 'off',
      NEXUS_RPC: chain.url,
      NEXUS_MANIFEST: 'manifest.json',
      NEXUS_KEY_ENV: 'KEY',
      KEY: keyAt(signer),
    }
    const { status, stdout, stderr } = await nexus(line.split(' '), { cwd: root, env })
    expect(status, `${line}: ${stderr}`).to.equal(0)
    return stdout
  }
  async function expectRefusal(changes: object, message: string): Promise<void> {
    const original = readFileSync(at('network.json'))
    edit(changes)
    const before = await snapshot()
    expect(
      await apply().then(
        () => 'applied',
        (error: Error) => error.message,
      ),
    ).to.include(message)
    expect(await snapshot()).to.deep.equal(before)
    writeFileSync(at('network.json'), original)
  }
  async function expectNothingToDo(): Promise<void> {
    const before = await snapshot()
    expect((await apply()).done).to.deep.equal([])
    expect(await snapshot()).to.deep.equal(before)
  }
  async function readCommittee() {
    const registry = { address: read('manifest.json').registry, abi: evidenceRegistryAbi } as const
    const version = await chain.client.readContract({ ...registry, functionName: 'currentConfigVersion' })
    return (await chain.client.readContract({ ...registry, functionName: 'configuration', args: [version] }))[0]
  }

  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-apply-'))
    chain = await startPlainNode({
      rich: seats.map(({ owner }) => owner),
      blockTime: 3_600,
      startsAt: Date.parse('2027-02-01') / 1_000,
    })
    await chain.request('evm_setAutomine', true)
    inbox = await startInbox()
    deps = {
      client: await openChain({ rpc: chain.url }),
      rpcUrls: [`${chain.url}/?key=${RPC_KEY}`],
      vault: { folder: at('.nexus/payees'), keyFile: at('.nexus/payees.key') },
      openNetwork: manifest => openNetwork({ rpc: chain.url, manifest }),
      // The main job with the installed package has the real pages.
      async buildPages(scratch) {
        mkdirSync(scratch)
        writeFileSync(path.join(scratch, 'index.html'), '<!doctype html>')
        return scratch
      },
      createHelmValues: dir => createValues({ dir, secrets: false }, () => {}),
    }
    await run(`deploy init --organisation Mutual --token test --site http://127.0.0.1:7410 --admin ${admin.address}`)
    writeFileSync(at('hook'), `http://127.0.0.1:7409/${HOOK_KEY}\n`, { mode: 0o600 })
    edit({
      alerts: { webhook: { urlFile: 'hook' } },
      officers: { [person(30)]: { webhook: { urlFile: 'hook' } } },
      arbiters: { accounts: [person(10), person(11)], until: '2030-01-01' },
    })
  })
  after(async () => {
    await Promise.all([chain?.stop(), site?.stop(), inbox?.stop()])
    rmSync(root, { recursive: true, force: true })
  })

  it('writes a file that fits the published JSON Schema', () => {
    const published = JSON.parse(readFileSync('standards/network.schema.json', 'utf8'))
    expect(published, 'copy the one that `nexus deploy init` writes').to.deep.equal(
      JSON.parse(JSON.stringify(createJsonSchema())),
    )
    const isValid = new Ajv2020({ validateFormats: false }).compile(read('network.schema.json'))
    expect([isValid(read('network.json')), isValid({ ...read('network.json'), operators: [] })]).to.deep.equal([
      true,
      false,
    ])
  })

  it('refuses a wrong file before it sends or writes anything', async () => {
    const { operators, rules } = read('network.json')
    await expectRefusal({ operators: operators.slice(1) }, 'at least 4')
    await expectRefusal({ operators: [...operators, { name: 'fifth' }] }, 'operators.4.url is missing')
    await expectRefusal({ operators: [...operators, operators[0]] }, 'two operators are named operator-1')
    await expectRefusal({ chain: { id: 10, publicRpc: [chain.url] } }, 'is for chain 10')
    await expectRefusal(
      { chain: { id: 31_337, publicRpc: [`${chain.url}/v3/0123456789abcdef0123456789abcdef`] } },
      'chain.publicRpc.0 seems to contain a key',
    )
    await expectRefusal({ token: person(9) }, 'no contract at')
    await expectRefusal({ admin: person(9) }, 'but the admin')
    await expectRefusal({ rules: { ...rules, operatorBond: '100 nxUSD' } }, 'at most a tenth of the bond: 10 nxUSD')
    await expectRefusal({ rules: { ...rules, disputeBond: '5 DAI' } }, 'rules.disputeBond: wrong token')
    await expectRefusal({ settings: { keeper: { chain: { pollMs: 'fast' } } } }, 'settings.keeper.chain.pollMs')
    await expectRefusal({ seats: seats.map(seat => ({ ...seat, owner: person(1) })) }, 'two seats have the same owner')
    await expectRefusal({ rules: { ...rules, challengeWindow: '10 minutes' } }, 'rules.challengeWindow must be')
    await expectRefusal({ arbiters: { accounts: [], until: '2030-02-30' } }, 'arbiters.until')
    const feeds = { rain: { url: `${chain.url}/rain?access_key=MADEUPKEY0123456789abcdef`, period: 'day' } }
    await expectRefusal({ feeds }, 'the value of "access_key" looks like a key')
    await expectRefusal({ feeds, funding: { gas: '1', disputes: 0 } }, 'remove funding.disputes')
    await expectRefusal({}, 'nothing was sent: send at least')
  })

  it('refuses a token that takes a fee, is paused or returns false, before it spends gas', async () => {
    for (const [name, functionName, args, message] of [
      ['FeeToken', 'setFeeBps', [10n], '99.9 HOST arrive when 100 HOST are sent'],
      ['PausedToken', 'setPaused', [true], 'HOST refuses to move 100 HOST'],
      ['BlacklistToken', 'setBlacklisted', [`0x${'70'.repeat(20)}`, true, 1], 'HOST refuses to move 100 HOST'],
    ] as const) {
      const token = await deployMock(chain.url, keyAt(1), name)
      await token.send('mint', admin.address, 500n * USD)
      await token.send(functionName, ...args)
      await expectRefusal({ token: token.address }, message)
    }
  })

  it('draws arbiters by blocks in the practice world, and asks no beacon', async () => {
    const init = `deploy init practice/network.json --organisation Mutual --token test --site http://127.0.0.1:7410`
    await run(`${init} --admin ${admin.address}`, 0, { NEXUS_PRACTICE: 'on' })
    expect(read('practice/network.json').settings.keeper.drandUrls).to.deep.equal([])
    const { permanent } = await planNetwork(deps, at('practice/network.json'))
    expect(permanent.join()).to.include('arbiters: by blocks')
    rmSync(at('practice'), { recursive: true })
  })

  it('warns of a mirror under a misspelt name', async () => {
    const mirror = { kind: 'http', baseUrl: chain.url, licence: 'CC-BY-4.0' }
    edit({ sources: { openmeteo: mirror, 'nasa-power': mirror } })
    expect((await plan()).warnings.join())
      .to.include('sources.openmeteo counts as')
      .and.not.include('sources.nasa')
    edit({ sources: {} })
  })

  it('needs only the funding that it names, and pays nobody twice when it is cut off', async () => {
    const { shortfall, cost, permanent } = await plan()
    expect(cost.assets).to.equal((4n * 10_000n + 4n * 500n) * USD)
    expect(permanent.join()).to.include('2 days').and.include('10000 nxUSD').and.include('arbiters: by time')
    await chain.request('anvil_setBalance', admin.address, toHex(shortfall?.wei ?? 0n))
    for (const label of ['CoverPools', 'fund operator-2', 'post the bond of operator-3', 'announce the committee']) {
      const stop = (line: string) => line.startsWith(label) && expect.fail('cut off')
      expect(await apply(stop).catch((error: Error) => error.message), label).to.include('cut off')
    }
    expect((await apply()).left.changes).to.deep.equal([])
    const operators = [1, 2, 3, 4].map(n => accountAt(`node/operator-${n}`))
    expect(await readCommittee()).to.have.members(operators)
    expect(await tokens(admin.address)).to.equal(958_000n * USD)
    for (const address of [...operators, accountAt('node/keeper')])
      expect(await chain.client.getBalance({ address })).to.equal(parseEther(read('network.json').funding.gas))
    await expectNothingToDo()
    await chain.request('anvil_setBalance', admin.address, toHex(parseEther('10')))
  })

  it('lets the admin overrule a panel’s findings', async () => {
    const network = await openNetwork({ rpc: chain.url, manifest: at('manifest.json') })
    for (const signature of ['overrule(bytes32,bytes32)', 'overruleAll(uint32,bytes32)']) {
      const hearings = network.manifest.contracts?.['EvidenceHearings'] ?? expect.fail()
      const required = await getRequiredRole(network, hearings, toFunctionSelector(signature))
      expect(required, signature).to.deep.equal({ role: 'RULING', holders: [admin.address] })
    }
  })

  it('refuses to change what is fixed, or to share a port or a key', async () => {
    const { rules, operators } = read('network.json')
    await expectRefusal({ rules: { ...rules, challengeWindow: '1 day' } }, 'has fixed rules.challengeWindow')
    await expectRefusal({ operators: operators.with(0, { ...operators[0], name: 'fresh' }) }, 'would share port 7421')
    await expectRefusal(
      { seats: [{ ...seats[0], owner: accountAt('node/keeper') }, ...seats.slice(1)] },
      'is a key on a node',
    )
    await expectRefusal({ seats: seats.map(seat => ({ ...seat, until: '2040-01-01' })) }, 'within five years')
  })

  it('never makes a lost key again, even without its lock file', async () => {
    for (const lost of [
      ['node/operator-2/passphrase'],
      ['node/keeper'],
      ['node', 'operators.json'],
      ['node/operator-3', 'network.lock.json'],
    ]) {
      for (const name of lost) renameSync(at(name), at(`${name}.away`))
      await expectRefusal({}, 'never makes a key again')
      for (const name of lost) renameSync(at(`${name}.away`), at(name))
    }
  })

  it('keeps its observatories in any order of operators, and notices a lost or moved site', async () => {
    const original = read('network.json')
    edit({ operators: original.operators.toReversed(), site: { url: 'http://127.0.0.1:7408' } })
    renameSync(at('site'), at('site.away'))
    const { changes, warnings } = await plan()
    renameSync(at('site.away'), at('site'))
    edit(original)
    expect(changes.join()).not.to.include('observatory')
    expect(warnings.join()).to.include('restore site/stores/').and.include('keep serving http://127.0.0.1:7410')
  })

  it('pays no more for gas than the plan said, or than --max-fee', async () => {
    async function setBaseFee(gwei: string) {
      await chain.request('anvil_setNextBlockBaseFeePerGas', toHex(parseGwei(gwei)))
      await chain.request('evm_mine')
      return true
    }
    await chain.request('anvil_setBalance', accountAt('node/keeper'), '0x0')
    const before = await nonce()
    const options = { fileName: at('network.json'), account: admin, say() {}, confirm: () => setBaseFee('100') }
    expect(await applyNetwork(deps, options).catch(error => error.code)).to.equal('fees-too-high')
    expect(await nonce()).to.equal(before)
    await applyNetwork({ ...deps, maxFee: 102 }, options)
    const { transactions } = await chain.client.getBlock({ includeTransactions: true })
    expect(transactions.map(one => one.maxFeePerGas)).to.deep.equal([parseGwei('102')])
    await setBaseFee('0.1')
  })

  it('takes back only its own settings', async () => {
    await run(`operator allow --source own=${chain.url} --config node/operator-1/relayer.json`)
    edit({ sources: { 'open-meteo': { kind: 'http', baseUrl: chain.url, licence: 'CC-BY-4.0' } } })
    const { revisions } = read('node/node.json')
    expect((await apply()).left.warnings.join()).not.to.include('restart the node')
    expect(
      Object.keys(revisions).filter(name => revisions[name] === read('node/node.json').revisions[name]),
    ).to.deep.equal(['keeper'])
    edit({ port: 7_401 })
    expect((await plan()).warnings.join()).to.include('restart the node')
    edit({ port: 7_400 })
    expect(read('node/operator-1/relayer.json').sources).to.have.keys('own', 'open-meteo')
    edit({ sources: {} })
    await apply()
    expect(read('node/operator-1/relayer.json').sources).to.have.keys('own')
  })

  it('keeps every secret out of the site and the files for Compose and Helm', async () => {
    const { site: served } = read('network.json')
    edit({ run: 'helm', site: { url: served.url } })
    await apply()
    expect(read('values.json').services['operator-4'].existingSecret).to.equal('nexus-operator-4')
    await expectNothingToDo()
    edit({ run: 'compose', site: served })
    await apply()
    const mounts = [...readFileSync(at('operate/node.yaml'), 'utf8').matchAll(/"source":"([^"]+)"/g)]
    expect(mounts.map(([, source]) => source)).to.deep.equal([at('node'), at('site')])
    const passphrase = readFileSync(at('node/operator-1/passphrase'), 'utf8')
    const secrets = [RPC_KEY, HOOK_KEY, passphrase.trim(), btoa(passphrase), 'PRIVATE KEY', 'ciphertext']
    const secretFiles = listFiles().filter(name => secrets.some(secret => readFileSync(at(name)).includes(secret)))
    expect(secretFiles.filter(name => !name.startsWith('node/'))).to.deep.equal(['hook'])
    expect(readFileSync(at('.gitignore'), 'utf8')).to.equal('/admin/\n/node/\n/contacts.*\n/backup.key\n/hook\n')
    expect(read('node/node.json').alerts.webhook.url).to.include(HOOK_KEY)
  })

  it('serves the site, and nothing beside it', async () => {
    const local = { host: '127.0.0.1', port: 0 }
    site = await serveSite(at('site'), local)
    symlinkSync(at('hook'), at('site/link'))
    const status = async (name: string) => (await fetch(`${site.url}/${name}`)).status
    expect(await Promise.all(['', 'nexus.json', '..%2fhook', 'link', 'network'].map(status))).to.deep.equal([
      200, 200, 404, 404, 404,
    ])
    expect(await serveSite(root, local).catch(error => error.code)).to.equal('publishes-keys')
  })

  it('writes no Safe of an officer for which the admin could sign alone', async () => {
    mkdirSync(at('other'))
    const said = await run(
      `deploy init other/network.json --organisation Mutual --token test --site ${site.url} --owners ${[1, 2, 3].map(person)} --officer ${person(4)} --officer ${[5, 6].map(person)}`,
    )
    expect(said).to.include('"officer-1" must apply once with her own key')
    const { admin, safes } = read('other/network.json')
    expect(safes['officer-1']).to.deep.include({ owners: [person(4)], threshold: 1 })
    expect(safes['officer-2']).to.deep.include({ owners: [person(5), person(6), admin], threshold: 2 })
    rmSync(at('other'), { recursive: true })
  })

  it("waits for a partner's own bond, retires the leaver, and gets the first bonds back", async () => {
    const join = `node join ${site.url} --organisation University --url https://127.0.0.1:7520 --public-url http://127.0.0.1:7510 --dir partner --json`
    const { operator } = JSON.parse(await run(join))
    expect(JSON.parse(await run(join)).operator).to.equal(operator)
    const { operators } = read('network.json')
    writeFileSync(at('forged.json'), JSON.stringify({ ...read('partner/relayer/card.json'), organisation: 'Ministry' }))
    await expectRefusal({ operators: operators.with(0, { card: 'forged.json' }) }, 'was changed')

    edit({ operators: operators.with(0, { card: 'partner/relayer/card.json' }) })
    const [, command = ''] = /nexus (operator bond .*)/.exec((await apply()).left.waits.join('\n')) ?? []
    expect(await tokens(admin.address)).to.equal(958_000n * USD)
    edit({ operators: operators.with(0, { card: 'partner/relayer/card.json', sponsored: true }) })
    expect((await plan()).cost.assets, 'a sponsor can step in later').to.equal(40_500n * USD)
    edit({ operators: operators.with(0, { card: 'partner/relayer/card.json' }) })
    await run(`deploy mint ${person(1)} --amount 10000nxUSD --yes`, 1)
    await run(`${command} --yes`, 1)
    const refused = await plan()
    expect(refused.waits.join()).to.include(`not announced: the bond of "University" was paid by ${person(1)}`)
    expect(refused.changes.join()).not.to.match(/post|announce/)
    edit({ committeeNumber: 3 })
    expect((await plan()).waits.join(), 'another ID has no bond yet').to.include('--number 3')
    edit({ committeeNumber: undefined, bondPayers: [person(1)] })
    const { changes, waits } = await plan()
    expect(changes.join()).to.include(`with the bond of "University" paid by ${person(1)}`)
    expect(changes.filter(text => text.startsWith('post a second bond of 10000 nxUSD'))).to.have.length(3)
    expect(waits.join()).to.include('the first bonds return 60 days later, at about 2027-04-04')
    await apply()
    expect(read('node/node.json').roles).to.have.property('operator-1')
    const announced = read('network.json')
    edit({ operators })
    expect((await plan()).warnings.join()).to.include('this replaces committee 2')
    edit(announced)

    await passDays(3)
    const heldWei = await chain.client.getBalance(admin)
    await apply()
    const returnedWei = (await chain.client.getBalance(admin)) - heldWei
    expect(Number(returnedWei) / Number(parseEther(announced.funding.gas))).to.be.within(0.95, 1)
    await expectNothingToDo()
    expect(await readCommittee())
      .to.include(getAddress(operator))
      .and.not.include(accountAt('node/operator-1'))
    expect(read('node/node.json').roles).not.to.have.property('operator-1')
    expect(read('site/network/operators.json')).to.have.length(5)
    expect(await tokens(admin.address)).to.equal((958_000n - 30_000n + 500n) * USD)
    await passDays(60)
    await run(`operator leave --operator ${accountAt('node/operator-1')} --yes`)
    await apply()
    expect(await tokens(admin.address)).to.equal((928_500n + 40_000n) * USD)
  })

  it('adds a watcher for the contacts, and keeps their addresses out of all that is published', async () => {
    await expectRefusal({ contacts: 'people.csv' }, 'people.csv, which does not exist')
    writeFileSync(at('people.csv'), 'seat,account,email\n0,,chair@union.example\n')
    await expectRefusal({ contacts: 'people.csv' }, 'there is no mail server')
    const rows = [`0,,${inbox.alerts.webhook.url}/chair`, `,operator-2,${inbox.alerts.webhook.url}/chair`]
    writeFileSync(at('people.csv'), ['seat,account,webhook', ...rows].join('\n'))
    edit({ contacts: 'people.csv', alerts: inbox.alerts, settings: { watcher: { heartbeatHours: 1 } } })
    const { changes, warnings } = await plan()
    expect(changes).to.include.members([
      'add people.csv to .gitignore',
      'tell 2 seats and accounts of their duties, as people.csv says',
    ])
    expect(warnings.find(text => text.includes('nobody tells')))
      .to.include(`arbiter ${person(10)}`)
      .and.include(`operator ${accountAt('node/operator-3')}`)
      .and.not.include(accountAt('node/operator-2'))
    await apply()
    await expectNothingToDo()
    const holders = listFiles().filter(name => readFileSync(at(name)).includes('/chair'))
    expect(holders).to.have.members(['people.csv', 'node/watcher/contacts.json'])
    const { files } = createValues({ dir: at('node'), secrets: true }, () => {}).services['watcher'] ?? {}
    expect(files).to.have.keys('watch.json', 'contacts.json', 'manifest.json')
    const command = read('node/node.json').roles.watcher
    expect(await nexus([...command, '--once'], { cwd: at('node'), env: { HOME: root } })).to.include({ status: 0 })
    expect(inbox.take().filter(({ kind }) => kind === 'heartbeat')).to.have.length(3)
  })

  it('hands over, and then writes decisions that the seats can execute', async () => {
    const [named, stray, puppet] = [person(20), person(21), person(22)]
    await chain.request('anvil_setBalance', stray, toHex(parseEther('1')))
    await run(`credential issuer add ${stray} --yes`)
    await run(`credential issue ${puppet} --until 2030-01-01 --reason friend --yes`, 21)
    edit({ seats, arbiterIssuers: [named] })
    expect((await plan()).warnings.join('\n'))
      .to.include(`${named} alone can choose arbiters`)
      .and.include(`the hand-over removes ${stray}`)
      .and.include(`to confirm as an arbiter: ${person(10)} has not joined`)
      .and.include(`to confirm as an arbiter: ${puppet} has not joined, and still could: credential 3, from ${stray}`)
      .and.include('nexus credential revoke NUMBER')
      .and.include(`the admin keeps: payer of an operator's bond (the bond of 0x`)
      .and.include('the admin keeps: the keys of 3 of 4 operators, in its node. They are a quorum')
      .and.not.include('the admin keeps: removed issuer')
    const { left } = await apply()
    const { safe } = read('site/network/manifest.json').governance
    const readIssuers = async () =>
      (await listIssuers(await deps.openNetwork(at('manifest.json')))).map(one => one.issuer)
    expect(await readIssuers()).to.deep.equal([named, safe])
    expect(read('node/watcher/manifest.json').governance.safe).to.equal(safe)
    for (const doctor of ['doctor --manifest manifest.json', 'node doctor --config node/watcher/watch.json']) {
      const { stdout } = await nexus(doctor.split(' '), { cwd: root, env: { HOME: root, NEXUS_RPC: chain.url } })
      expect(stdout, doctor).to.include(
        'nobody tells these of their duties: seat 1, seat 2, seat 3, seat 4, seat 5, op',
      )
    }
    expect(left.waits.join()).to.include(`confirm the arbiters ${person(10)}, ${person(11)} with`)
    expect(left.warnings.join()).to.include(`the seats have not confirmed an arbiter: ${puppet}`)
    await expectNothingToDo()

    edit({
      operators: read('network.json').operators.with(0, { name: 'operator-5', url: 'https://127.0.0.1:7425' }),
      arbiters: { accounts: [person(11), person(12)], until: '2030-01-01' },
      arbiterIssuers: [],
      seats: seats.with(5, { name: 'Bank', owner: person(7), until: '2030-01-01' }),
    })
    await apply()
    await passDays(1)
    expect((await apply()).done).to.deep.equal(['write decisions/committee-urgent.json'])
    await expectNothingToDo()
    const decisions: Hex[] = []
    for (const [n, topic] of ['committee', 'arbiters', 'issuers', 'seats'].entries()) {
      const opened = await run(`nvm open --seat ${n} --calls decisions/${topic}.json --reason agreed --yes`, n + 1)
      const id = /decision: (\w+)/.exec(opened)?.[1] as Hex
      for (const seat of [0, 1, 2, 3, 4])
        await run(`nvm vote --decision ${id} --seat ${seat} --choice yes --reason agreed --yes`, seat + 1)
      decisions.push(id)
    }
    await passDays(8)
    expect(await run(`nvm show --decision ${decisions[0]}`))
      .to.include(`${admin.address} → ${accountAt('node/operator-5')}`)
      .and.not.include('unknown accounts')
    for (const id of decisions) await run(`nvm execute --decision ${id} --yes`)
    await passDays(8)
    await apply()
    expect(existsSync(at('decisions/committee.json'))).to.equal(false)
    await expectNothingToDo()
    const network = await deps.openNetwork(at('manifest.json'))
    expect(await readCommittee()).to.include(accountAt('node/operator-5'))
    expect((await readSeats(network))[5]?.owner).to.equal(person(7))
    const valid = (await listCredentials(network)).filter(({ state }) => state === 'valid')
    expect(valid.map(({ holder, issuer }) => [holder, issuer])).to.deep.equal([
      [puppet, stray],
      [person(12), safe],
      [person(11), safe],
    ])
    expect(await readIssuers()).to.deep.equal([safe])
  })

  it("names a stranger's bond in the seats' decision, refuses it, and gives the next proposal another ID", async () => {
    const network = await deps.openNetwork(at('manifest.json'))
    const operators = await readCommittee()
    const activeFrom = Number((await chain.client.getBlock()).timestamp) + 30 * DAY
    const { to, data } = await planNextCommittee(network, { operators, activeFrom })
    writeFileSync(at('again.json'), JSON.stringify([{ to, data }]))
    const opened = await run('nvm open --seat 0 --calls again.json --reason again --yes', 1)
    const decision = /decision: (\w+)/.exec(opened)?.[1] as Hex
    await run(`deploy mint ${person(2)} --amount 10000nxUSD --yes`, 2)
    await run(`operator bond --decision ${decision} --operator ${operators[0]} --yes`, 2)
    expect(await run(`nvm show --decision ${decision}`)).to.include(`by giving notice: ${person(2)}`)
    const announce = (payers?: string) =>
      planDeclared({ chain: network, account: person(1) }, announceCommittee, { decision, payers }).catch(
        error => error.code,
      )
    expect([await announce(), await announce(person(2))]).to.deep.equal(['unknown-payer', 'bonds-missing'])
    expect((await planNextCommittee(network, { operators, activeFrom })).data).not.to.equal(data)
  })

  it('says that a proof has closed the committee, and spends nothing on the keys that lied', async () => {
    const network = await deps.openNetwork(at('manifest.json'))
    const liars = ['node/operator-5', 'node/operator-2'].sort((a, b) =>
      Number(BigInt(accountAt(a)) - BigInt(accountAt(b))),
    )
    const keys = await Promise.all(
      liars.map(name =>
        openKey({ keystoreFile: at(`${name}/keystore.json`), passphraseFile: at(`${name}/passphrase`) }),
      ),
    )
    const header = toHex(3n << 32n, { size: 32 }) // of committee 3
    async function signReport(aepId: Hex) {
      const hash = await chain.client.readContract({
        address: network.manifest.registry,
        abi: evidenceRegistryAbi,
        functionName: 'reportDigest',
        args: [zeroHash, aepId, zeroHash, header],
      })
      const signed = await Promise.all(keys.map(({ account }) => account.sign?.({ hash })))
      const compact = signed.map(one =>
        serializeCompactSignature(signatureToCompactSignature(parseSignature(one ?? '0x'))),
      )
      return { feedId: zeroHash, aepId, receiptsRoot: zeroHash, header, signatures: concat(compact) }
    }
    const args = [await signReport(keyAt(1)), await signReport(keyAt(2))]
    await sendCalls({ network, account: admin, abi: [] }, [
      {
        label: 'accuse',
        address: read('manifest.json').operatorBonds,
        abi: evidenceBondsAbi,
        functionName: 'accuseEquivocation',
        args,
      },
    ])
    await chain.request('anvil_setBalance', accountAt('node/operator-2'), '0x0')
    const { changes, warnings, waits } = await plan()
    expect(changes).to.deep.equal([])
    expect(warnings.join()).to.include('committee 3 is closed').and.include('operator-2 has lost a bond')
    expect(waits.join()).to.include('20000 nxUSD of bonds for committee 3 return')

    const replace = (n: number) =>
      edit({
        operators: read('network.json').operators.with(n, { name: `new-${n}`, url: `https://127.0.0.1:743${n}` }),
      })
    replace(0)
    expect((await plan()).cost.assets).to.equal(500n * USD)
    replace(1)
    expect((await plan()).cost.assets).to.equal(41_000n * USD)
  })
})

import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { planDeclared } from '@nexus/actions/action'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { openChain, openNetwork } from '@nexus/cli/shared/network'
import { type ApplyDeps, applyNetwork, planNetwork } from '@nexus/deploy/apply/apply'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { addCallWords } from '@nexus/governance/call-words'
import { listIssuers } from '@nexus/governance/credentials'
import { asRailReads, decodeCalls } from '@nexus/governance/decode'
import { warningLines } from '@nexus/governance/effects/read'
import { cancelRecovery } from '@nexus/governance/officers/duties'
import { safeAbi } from '@nexus/governance/safe'
import { messageText } from '@nexus/kit/message'
import { DAY } from '@nexus/kit/time'
import { checkSignature } from '@nexus/payments/store/onchain/signature'
import { describeAdminKeys } from '@nexus/payout/control/admin-keys'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import {
  type Address,
  createPublicClient,
  createWalletClient,
  decodeFunctionData,
  encodeFunctionData,
  erc20Abi,
  getAddress,
  type Hex,
  http,
  keccak256,
  parseAbi,
  parseEther,
  toHex,
  zeroHash,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { listDuties } from '../../../services/lib/src/duties/list.ts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'
import { eventually } from '../../support/process.ts'
import { startWeb3Signer } from '../../support/web3signer.ts'

const USD = 1_000_000n
const keyAt = (n: number) => toHex(n + 2_000, { size: 32 })
const accountAt = (n: number) => privateKeyToAccount(keyAt(n))
const person = (n: number) => accountAt(n).address
const [ANA, BEN, CY, DI, DEPLOYER, OFFICER, SUCCESSOR, OPERATOR, KEEPER] = [10, 11, 12, 13, 14, 15, 16, 20, 21]
const COMMITTED = ['network.json', 'network.lock.json', 'manifest.json', 'operators.json', 'decisions']
type Machine = 'server' | 'laptop'

describe('a network whose admin is a Safe', () => {
  let chain: PlainNode
  let root: string
  let deps: ApplyDeps
  let remote: Awaited<ReturnType<typeof startWeb3Signer>>
  let safe: Address

  const at = (name: string, machine: Machine = 'server') => path.join(root, machine, name)
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const edit = (changes: object, name = 'network.json') =>
    writeFileSync(at(name), JSON.stringify({ ...read(name), ...changes }))
  const draftName = () => `decisions/safe-${safe.slice(0, 10)}.json`
  function push(from: Machine, to: Machine): void {
    for (const name of COMMITTED) {
      rmSync(at(name, to), { recursive: true, force: true })
      if (existsSync(at(name, from))) cpSync(at(name, from), at(name, to), { recursive: true })
    }
  }
  const applyOn = (machine: Machine, who?: number, callsFile?: string, say = (_: string) => {}) =>
    applyNetwork(deps, {
      fileName: at('network.json', machine),
      account: who === undefined ? undefined : accountAt(who),
      callsFile,
      say,
      confirm: async () => true,
    })
  /** With only the files in version control. */
  async function apply(who: number, callsFile?: string) {
    push('server', 'laptop')
    const result = await applyOn('laptop', who, callsFile)
    push('laptop', 'server')
    return result
  }
  async function run(line: string, who = DEPLOYER): Promise<string> {
    const env = {
      HOME: root,
      NEXUS_EVENT_CACHE: 'off',
      NEXUS_RPC: chain.url,
      NEXUS_MANIFEST: 'manifest.json',
      NEXUS_KEY_ENV: 'KEY',
      KEY: keyAt(who),
    }
    const { status, stdout, stderr } = await nexus(line.split(' '), { cwd: at(''), env })
    expect(status, `${line}: ${stderr}`).to.equal(0)
    return stdout
  }
  const now = async () => Number((await chain.client.getBlock()).timestamp)
  const tokens = (account: Address) =>
    chain.client.readContract({
      address: read('manifest.json').assets.nxUSD,
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [account],
    })
  const ownersOf = (address: Address) => chain.client.readContract({ address, abi: safeAbi, functionName: 'getOwners' })
  const readIssuers = async () =>
    (await listIssuers(await deps.openNetwork(at('manifest.json')))).map(one => one.issuer)
  async function rolesOf(account: Address): Promise<bigint[]> {
    const roles = new Set<bigint>()
    for (const { eventName, args } of await chain.client.getContractEvents({
      address: read('manifest.json').accessManager,
      abi: accessManagerAbi,
      fromBlock: 0n,
      strict: true,
    }))
      if (eventName === 'RoleGranted' && args.account === account) roles.add(args.roleId)
      else if (eventName === 'RoleRevoked' && args.account === account) roles.delete(args.roleId)
    return [...roles]
  }
  async function readCommittee() {
    const registry = { address: read('manifest.json').registry, abi: evidenceRegistryAbi } as const
    const version = await chain.client.readContract({ ...registry, functionName: 'currentConfigVersion' })
    return (await chain.client.readContract({ ...registry, functionName: 'configuration', args: [version] }))[0]
  }

  before(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-keys-'))
    mkdirSync(at(''))
    const rich = [0, 1, 2, 3, BEN, CY, DI, DEPLOYER, OFFICER].map(person)
    chain = await startPlainNode({ rich, blockTime: 3_600, startsAt: Date.parse('2027-02-01') / 1_000 })
    await chain.request('evm_setAutomine', true)
    remote = await startWeb3Signer([OPERATOR, KEEPER].map(keyAt))
    deps = {
      client: await openChain({ rpc: chain.url }),
      rpcUrls: [`${chain.url}/?key=firstEndpointKey`],
      vault: { folder: at('payees'), keyFile: at('payees.key') },
      openNetwork: manifest => openNetwork({ rpc: chain.url, manifest }),
      async buildPages(scratch) {
        mkdirSync(scratch)
        writeFileSync(path.join(scratch, 'index.html'), '<!doctype html>')
        return scratch
      },
      createHelmValues: () => ({}),
    }
    await run(
      `deploy init --organisation Mutual --token test --site http://127.0.0.1:7410 --owners ${[ANA, BEN, CY].map(person)} --officer ${person(OFFICER)}`,
    )
    const { admin, operators } = read('network.json')
    safe = admin
    const [first, second] = remote.publicKeys.map(publicKey => ({ url: remote.url, publicKey }))
    edit({
      operators: operators.with(0, { ...operators[0], signer: first }),
      keeper: { signer: second },
      arbiters: { accounts: [person(30)], until: '2030-01-01' },
    })
    await chain.request('anvil_setBalance', safe, toHex(parseEther('10')))
    await applyOn('server', DEPLOYER)
    await applyOn('server', OFFICER) // makes her Safe recoverable
  })
  after(async () => {
    remote?.stop()
    await chain?.stop()
    rmSync(root, { recursive: true, force: true })
  })

  it('leaves the key that deployed without power', async () => {
    expect(await rolesOf(person(DEPLOYER))).to.deep.equal([])
    expect(await rolesOf(safe)).to.include(0n)
    expect(await ownersOf(safe)).to.have.members([ANA, BEN, CY].map(person))
  })

  it('tells the site whether one key can act alone', async () => {
    expect(await describeAdminKeys(deps.client, safe)).to.deep.equal([
      { key: 'control.safe', values: { account: safe, count: 2, size: 3 } },
    ])
    for (const account of [person(DI), read('network.json').safes['officer-1'].address])
      expect(await describeAdminKeys(deps.client, account)).to.deep.equal([
        { key: 'control.one-key', values: { account } },
      ])
  })

  it('posts the bonds once, when two owners have worked out the same calls', async () => {
    expect((await apply(ANA)).left.waits[0], 'she has no gas').to.include('1 of 2 signatures')
    const fundOthers = (wei: bigint) =>
      Promise.all([BEN, CY].map(who => chain.request('anvil_setBalance', person(who), toHex(wei))))
    await fundOthers(0n)
    const { done, left } = await apply(ANA)
    expect(done).to.deep.equal([])
    expect(left.shortfall?.text).to.include(person(BEN)).and.not.include(person(ANA))
    await fundOthers(left.shortfall?.wei ?? 0n)
    expect(await tokens(safe)).to.equal(1_000_000n * USD)
    const signed = readFileSync(at(draftName()))
    edit({ transactions: [{ to: person(ANA), value: '1', data: '0x' }] }, draftName())
    expect((await apply(BEN)).left.changes).to.deep.equal([])
    await fundOthers(parseEther('100'))
    expect(await chain.client.getBalance({ address: person(ANA) })).to.equal(0n)
    expect(await readCommittee())
      .to.have.length(4)
      .and.include(person(OPERATOR))
    expect(await readIssuers()).to.deep.equal([safe])

    writeFileSync(at(draftName()), signed)
    await apply(CY)
    expect(await tokens(safe)).to.equal((1_000_000n - 4n * 10_500n) * USD)
    expect(await chain.client.getBalance({ address: person(KEEPER) })).to.equal(
      parseEther(read('network.json').funding.gas),
    )
    expect(existsSync(at('node', 'laptop'))).to.equal(false)
  })

  it('takes a new endpoint without a key, and keeps it in one file', async () => {
    deps.rpcUrls = [`${chain.url}/?key=secondEndpointKey`]
    expect((await applyOn('server')).left.changes).to.deep.equal([])
    const holders = globSync('node/**/*.json', { cwd: at('') }).filter(name =>
      readFileSync(at(name)).includes('EndpointKey'),
    )
    expect(holders).to.deep.equal(['node/node.json'])
    expect(readRelayerConfig(at('node/operator-2/relayer.json')).chain.rpcUrls).to.deep.equal(deps.rpcUrls)
  })

  it("replaces an owner's lost key, and an officer's key only with her signature", async () => {
    const { safes } = read('network.json')
    const officer = safes['officer-1'].address
    safes.admin.owners = [BEN, CY, DI].map(person)
    safes['officer-1'].owners = [person(SUCCESSOR), safe]
    edit({ safes })
    await apply(BEN)
    await apply(CY)
    expect(await ownersOf(officer)).to.deep.equal([person(OFFICER)])
    expect((await apply(OFFICER)).left.changes).to.deep.equal([])
    expect(await ownersOf(safe)).to.have.members(safes.admin.owners)
    expect(await chain.client.readContract({ address: safe, abi: safeAbi, functionName: 'getThreshold' })).to.equal(2n)
    async function signsForOfficer(who: number) {
      const signature = await accountAt(who).signTypedData({
        domain: { chainId: 31_337, verifyingContract: officer },
        types: { SafeMessage: [{ name: 'message', type: 'bytes' }] },
        primaryType: 'SafeMessage',
        message: { message: keyAt(0) },
      })
      return (await checkSignature(deps, officer, keyAt(0), signature)) !== null
    }
    expect([await signsForOfficer(OFFICER), await signsForOfficer(SUCCESSOR)]).to.deep.equal([false, true])
  })

  it('sends the calls of another command, and counts no signature of other calls', async () => {
    const pay = (value: string) =>
      writeFileSync(at('calls.json'), JSON.stringify([{ to: person(31), value, data: '0x' }]))
    pay('5')
    await apply(BEN, at('calls.json'))
    const { signatures } = read(draftName()).draft
    pay('7')
    const { warnings } = await planNetwork(deps, at('network.json'), at('calls.json'))
    expect(warnings.join()).to.include(`${person(BEN)} must sign again`)
    await apply(DEPLOYER, at('calls.json'))
    edit({ draft: { ...read(draftName()).draft, signatures } }, draftName())
    expect((await apply(CY, at('calls.json'))).left.waits[0]).to.include('1 of 2')
    await apply(DI, at('calls.json'))
    expect(await chain.client.getBalance({ address: person(31) })).to.equal(7n)
  })

  it('pulls the brake with its reason, from printed or exported calls', async () => {
    const printed = await run('nvm brake --pause 1 --reason miscounted --as-calls', BEN)
    await run(`nvm brake --pause 1 --reason miscounted --unsigned brake.json --from ${safe}`)
    expect(JSON.parse(printed)).to.deep.equal([
      { to: read('brake.json').calls[0].to, data: read('brake.json').calls[0].data },
    ])
    edit({ from: person(BEN) }, 'brake.json')
    const { remedies } = await apply(BEN, at('brake.json')).catch(error => error)
    expect(remedies[0]).to.nested.include({ name: 'exportCalls', 'value.sender': safe })
    edit({ from: safe }, 'brake.json')
    await apply(BEN, at('brake.json'))
    writeFileSync(at('brake.json'), printed)
    const said: string[] = []
    for (const who of [BEN, DEPLOYER]) await applyOn('server', who, at('brake.json'), line => void said.push(line))
    expect(said.join()).to.match(/it has signed already.*it is no owner/)
    await apply(CY, at('brake.json'))
    expect(await run('pool show')).to.match(/^Deposits and sales of all pools are paused .*\s+reason +"miscounted"/)
  })

  /** It ends when its first transaction is mined. */
  async function interruptCalls(who: number): Promise<void> {
    const stop = (line: string) => /0x\w{64}$/.test(line) && expect.fail('cut off')
    expect(await applyOn('server', who, at('calls.json'), stop).catch(String)).to.include('cut off')
  }

  it("does not repeat the Safe's calls after an interruption", async () => {
    writeFileSync(at('calls.json'), JSON.stringify([{ to: person(32), value: '3', data: '0x' }]))
    await apply(BEN, at('calls.json'))
    await interruptCalls(CY)
    const sent = read('calls.json')
    writeFileSync(at('calls.json'), JSON.stringify([...sent, { to: person(33), value: '1', data: '0x' }]))
    expect(await apply(BEN, at('calls.json')).catch(String)).to.include('remove it from the file')
    writeFileSync(at('calls.json'), JSON.stringify(sent))
    expect((await apply(CY, at('calls.json'))).done.join()).to.include('has sent already')
    expect(await apply(BEN, at('calls.json')).catch(String)).to.include('were sent')
    expect(await chain.client.getBalance({ address: person(32) })).to.equal(3n)
  })

  it("names a revoked keeper's gas, and takes it back where its key is", async () => {
    const keeper = getAddress(read('network.lock.json').keys.keeper)
    await chain.request('anvil_setBalance', keeper, toHex(parseEther('20')))
    edit({ revokedKeys: [keeper], keeper: undefined })
    expect((await applyOn('server')).left.warnings.join()).to.include(`stays with the revoked ${keeper}`)
    await apply(BEN)
    expect((await apply(CY)).left.warnings.join()).to.include(`stays with the revoked ${keeper}`)
    const before = await chain.client.getBalance({ address: safe })
    expect((await applyOn('server', BEN)).left.warnings.join()).not.to.include(keeper)
    expect(Number((await chain.client.getBalance({ address: safe })) - before)).to.be.within(19.9e18, 20e18)
  })

  it('moves every role to another admin, which must act before the old one loses any', async () => {
    const roles = await rolesOf(safe)
    edit({ admin: person(DI) })
    expect((await apply(BEN)).left.warnings.join())
      .to.include(`stays with ${safe}: payer of an operator's bond`)
      .and.include(`40000 nxUSD of bonds for committee 1 can return only to ${safe}`)
    await apply(CY)
    expect(await rolesOf(safe)).to.have.members(roles)
    await apply(DI)
    expect(await rolesOf(person(DI))).to.have.members(roles)
    expect([await rolesOf(safe), await readIssuers()]).to.deep.equal([[], []])
  })

  it("sends each of a key's calls once, through interruptions and a corrected file", async () => {
    const pay = (...values: number[]) =>
      writeFileSync(
        at('calls.json'),
        JSON.stringify(values.map(value => ({ to: person(33), value: `${value}`, data: '0x' }))),
      )
    pay(1, 1, 10)
    await interruptCalls(DI)
    await interruptCalls(DI)
    pay(1, 1, 100)
    await apply(DI, at('calls.json'))
    expect(await chain.client.getBalance({ address: person(33) })).to.equal(102n)
    expect(globSync('calls.json*', { cwd: at('') })).to.deep.equal(['calls.json.sent'])
  })

  const [FIRST, SECOND, HEIR, STRANGER] = [40, 41, 42, 43]
  const officerSafe = (): Address => read('network.json').safes['officer-2'].address
  function editOfficer(changes: object): void {
    const { safes } = read('network.json')
    edit({ safes: { ...safes, 'officer-2': { ...safes['officer-2'], ...changes } } })
  }
  async function modulesOf(address: Address) {
    const args = [toHex(1, { size: 20 }), 9n] as const
    return (await chain.client.readContract({ address, abi: safeAbi, functionName: 'getModulesPaginated', args }))[0]
  }

  describe("the recovery of an officer's Safe", () => {
    const abi = [
      ...JSON.parse(readFileSync('test/generated/artifacts/TimelockController.json', 'utf8')).abi,
      ...safeAbi,
      ...parseAbi(['function execTransactionFromModule(address, uint256, bytes, uint8)']),
    ]
    const encode = (functionName: string, ...args: unknown[]) => encodeFunctionData({ abi, functionName, args })
    const network = () => deps.openNetwork(at('manifest.json'))
    const plan = () => planNetwork(deps, at('network.json'))
    let timelock: Address

    async function succeeds(who: number, { to, data }: { to: Address; data: Hex }, gas = 3_000_000n) {
      const wallet = createWalletClient({ account: accountAt(who), transport: http(chain.url) })
      const hash = await wallet.sendTransaction({ to, data, gas, chain: null })
      return (await chain.client.waitForTransactionReceipt({ hash, pollingInterval: 20 })).status === 'success'
    }
    const byManager = (data: Hex) => ({
      to: read('manifest.json').accessManager,
      value: 0n,
      data: encodeFunctionData({ abi: accessManagerAbi, functionName: 'execute', args: [timelock, data] }),
    })
    const schedule = (to: Address, calls: Hex[], seconds = 90 * DAY) =>
      encode(
        'scheduleBatch',
        calls.map(() => to),
        calls.map(() => 0n),
        calls,
        zeroHash,
        zeroHash,
        seconds,
      )
    async function readDuties() {
      const { duties, unread } = await listDuties(await network(), officerSafe())
      expect(unread).to.deep.equal([])
      return duties
    }

    before(async () => {
      for (const who of [FIRST, SECOND, STRANGER])
        await chain.request('anvil_setBalance', person(who), toHex(parseEther('1')))
      editOfficer({ owners: [FIRST, SECOND].map(person), threshold: 2 })
      editOfficer({ address: /"(0x\w+)"/.exec(`${await plan().catch(String)}`)?.[1] })
      await applyOn('server', DI)
    })

    it('comes with the Safes of a new file, which must not share their key', async () => {
      expect(await modulesOf(read('network.json').safes['officer-1'].address)).to.have.length(1)
      const line = `deploy init other.json --organisation Mutual --token test --site http://127.0.0.1:7410 --owners ${[ANA, BEN].map(person)}`
      const refusal = await run(`${line} --officer ${person(FIRST)} --officer ${person(FIRST).toLowerCase()}`).catch(
        String,
      )
      expect(refusal).to.include('one person could sign for both')
      expect(existsSync(at('other.json'))).to.equal(false)
    })

    it('needs the owners of an existing Safe, before which the admin cannot start the delay', async () => {
      editOfficer({ recoverable: true })
      expect((await apply(FIRST)).left.warnings.join()).to.include('"officer-2" cannot be recovered until')
      timelock = read(`decisions/safe-${officerSafe().slice(0, 10)}.json`).transactions[0].to
      expect(await succeeds(DI, byManager(schedule(timelock, [encode('updateDelay', 0)])))).to.equal(false)
      expect(await modulesOf(officerSafe())).to.deep.equal([])
      await apply(SECOND)
      expect(await modulesOf(officerSafe())).to.deep.equal([timelock])
    })

    it("is not open to a stranger or an earlier admin, and the admin cannot hurry it or take the officer's veto", async () => {
      const shorten = encode('updateDelay', 0)
      const proposal = schedule(timelock, [shorten])
      for (const who of [STRANGER, DEPLOYER, FIRST])
        for (const call of [{ to: timelock, data: proposal }, byManager(proposal)])
          expect(await succeeds(who, call)).to.equal(false)
      const unseat = encode('revokeRole', keccak256(toHex('CANCELLER_ROLE')), officerSafe())
      for (const data of [shorten, unseat, schedule(timelock, [shorten], 90 * DAY - 1)])
        expect(await succeeds(DI, byManager(data))).to.equal(false)

      expect(await succeeds(DI, byManager(proposal))).to.equal(true)
      expect((await readDuties()).map(({ task }) => task.key)).to.deep.equal(['officer.otherTask'])
      expect((await apply(DI)).done.join()).to.include('which the file does not ask for')
      expect(await readDuties()).to.deep.equal([])
    })

    it('tells voters the new owners, and explains nothing that does more', async () => {
      const reader = await network()
      const inSafe = (data: Hex, operation = 0) =>
        encode('execTransactionFromModule', officerSafe(), 0, data, operation)
      async function warningsOf(call: Hex) {
        const proposal = byManager(schedule(officerSafe(), [call, inSafe(encode('changeThreshold', 1))]))
        return warningLines(
          await addCallWords(reader, await decodeCalls(asRailReads(reader.manifest), [proposal])),
        ).join()
      }
      const add = encode('addOwnerWithThreshold', person(HEIR), 1)
      expect(await warningsOf(inSafe(add))).to.include(`after 90 days, unless it cancels; new owners: ${person(HEIR)}`)
      for (const call of [inSafe(add, 1), inSafe(encode('enableModule', person(HEIR)))])
        expect(await warningsOf(call)).to.include('cannot explain')
    })

    it('tells the officer, whose owners cancel it together, and is not proposed again unasked', async () => {
      editOfficer({ owners: [person(HEIR)], threshold: 1, recovery: '2027-02-01' })
      await apply(DI)
      const [duty = expect.fail()] = await readDuties()
      expect(messageText(duty.task)).to.include(`New owners: ${person(HEIR)}`)
      expect(duty.deadline).to.equal((await now()) + 90 * DAY)
      const { input } = duty.action
      for (const who of [STRANGER, FIRST])
        expect(await succeeds(who, { to: timelock, data: encode('cancel', input['operation']) })).to.equal(false)
      async function cancel(who: number) {
        const { calls } = await planDeclared({ chain: await network(), account: person(who) }, cancelRecovery, input)
        for (const call of calls) await succeeds(who, { to: call.address, data: encodeFunctionData(call) })
        return (await readDuties()).length
      }
      expect(await cancel(STRANGER).catch(String)).to.include('Only the Safe and its owners')
      expect([await cancel(FIRST), await cancel(SECOND)]).to.deep.equal([1, 0])
      const { changes, warnings } = await plan()
      expect(changes).to.deep.equal([])
      expect(warnings.join()).to.include('"officer-2" was cancelled')
    })

    it('gives the Safe to the successor after 90 days of silence, however little gas a stranger sends', async () => {
      editOfficer({ recovery: '2027-02-02' })
      await apply(DI)
      const { timestamp, transactions } = await chain.client.getBlock({ includeTransactions: true })
      const sent = decodeFunctionData({ abi: accessManagerAbi, data: transactions[0]?.input ?? '0x' })
      const { args = [] } = decodeFunctionData({ abi, data: sent.args[1] as Hex })
      const execution = { to: timelock, data: encode('executeBatch', ...args.slice(0, -1)) }
      await chain.moveTo(Number(timestamp) + 90 * DAY - 3_600)
      expect(await succeeds(STRANGER, execution)).to.equal(false)
      await chain.moveTo(Number(timestamp) + 90 * DAY)
      const client = createPublicClient({ transport: http(chain.url, { retryCount: 0 }) })
      let gas = 60_000n
      while (gas < 400_000n && !(await client.call({ ...execution, gas }).catch(() => false))) gas += 2_000n
      expect(await succeeds(STRANGER, execution, gas)).to.equal(true)
      expect(await ownersOf(officerSafe())).to.deep.equal([person(HEIR)])
      expect((await plan()).changes).to.deep.equal([])
    })

    it('ends with all that is scheduled when the Safe opts out, also if it opts in again', async () => {
      await chain.request('anvil_setBalance', person(HEIR), toHex(parseEther('1')))
      expect(await succeeds(DI, byManager(schedule(timelock, [encode('updateDelay', 0)])))).to.equal(true)
      for (const recoverable of [false, true]) {
        editOfficer({ recoverable, recovery: undefined })
        await apply(HEIR)
      }
      expect(await modulesOf(officerSafe()))
        .to.have.length(1)
        .and.not.include(timelock)
      expect(await readDuties()).to.deep.equal([])
    })
  })

  describe('later (deep)', () => {
    it('goes from one key to another, and back', async () => {
      const roles = await rolesOf(person(DI))
      for (const [old, next] of [
        [DI, DEPLOYER],
        [DEPLOYER, DI],
      ] as const) {
        edit({ admin: person(next) })
        for (const who of [old, next]) await apply(who)
        expect(await rolesOf(person(next))).to.have.members(roles)
        expect(await rolesOf(person(old))).to.deep.equal([])
      }
    })

    it('warns of what a lost disk would take, once the site is public', async () => {
      const { site } = read('network.json')
      edit({ site: { ...site, url: 'https://cover.example.org' } })
      const { warnings } = await planNetwork(deps, at('network.json')).finally(() => edit({ site }))
      expect(warnings.join()).to.include('makes no backups').and.include('a "store" in S3')
    })

    function replaceOperator(n: number) {
      edit({
        operators: read('network.json').operators.with(n, { name: `new-${n}`, url: `https://127.0.0.1:743${n}` }),
      })
      return getAddress(read('network.lock.json').keys[`operator-${n + 1}`])
    }

    it('goes from a key to a Safe, survives a mistyped admin, and replaces an operator', async () => {
      edit({ admin: person(99) })
      await apply(DI)
      edit({ admin: safe })
      const leaver = replaceOperator(1)
      await applyOn('server')
      await apply(DI)
      await chain.moveTo((await now()) + DAY / 2)
      await apply(BEN)
      expect([await rolesOf(person(DI)), await rolesOf(person(99))]).to.deep.equal([[], []])
      await chain.moveTo((await now()) + 3 * DAY)
      expect(await readCommittee()).not.to.include(leaver)
    })

    it("hands over to the seats, once the admin has left the officer's Safe", async () => {
      edit({ seats: [0, 1, 2, 3, 4, 5].map(n => ({ name: `Seat ${n}`, owner: person(n), until: '2029-01-01' })) })
      const { changes, waits } = await planNetwork(deps, at('network.json'))
      expect(changes.join()).not.to.include('hand every power')
      expect(waits.join()).to.include('take it out of safes.officer-1.owners')
      const { safes } = read('network.json')
      safes['officer-1'].owners = [person(SUCCESSOR)]
      edit({ safes })
      for (const who of [DI, BEN, CY, DI, BEN]) await apply(who)
      expect(await ownersOf(safes['officer-1'].address)).to.deep.equal([person(SUCCESSOR)])
      const seats = read('manifest.json').governance.safe
      expect(await rolesOf(safe)).to.deep.equal([])
      expect(await rolesOf(seats)).to.include(0n)
      expect(await ownersOf(seats)).to.have.members([0, 1, 2, 3, 4, 5].map(person))
    })

    it('has a leaked key out in four days and six hours, with a successor that is ready meanwhile', async () => {
      const leaver = replaceOperator(2)
      await applyOn('server')
      const noticedAt = await now()
      for (const who of [BEN, CY]) await apply(who)
      const { done } = await applyOn('server', BEN) // only the server has the earlier leaver's key
      expect(done.join()).to.include('take back 500 nxUSD from operator-2')
      const config = readRelayerConfig(at('node/new-2/relayer.json'))
      const alone = { ...config, tls: undefined, network: undefined, listen: { host: '127.0.0.1', port: 0 } }
      const relayer = await startRelayer(alone, { log: silentLog })
      await eventually(
        'the successor to be ready',
        async () => (await fetch(`${relayer.url}/ready`)).ok || undefined,
      ).finally(relayer.stop)

      const opened = await run('nvm open --seat 0 --calls decisions/committee-urgent.json --reason leaked --yes', 0)
      const id = /decision: (\w+)/.exec(opened)?.[1]
      for (const seat of [0, 1, 2, 3])
        await run(`nvm vote --decision ${id} --seat ${seat} --choice yes --reason agreed --yes`, seat)
      await chain.moveTo((await now()) + 2 * DAY)
      expect((await planNetwork(deps, at('network.json'))).changes).to.deep.equal([])
      await run(`nvm execute --decision ${id} --yes`)
      await chain.moveTo(noticedAt + 4.25 * DAY)
      expect(await readCommittee()).not.to.include(leaver)
    })

    it('lets the seats, and no longer the admin, recover a Safe that opted in before the hand-over', async () => {
      const { safes } = read('network.json')
      const { address } = Object.assign(safes['officer-1'], { owners: [person(HEIR)], recovery: '2027-06-01' })
      edit({ safes })
      await apply(BEN)
      const name = `decisions/recovery-${address.slice(0, 10)}.json`
      const canSend = (account: Address) => chain.client.call({ ...read(name)[0], account }).then(Boolean, () => false)
      expect([await canSend(safe), await canSend(read('manifest.json').governance.safe)]).to.deep.equal([false, true])
      const opened = await run(`nvm open --seat 0 --calls ${name} --reason silent --yes`, 0)
      const id = /decision: (\w+)/.exec(opened)?.[1]
      expect(await run(`nvm show --decision ${id}`))
        .to.include('constitutional')
        .and.include(`new owners: ${person(HEIR)}`)
      await chain.request('anvil_setBalance', person(4), toHex(parseEther('1')))
      for (const seat of [0, 1, 2, 3, 4])
        await run(`nvm vote --decision ${id} --seat ${seat} --choice yes --reason agreed --yes`, seat)
      await chain.moveTo((await now()) + 7 * DAY)
      await run(`nvm execute --decision ${id} --yes`)
      await chain.moveTo((await now()) + 90 * DAY)
      await apply(BEN)
      expect(await ownersOf(address)).to.deep.equal([person(HEIR)])
    })
  })
})

/** A bridge on a book, and the real contract and committee. The test plays the provider, by reading and writing its files. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { suite } from '@nexus/practice/local/suite'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { createLog, silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { encodeFunctionData, type Hex, keccak256, parseAbi, parseEther, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import type { PlannedCall } from '../../../../services/actions/src/planned-call.ts'
import { buildRun } from '../../../../services/cover/src/runs/build.ts'
import { openCall } from '../../../../services/cover/src/runs/calls.ts'
import { buildMembers, type NewLine } from '../../../../services/cover/src/runs/formats.ts'
import { accountOf, sourceIdOf } from '../../../../services/cover/src/runs/groups.ts'
import { runsOf } from '../../../../services/cover/src/runs/reader.ts'
import { markRail } from '../../../../services/cover/src/runs/rule.ts'
import { runTypedData } from '../../../../services/cover/src/runs/run.ts'
import { type Running, startBridge } from '../../../../services/payments/src/bridge/bridge.ts'
import { startMember } from '../../../../services/payments/src/bridge/member.ts'
import {
  bridgeSchema,
  type MemberConfig,
  memberSchema,
} from '../../../../services/payments/src/formats/config/bridge.ts'
import { currencyHex, linePaymentId, railHex } from '../../../../services/payments/src/formats/orders/order.ts'
import { openLists } from '../../../../services/payments/src/payouts/list-store/client.ts'
import { listKey } from '../../../../services/payments/src/payouts/list-store/protocol.ts'
import { bookVault } from '../../../../services/payments/src/people/vault/book-vault.ts'
import { openBook } from '../../../../services/payments/src/people/vault/set-up-book.ts'
import { createVaultKey } from '../../../../services/payments/src/people/vault/vault.ts'
import { depositCalls } from '../../../../services/payments/src/store/onchain/contract.ts'
import { findOrders } from '../../../../services/payments/src/store/orders.ts'
import { sendAndWait } from '../../../support/anvil.ts'
import { eventually } from '../../../support/process.ts'
import { startRecords } from '../../cli/records.ts'
import { seller } from '../premiums/seller.ts'

export const DAY = 86_400
/** Each person is owed one, and gets 100 shillings. */
export const TOKEN = 10n ** 6n
const { officer, manager, operators, deployer } = accounts
const log = process.env['BRIDGE_LOG'] ? createLog('test', 'info') : silentLog

export const alarm = (code: string): Promise<string> =>
  eventually(code, async () => listAlarms().find(one => one.code === code)?.message)

export async function startRunsBridge(pollMs = 100, { isMarked = false } = {}) {
  const world = await startRecords()
  const { file, rpc, clock } = world
  const { chainId, fiatOrders, registry, deployedAtBlock: fromBlock, payoutRuns = expect.fail() } = world.manifest
  const asset = world.manifest.assets['nxUSD'] ?? expect.fail()
  await suite(rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
  await clock.moveBy(30 * DAY)
  await sendAndWait(rpc, deployer, { to: seller.address, value: parseEther('1') })
  const send = (call: Omit<PlannedCall, 'label'>, from: Account = deployer) =>
    sendAndWait(rpc, from, { to: call.address, data: encodeFunctionData(call) })
  const mint = (to: Hex, assets: bigint) =>
    send({
      address: asset,
      abi: parseAbi(['function mint(address, uint256)']),
      functionName: 'mint',
      args: [to, assets],
    })

  const places = { vault: { folder: file('payees'), keyFile: file('payees.key') }, book: file('book') }
  createVaultKey(places.vault.keyFile)
  let store = openBook(places)
  let vault = bookVault(store, places.vault)

  async function configure(who: Account, name: string) {
    const account = { keystoreFile: file(`${name}.json`), passphraseFile: file(`${name}.pass`) }
    await writeKeystore(who, account.keystoreFile, account.passphraseFile)
    const chain = {
      chainId,
      rpcUrls: [world.chain.url],
      fiatOrders,
      payoutRuns,
      registry,
      fromBlock,
      confirmations: 1,
      pollMs,
      timeoutMs: 300_000, // all members share this process
      idleMs: 2 * pollMs,
    }
    return { account, chain, listen: { port: 0 }, databaseFile: file(`${name}.db`) }
  }
  const paymentsIn = (folder: string) => ({ template: 'mobile-money', folder: file(folder) })
  const members: Running[] = []
  const memberConfigs: MemberConfig[] = []
  for (const [n, operator] of operators.slice(0, 5).entries()) {
    const config = memberSchema.parse({
      ...(await configure(operator, `member-${n}`)),
      providers: [{ address: seller.address, payments: paymentsIn('seen') }],
      turnMs: 3_600_000,
      unpaidFile: file('unpaid.txt'),
      lists: { publishers: [listKey(vault).address] },
    })
    memberConfigs.push(config)
    members.push(await startMember(config, { log }))
  }
  const [firstConfig = expect.fail()] = memberConfigs
  const urls = members.map(({ url }) => url)
  const network = { client: rpc.client, manifest: { ...world.manifest, publicStores: urls, listStores: urls } }
  const lists = openLists(network, vault)
  const reader = runsOf(network, lists)
  const config = bridgeSchema.parse({
    ...(await configure(seller, 'bridge')),
    ...places,
    payments: paymentsIn('files'),
    members: urls,
    accepts: [{ asset, decimals: 6, rate: '100' }],
    purpose: 'Maize',
  })
  let bridge: Running | undefined
  let provider: Account = seller
  let [people, reports] = [0, 0]
  const at = { address: payoutRuns, abi: payoutRunsAbi }

  function register(person: string, to = `+2547${person.padStart(8, '1')}`) {
    const entry = {
      person,
      to,
      name: 'Ann',
      bank: '',
      town: '',
      country: '',
      consent: 'forms',
      by: 'Olive',
      at: new Date().toISOString(),
    }
    return { person, payee: vault.addSync(entry), member: vault.recipientKey(person) }
  }

  /** The text of all files that the provider has got. */
  const readSent = (): string =>
    existsSync(file('files/in'))
      ? readdirSync(file('files/in'))
          .filter(name => /^payments.*csv$/.test(name))
          .map(name => readFileSync(file(`files/in/${name}`), 'utf8'))
          .join()
      : ''

  /** Makes a run for a list of new people. @param changes by line */
  async function draft(count: number, changes: Record<number, Partial<NewLine>> = {}) {
    const listed = store.atomically(() => Array.from({ length: count }, () => register(`${++people + 100_000}`)))
    const group = buildMembers(
      zeroHash,
      listed.map(({ member }) => ({ member, assets: 1n })),
    )
    await lists.publish(group)
    const origin = { kind: 'list', id: group.root.hash } as const
    const payer = { initiator: officer.address, approver: manager.address, asset }
    await mint(accountOf(payoutRuns, { ...payer, id: sourceIdOf(origin) }), BigInt(count) * TOKEN)
    await clock.moveBy(600) // runs with the same deadlines are checked against each other
    const sendBy = Number((await rpc.client.getBlock()).timestamp) + 20 * DAY
    const terms = {
      ...payer,
      provider: provider.address,
      currency: currencyHex('KES'),
      rail: isMarked ? markRail(railHex('spreadsheet')) : railHex('spreadsheet'),
      sendBy,
      answerBy: sendBy + 60 * DAY,
    }
    const lines = listed.map(({ member, payee }, n) => ({
      member,
      payee,
      origin: origin.id,
      assets: TOKEN,
      amount: 10_000n,
      reference: 0,
      replaces: zeroHash,
      ...changes[n],
    }))
    const built = await buildRun(await reader.read(), terms, [origin], lines)
    const { runId } = built
    const paymentOf = (line: number) => linePaymentId(runId, line)
    const rows = () =>
      findOrders(store, 'run_id = ?', runId).sort((a, b) => Number(a.line?.number) - Number(b.line?.number))
    const sign = ({ privateKey }: Account) =>
      privateKeyToAccount(privateKey).signTypedData(runTypedData(chainId, payoutRuns, built.run))
    const until = (what: string, isSo: () => boolean) => eventually(what, async () => isSo() || undefined)
    return {
      ...built,
      listed,
      rows,
      paymentOf,
      async open({ isPublished = true } = {}) {
        if (isPublished) await lists.publish(built.list)
        await send(openCall(payoutRuns, built, { initiator: await sign(officer), approver: await sign(manager) }))
      },
      /** How often the provider has got each line. */
      timesSent: () => listed.map((_, line) => readSent().split(paymentOf(line)).length - 1),
      handed: (...numbers: number[]) =>
        until(`the handover of ${numbers}`, () => numbers.every(n => rows()[n]?.isHanded)),
      reaches: (states: string) =>
        until(
          states,
          () =>
            rows()
              .map(({ state }) => state)
              .join(' ') === states,
        ),
      anchored: (...numbers: number[]) => until(`a verdict on ${numbers}`, () => numbers.every(n => rows()[n]?.aepId)),
      /** One report of the provider. `files` is the bridge's folder, and `seen` the members'. */
      answer(statuses: Record<number, string>, folders = ['seen', 'files']) {
        const name = `report-${1_000 + ++reports}.csv`
        const cells = Object.entries(statuses).map(
          ([line, status]) => `${paymentOf(Number(line))},${status},100,${name}`,
        )
        for (const folder of folders) {
          mkdirSync(file(`${folder}/out`), { recursive: true })
          writeFileSync(file(`${folder}/out/${name}`), ['Reference,Status,Amount,Report', ...cells].join('\n'))
        }
      },
      /** In whole tokens. */
      async totals() {
        const { paidAssets, returnedAssets, heldAssets } = await rpc.client.readContract({
          ...at,
          functionName: 'progressOf',
          args: [runId],
        })
        return {
          paid: Number(paidAssets / TOKEN),
          returned: Number(returnedAssets / TOKEN),
          held: Number(heldAssets / TOKEN),
        }
      },
    }
  }

  async function stopBridge(): Promise<void> {
    await bridge?.stop()
    bridge = undefined
  }

  return {
    world,
    network,
    config,
    at,
    urls,
    lists,
    reader,
    send,
    mint,
    draft,
    readSent,
    stopBridge,
    store: () => store,
    async startBridge(): Promise<string> {
      bridge ??= await startBridge(config, { log })
      return bridge.url
    },
    /** The bridge is stopped afterwards. */
    async whileClosed(work: () => unknown) {
      await stopBridge()
      store.close()
      await work()
      store = openBook(places)
      vault = bookVault(store, places.vault)
    },
    firstConfig,
    stopMember: () => members[0]?.stop(),
    /** The quorum needs this member. */
    async restartMember(changes: Partial<typeof firstConfig> = {}) {
      await members[0]?.stop()
      const listen = { ...firstConfig.listen, port: Number(new URL(`${urls[0]}`).port) }
      members[0] = await startMember({ ...firstConfig, listen, ...changes }, { log })
    },
    /** The bridge is stopped afterwards. */
    async replaceKey(next: Account) {
      await stopBridge()
      const formerAccounts = bridgeSchema.shape.formerAccounts.parse([provider.address])
      provider = next
      Object.assign(config, { formerAccounts, account: (await configure(next, 'successor')).account })
      const providers = memberSchema.shape.providers.parse([
        { address: next.address, formerAccounts, payments: paymentsIn('seen') },
      ])
      for (const [n, member] of memberConfigs.entries()) {
        await members[n]?.stop()
        const listen = { ...member.listen, port: Number(new URL(`${urls[n]}`).port) }
        members[n] = await startMember({ ...member, listen, providers }, { log })
      }
    },
    async deposit(tokens: number) {
      await mint(deployer.address, BigInt(tokens) * TOKEN)
      for (const call of depositCalls(world.manifest, provider.address, asset, BigInt(tokens) * TOKEN, payoutRuns))
        await send(call)
    },
    readDeposit: async () =>
      Number(
        (await rpc.client.readContract({ ...at, functionName: 'balanceOf', args: [asset, seller.address] })) / TOKEN,
      ),
    async stop() {
      await stopBridge()
      for (const member of members) await member.stop()
      store.close()
      await world.stop()
    },
  }
}
export type RunsBridge = Awaited<ReturnType<typeof startRunsBridge>>

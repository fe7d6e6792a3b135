import { mkdirSync, writeFileSync } from 'node:fs'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { suite } from '@nexus/practice/local/suite'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, keccak256, parseEther } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { startBridge } from '../../../../services/payments/src/bridge/bridge.ts'
import { startMember } from '../../../../services/payments/src/bridge/member.ts'
import { bridgeSchema, memberSchema } from '../../../../services/payments/src/formats/config/bridge.ts'
import { recipientIdOf } from '../../../../services/payments/src/formats/orders/order.ts'
import {
  listUndecided,
  proposeDecision,
  requireProposal,
  signDecision,
} from '../../../../services/payments/src/payouts/payout-decisions.ts'
import { decisionTypedData } from '../../../../services/payments/src/people/payees/decision-message.ts'
import { openBook } from '../../../../services/payments/src/people/vault/set-up-book.ts'
import { createVaultKey, openVault } from '../../../../services/payments/src/people/vault/vault.ts'
import { readInboxes } from '../../../../services/payments/src/store/onchain/contract.ts'
import { signingChain } from '../../../../services/payments/src/store/onchain/signature.ts'
import { findOrders } from '../../../../services/payments/src/store/orders.ts'
import { sendAndWait } from '../../../support/anvil.ts'
import { eventually } from '../../../support/process.ts'
import { startRecords } from '../../cli/records.ts'
import { poolsOn, seller } from '../premiums/seller.ts'

const { officer, manager, operators, deployer } = accounts

describe("the officers' decisions, through a running bridge and committee (long)", () => {
  const stops: (() => unknown)[] = []
  after(async () => {
    for (const stop of stops.reverse()) await stop()
  })

  it('confirm one contradictory payout and return another, without any decisions.csv', async () => {
    const world = await startRecords()
    stops.push(world.stop)
    const { file, manifest, rpc } = world
    const { chainId, fiatOrders, registry, deployedAtBlock: fromBlock } = manifest
    await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await world.clock.moveBy(30 * 86_400)
    const payments = { template: 'mobile-money', folder: file('files') }
    async function service(who: typeof seller) {
      const account = { keystoreFile: file(`${who.address}.json`), passphraseFile: file(`${who.address}.pass`) }
      await writeKeystore(who, account.keystoreFile, account.passphraseFile)
      const chain = {
        chainId,
        rpcUrls: [world.chain.url],
        fiatOrders,
        registry,
        fromBlock,
        confirmations: 1,
        pollMs: 300,
      }
      return { account, chain, listen: { port: 0 }, databaseFile: file(`${who.address}.db`) }
    }
    const members: string[] = []
    for (const operator of operators) {
      const config = { ...(await service(operator)), providers: [{ address: seller.address, payments }] }
      const member = await startMember(memberSchema.parse(config), { log })
      stops.push(member.stop)
      members.push(member.url)
    }
    const places = { vault: { folder: file('payees'), keyFile: file('payees.key') }, book: file('book') }
    createVaultKey(places.vault.keyFile)
    const store = openBook(places)
    stops.push(store.close)
    const vault = openVault(places.vault.folder, places.vault.keyFile)
    const network = { client: rpc.client, manifest }
    const recipientOf = (person: string) => ({
      initiator: officer.address,
      approver: manager.address,
      id: vault.recipientKey(person),
    })
    const at = new Date().toISOString()
    const people = ['1', '2']
    for (const person of people)
      await vault.add({
        person,
        name: 'Ann',
        to: `+25471234502${person}`,
        bank: '',
        town: '',
        country: '',
        consent: 'forms',
        by: 'Olive',
        at,
      })
    for (const to of await readInboxes(network, people.map(recipientOf).map(recipientIdOf)))
      await poolsOn(rpc, world).mint(to, 10n ** 6n)
    await poolsOn(rpc, world).mint(seller.address, 10n ** 7n)
    for (const { address: to } of [seller, manager]) await sendAndWait(rpc, deployer, { to, value: parseEther('1') })
    await world.act(seller, 'fiat', 'deposit', '10 nxUSD')
    const inVault = ['--vault', places.vault.folder, '--vault-key', places.vault.keyFile]
    const order = `fiat order --approver ${manager.address} --provider ${seller.address} --template mobile-money --rate 100 --key-env THE_KEY`
    await world.nexus(officer, ...order.split(' '), '--out', file('orders.json'), ...inVault, ...world.on)
    await world.act(manager, 'fiat', 'approve', file('orders.json'), '--rate', '100', ...inVault)
    const accepts = [{ asset: manifest.assets['nxUSD'], decimals: 6, rate: '100' }]
    const config = { ...(await service(seller)), ...places, payments, members, accepts, purpose: 'Maize' }
    stops.push((await startBridge(bridgeSchema.parse(config), { log })).stop)
    await eventually('both payouts', async () => findOrders(store, 'is_handed = 1')[1])

    const orders = findOrders(store, 'is_handed = 1')
    mkdirSync(file('files/out'), { recursive: true })
    for (const status of ['Completed', 'Failed'])
      writeFileSync(
        file(`files/out/${status}.csv`),
        ['Reference,Status,Amount', ...orders.map(({ paymentId }) => `${paymentId},${status},100`)].join('\n'),
      )
    await eventually('both contradictions', async () => listUndecided(store, Date.now())[1])
    const chain = signingChain(network)
    for (const [n, known] of orders.entries()) {
      const recipient = recipientOf(vault.get(known.order.payee)?.person ?? '')
      proposeDecision(store, known, {
        recipient,
        result: n === 0 ? 'paid' : 'unpaid',
        reason: 'statement',
        by: 'Olive',
        at,
      })
      for (const [role, { privateKey }] of [
        ['initiator', officer],
        ['approver', manager],
      ] as const) {
        const message = decisionTypedData(chain, known, requireProposal(store, known, role))
        const signature: Hex = await privateKeyToAccount(privateKey).signTypedData(message)
        await signDecision({ store, chain }, known, { officer: role, by: role, signature })
      }
    }
    await eventually("the committee's answer", async () => {
      await world.clock.moveBy(3_600)
      return findOrders(store, "state = 'paid'")[0]
    })
    expect(findOrders(store, 'is_handed = 1').map(({ state }) => state)).to.deep.equal(['paid', 'returned'])
  })
})

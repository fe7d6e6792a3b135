import { readFileSync } from 'node:fs'
import { expect } from 'chai'
import { Contract, ContractFactory, concat, TypedDataEncoder, Wallet, ZeroAddress } from 'ethers'
import { ethers, hash, networkHelpers } from '../evidence/world.ts'
import { deployOrders, idOf, OWED, State } from './world.ts'

/** As Safe's authors ship it. */
async function deploySafePart(name: string): Promise<Contract> {
  const url = import.meta.resolve(`@safe-global/safe-smart-account/build/artifacts/contracts/${name}.json`)
  const { abi, bytecode } = JSON.parse(readFileSync(new URL(url), 'utf8'))
  const [deployer] = await ethers.getSigners()
  return (await new ContractFactory(abi, bytecode, deployer).deploy()) as Contract
}

const keyOf = (name: string) => new Wallet(hash(`officer ${name}`))
const signAll = (keys: Wallet[], digest: string) =>
  concat(
    keys
      .toSorted((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1))
      .map(key => key.signingKey.sign(digest).serialized),
  )

/** Two Safes, each of which needs two of its three keys. */
async function deploySafes(...owners: Wallet[][]) {
  const singleton = await deploySafePart('SafeL2.sol/SafeL2')
  const factory = await deploySafePart('proxies/SafeProxyFactory.sol/SafeProxyFactory')
  const handler = await deploySafePart('handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler')
  const safes: Contract[] = []
  for (const keys of owners) {
    const settings = [keys.map(key => key.address), 2, ZeroAddress, '0x', handler.target, ZeroAddress, 0, ZeroAddress]
    const args = [singleton, singleton.interface.encodeFunctionData('setup', settings), 0n]
    const create = factory.getFunction('createProxyWithNonce')
    safes.push(new Contract(await create.staticCall(...args), singleton.interface, singleton.runner))
    await create(...args)
  }
  return safes
}

async function execute(safe: Contract, keys: Wallet[], to: unknown, data: string) {
  const tx = [to, 0, data, 0, 0, 0, 0, ZeroAddress, ZeroAddress]
  const digest = await safe.getFunction('getTransactionHash')(...tx, await safe.getFunction('nonce')())
  return safe.getFunction('execTransaction')(...tx, signAll(keys, digest))
}

describe('Officers whose accounts are Safes', () => {
  it('go on paying the same recipient after a lost key is replaced, and that key signs nothing more', async () => {
    const w = await networkHelpers.loadFixture(deployOrders)
    const [lost, spare, third, fresh] = [keyOf('lost'), keyOf('spare'), keyOf('third'), keyOf('fresh')]
    const approvers = [keyOf('first approver'), keyOf('second approver')]
    const [initiator, approver] = await deploySafes([lost, spare, third], [...approvers, keyOf('third approver')])
    if (!initiator || !approver) throw new Error('no Safes')
    const recipient = { initiator: initiator.target, approver: approver.target, id: w.recipient.id }
    const recipientId = await w.orders.recipientIdOf(recipient)
    await w.token.mint(await w.orders.accountOf(recipientId), OWED)
    const signAs = (safe: Contract, keys: Wallet[], message: string) => {
      const domain = { chainId: w.fiatDomain.chainId, verifyingContract: `${safe.target}` }
      const types = { SafeMessage: [{ name: 'message', type: 'bytes' }] }
      return signAll(keys, TypedDataEncoder.hash(domain, types, { message }))
    }

    const firstOfList = '0x0000000000000000000000000000000000000001'
    const swap = initiator.interface.encodeFunctionData('swapOwner', [firstOfList, lost.address, fresh.address])
    await execute(initiator, [spare, third], initiator.target, swap)

    const single = { ...w.order, recipientId }
    const signed = signAs(initiator, [fresh, spare], idOf(w, single))
    const opening = w.orders.interface.encodeFunctionData('open', [recipient, single, signed])
    await execute(approver, approvers, w.orders.target, opening)
    expect((await w.orders.progressOf(idOf(w, single))).state).to.equal(State.open)

    const order = { ...single, payee: hash('another account') }
    const { provider, asset, assets } = order
    const batch = { ...recipient, provider, asset, maxAssets: assets, root: idOf(w, order) }
    const Batch = [
      ...['initiator', 'approver', 'provider', 'asset'].map(name => ({ name, type: 'address' })),
      { name: 'maxAssets', type: 'uint256' },
      { name: 'root', type: 'bytes32' },
    ]
    const digest = TypedDataEncoder.hash(w.fiatDomain, { Batch }, batch)
    const send = (keys: Wallet[]) =>
      w.orders.openBatch(
        batch,
        [{ id: recipient.id, order, proof: [] }],
        signAs(initiator, keys, digest),
        signAs(approver, approvers, digest),
      )
    await expect(send([lost, spare])).to.be.revertedWithCustomError(w.orders, 'Fiat_BadSignature')
    await expect(send([fresh])).to.be.revertedWithCustomError(w.orders, 'Fiat_BadSignature')
    await send([fresh, spare])
    expect(await w.orders.owedOf(recipientId, asset)).to.equal(OWED - 2n * assets)
  })
})

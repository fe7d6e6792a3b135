import { expect } from 'chai'
import { ethers, hash, networkHelpers } from '../evidence/world.ts'
import { BALANCE, deployOrders, expectBooks, idOf, type Order, OWED, people } from './world.ts'

const types = {
  Batch: [
    ...['initiator', 'approver', 'provider', 'asset'].map(name => ({ name, type: 'address' })),
    { name: 'maxAssets', type: 'uint256' },
    { name: 'root', type: 'bytes32' },
  ],
}

/** Two orders of 400 each, which a stranger sends. */
async function signBatch(changes: object = {}, signers?: ('initiator' | 'approver' | 'other')[]) {
  const w = await networkHelpers.loadFixture(deployOrders)
  const all = await people()
  const second = { ...w.order, payee: hash('another account') }
  const root = ethers.keccak256(ethers.concat([idOf(w, w.order), idOf(w, second)].sort()))
  const { initiator, approver, id } = w.recipient
  const { provider, asset } = w.order
  const batch = { initiator, approver, provider, asset, maxAssets: 800_000_000n, root, ...changes }
  const [signed = '', approved = ''] = await Promise.all(
    (signers ?? (['initiator', 'approver'] as const)).map(name => all[name].signTypedData(w.fiatDomain, types, batch)),
  )
  const prove = (order: Order) => ({ id, order, proof: [idOf(w, order === second ? w.order : second)] })
  const send = (...orders: Order[]) =>
    w.orders.connect(all.stranger).openBatch(batch, orders.map(prove), signed, approved)
  const refuses = (error: string, order = w.order) => expect(send(order)).to.be.revertedWithCustomError(w.orders, error)
  return { w, second, send, refuses }
}

describe('A batch of orders', () => {
  it('opens each order once, whoever sends it and however often', async () => {
    const { w, second, send } = await signBatch()
    await send(second)
    await send(w.order, second, w.order)
    await expectBooks(w, { owed: OWED - 800_000_000n, balance: BALANCE, escrow: 800_000_000n })
  })

  it("needs both of the recipient's officers", async () => {
    const { initiator, other } = await people()
    await (await signBatch({}, ['approver', 'approver'])).refuses('Fiat_BadSignature')
    await (await signBatch({}, ['initiator', 'initiator'])).refuses('Fiat_NotApproved')
    await (await signBatch({ approver: initiator.address }, ['initiator', 'initiator'])).refuses('Fiat_SameAccount')
    await (await signBatch({ approver: other.address }, ['initiator', 'other'])).refuses('Fiat_WrongRecipient')
  })

  it('moves no other money than the wallets showed', async () => {
    const { other } = await people()
    await (await signBatch({ provider: other.address })).refuses('Fiat_NotInBatch')
    await (await signBatch({ asset: other.address })).refuses('Fiat_NotInBatch')
    const { w, second, send, refuses } = await signBatch({ maxAssets: 799_999_999n })
    await refuses('Fiat_NotInBatch', { ...w.order, amount: 1n })
    await send(second)
    await refuses('Fiat_BatchExceeded')
  })
})

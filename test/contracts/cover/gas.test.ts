import { Wallet } from 'ethers'
import { recordGas } from '../gas/ledger.ts'
import {
  DAY,
  deploy,
  ethers,
  hash,
  measure,
  networkHelpers,
  open,
  people,
  permissionOf,
  running,
  termsOf,
  UNIT,
} from './world.ts'

const MAX_BUY = 120_000n
const MAX_PERMIT_AND_BUY = 200_000n

/** Whole transactions, from their receipts. */
describe('Gas of pools and covers', () => {
  const gasOf = async (sent: Promise<{ wait(): Promise<{ gasUsed: bigint } | null> }>) =>
    (await (await sent).wait())?.gasUsed ?? 0n

  it('buys the first cover of a pool, and the next one, for holders that the chain has never seen', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { cover } = await running(w)
    const buyer = new Wallet(hash('a buyer'), ethers.provider)
    await networkHelpers.setBalance(buyer.address, 10n ** 18n)
    await w.token.mint(buyer.address, 1_000n * UNIT)
    await w.token.connect(buyer).approve(w.pools, 1_000n * UNIT)
    const buy = (name: string) => w.pools.connect(buyer).buy(cover, 1_000n * UNIT, new Wallet(hash(name)).address)
    recordGas('pools: buy the first cover', await gasOf(buy('first')), MAX_BUY)
    recordGas('pools: buy a cover', await gasOf(buy('second')), MAX_BUY)
  })

  it('buys a cover with a signed permission, from an account that has approved nothing', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { cover } = await running(w)
    const buyer = new Wallet(hash('a buyer'), ethers.provider)
    await networkHelpers.setBalance(buyer.address, 10n ** 18n)
    await w.token.mint(buyer.address, 1_000n * UNIT)
    const { forPools } = await permissionOf(w, buyer, 100n * UNIT)
    const calls = [
      w.pools.interface.encodeFunctionData('permit', [...forPools]),
      w.pools.interface.encodeFunctionData('buy', [cover, 1_000n * UNIT, buyer.address]),
    ]
    recordGas(
      'pools: permit and buy the first cover',
      await gasOf(w.pools.connect(buyer).multicall(calls)),
      MAX_PERMIT_AND_BUY,
    )
  })

  it('opens a pool, takes a deposit, settles once for all holders, and pays each', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { alice, buyer, holder, stranger } = await people()
    const one = await termsOf(w, [{ premiumPpm: 1 }])
    const eleven = await termsOf(
      w,
      Array.from({ length: 11 }, (_, i) => ({ premiumPpm: 2 + i })),
    )
    recordGas('pools: open with one offer', await gasOf(w.pools.open(one)), 300_000n)
    recordGas('pools: open with eleven offers', await gasOf(w.pools.open(eleven)), 1_200_000n)
    const { cover } = await running(w, [{}, { premiumPpm: 3 }])
    const next = await open(w, [{}], { startsAt: w.startsAt + DAY })
    const deposit = w.pools.connect(alice).deposit(next.junior, UNIT, alice.address)
    recordGas('pools: deposit', await gasOf(deposit), 130_000n)
    for (const who of [holder, stranger]) await w.pools.connect(buyer).buy(cover, 1_000n * UNIT, who.address)
    recordGas('pools: settle a window for all holders', await gasOf(measure(w, cover, 640n)), 130_000n)
    const pay = (who: { address: string }) => gasOf(w.pools.collect(cover, who.address, who.address))
    recordGas('pools: pay a holder new to the token', await pay(holder), 100_000n)
    recordGas('pools: pay a holder', await pay(stranger), 100_000n)
  })

  it("measures OpenZeppelin's vault and a transfer with the same token, as peers", async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const { alice, buyer, holder } = await people()
    const vault = await ethers.deployContract('PlainVault', [w.token])
    for (const who of [alice, buyer]) await w.token.connect(who).approve(vault, 1_000n * UNIT)
    recordGas('peer, ERC-4626 vault: first deposit', await gasOf(vault.connect(alice).deposit(UNIT, alice)))
    recordGas('peer, ERC-4626 vault: deposit', await gasOf(vault.connect(buyer).deposit(UNIT, holder)))
    recordGas('peer, ERC-4626 vault: redeem', await gasOf(vault.connect(alice).redeem(UNIT, alice, alice)))
    recordGas('peer, ERC-20: transfer', await gasOf(w.token.connect(alice).transfer(buyer, UNIT)))
  })
})

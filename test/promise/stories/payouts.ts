/** Stories of payments through a provider. The people whom it pays are off chain, so what they are still owed stands for them. */
import { DAY } from '@nexus/kit/time'
import { concat, encodeAbiParameters, encodePacked, getAbiItem, type Hex, keccak256, stringToHex, zeroHash } from 'viem'
import { artifacts, hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { DRY, fundPool, keepCover, SALES_START, settle } from './sales.ts'

const BALANCE = usd(2000)

const inputsOf = (name: string) => getAbiItem({ abi: artifacts.PayoutRuns.abi, name }).inputs
const wordOf = (text: string) => stringToHex(text, { size: 32 })

/** Casts the two officers, and gives a provider a balance for its bonds. The commons is not compared: it gains only by her silence. */
async function openDesk(stage: Stage, contract, provider: Hex) {
  const { keeper, token } = stage
  const [initiator, approver] = ['initiator', 'approver'].map(name => stage.cast(name, { keys: ['officer'] }))
  for (const payer of [provider, keeper]) await token.write(payer, 'approve', contract.address, BALANCE)
  await contract.write(provider, 'deposit', token.address, provider, BALANCE)
  const readFree = async () =>
    (await contract.read('balanceOf', token.address, provider)) -
    (await contract.read('debtOf', token.address, provider))
  stage.serve(async () => {
    const free = await readFree()
    return free > 0n ? [contract.call('withdraw', token.address, free)] : []
  }, provider)
  // A delayed verdict makes its debt after the guarantor's step, so she then pays again.
  const guarantee = (assets: bigint) => [contract.call('deposit', token.address, provider, assets).data]
  stage.serve(async () => {
    const free = await readFree()
    return free < 0n ? [contract.call('multicall', guarantee(-free))] : []
  })

  return {
    officers: { initiator, approver },
    /** Returns the terms that orders and runs have in common. */
    termsOf: (assets: bigint) => ({
      provider,
      asset: token.address,
      assets,
      amount: assets / 100n,
      currency: stringToHex('KES'),
      rail: wordOf('mobile'),
      sendBy: stage.now() + 3 * DAY,
      answerBy: stage.now() + 14 * DAY,
    }),
    /** Anchors what the payment committee has found, and waits until that is final. @returns the proof of that claim */
    async anchorAnswer(content: Hex) {
      const window = { feedId: await contract.read('feedOf', provider), from: stage.now() - DAY, to: stage.now() }
      const { aepId, statement } = await stage.anchor({ ...window, value: 1, content })
      await stage.wait(2)
      return { aepId, ...statement }
    },
    withdrawAll: async () => contract.write(provider, 'withdraw', token.address, await readFree()),
    promiseOwed(name: string, recipientId: Hex, assets: bigint) {
      stage.promise(name, ['payee'], async () => (await contract.read('owedOf', recipientId, token.address)) >= assets)
    },
    /** Has a guarantor make up the provider's debt. Within `multicall`, the search does not take that deposit for an entry. */
    guarantee: (assets: bigint) => contract.write(keeper, 'multicall', guarantee(assets)),
    forward: () => contract.write(keeper, 'forward', token.address),
  }
}

/**
 * A seller insures a group in two batches, and pays its drought in three runs. In one, some lines fail. In one, it stays silent. The third
 * is paid, but the bank returns it after the bond is free.
 */
export async function runs(stage: Stage) {
  const { manifest, keeper, pools, token } = stage
  const contract = stage.at('PayoutRuns', manifest.payoutRuns)
  const { poolId, seller } = await fundPool(stage)
  stage.parties.seller = { address: seller, is: ['seller', 'provider'], keys: ['manager', 'provider'] }
  const desk = await openDesk(stage, contract, seller)
  const { initiator, approver } = desk.officers
  const coverId = BigInt(poolId) + 2n
  const group = { initiator, approver, seller, coverId }
  const id = keccak256(
    encodeAbiParameters(
      [{ type: 'string' }, { type: 'address' }, { type: 'uint256' }],
      ['Nexus group', seller, coverId],
    ),
  )
  const groupId = await contract.read('groupIdOf', group)
  const account = await contract.read('accountOf', groupId)
  const listOf = (name: string, total: bigint) => ({ hash: hash(name), total, count: 5 })
  await token.write(seller, 'approve', pools.address, usd(900))
  await stage.goTo(SALES_START)
  await pools.write(seller, 'buy', coverId, usd(900), account)
  const window = await keepCover(stage, coverId, account)
  await stage.begin()

  await contract.write(seller, 'enrol', initiator, approver, coverId, listOf('Monday', usd(500)))
  const batch = encodeAbiParameters(inputsOf('enrol').toSpliced(2, 1), [
    initiator,
    approver,
    listOf('Tuesday', usd(300)),
  ])
  await pools.write(seller, 'safeTransferFrom', seller, contract.address, coverId, 0, batch)
  await stage.anchor({ ...window, value: DRY })
  await stage.wait(3)
  await settle(stage, coverId, window)
  await contract.write(keeper, 'releaseSurplus', group)
  await contract.write(keeper, 'collect', { initiator, approver, id }, token.address)

  /** @param owedAgain what its people must be owed in the end, because they were not paid */
  async function open(name: string, assets: bigint, owedAgain: bigint) {
    const { receivedAssets, coverAssets } = await contract.read('groupOf', group)
    const previous = await contract.read('lastRunOf', groupId, token.address)
    const sources = [{ id, previous, assets, receivedAssets, coverId, coverAssets }]
    const digest = keccak256(encodeAbiParameters([inputsOf('open')[1]], [sources]))
    const run = { initiator, approver, ...desk.termsOf(assets), count: 5, lines: hash(name), sources: digest }
    await contract.write(
      keeper,
      'open',
      ...(await contract.sign([initiator, approver], keeper, 'open', run, sources, '0x', '0x')),
    )
    const runId = await contract.read('runIdOf', run)
    desk.promiseOwed(
      `the unpaid lines of the ${name} run`,
      await contract.read('recipientIdOf', { initiator, approver, id: runId }),
      owedAgain,
    )
    for (const step of ['abandon', 'releaseBond', 'repay']) stage.serve(contract.call(step, run))
    return run
  }
  async function answer(run, paidAssets: bigint, returnedAssets: bigint) {
    const verdict = { paidAssets, returnedAssets, deniedAssets: 0n, states: hash('states') }
    const content = concat([
      await contract.read('runIdOf', run),
      encodeAbiParameters([inputsOf('answer')[1]], [verdict]),
    ])
    await contract.write(keeper, 'answer', run, verdict, await desk.anchorAnswer(content))
  }
  const mixed = await open('mixed', usd(400), usd(100))
  const silent = await open('silent', usd(300), usd(300))
  const reversed = await open('reversed', usd(100), usd(100))
  for (const run of [mixed, silent, reversed]) await contract.write(seller, 'take', run)
  await contract.write(seller, 'giveBack', mixed, listOf('failed', usd(100)), 0, 0)
  await contract.write(seller, 'report', mixed, usd(300))
  await contract.write(seller, 'report', reversed, usd(100))
  await answer(mixed, usd(300), usd(100))
  await answer(reversed, usd(100), 0n)
  await stage.goTo(silent.answerBy)
  await contract.write(keeper, 'takeBond', silent)
  await desk.forward()
  await stage.wait(30)
  await contract.write(keeper, 'abandon', silent)
  await stage.wait(60)
  for (const run of [mixed, reversed]) await contract.write(keeper, 'releaseBond', run)
  await desk.withdrawAll()
  await answer(reversed, 0n, usd(100))
  await desk.guarantee(usd(100))
  await contract.write(keeper, 'repay', reversed)
  return ['stranger', 'seller', 'approver', 'operator1']
}

/** A woman is owed 600. One order goes to her wallet, the provider stays silent on one, and the bank returns one after its bond is free. */
export async function orders(stage: Stage) {
  const { manifest, keeper, token } = stage
  const contract = stage.at('FiatOrders', manifest.fiatOrders)
  const provider = stage.cast('provider', { is: ['provider'], keys: ['provider'] })
  const wallet = stage.cast('wallet', { is: ['payee'] })
  const desk = await openDesk(stage, contract, provider)
  const { initiator, approver } = desk.officers
  const recipient = { initiator, approver, id: hash('Amina') }
  const recipientId = await contract.read('recipientIdOf', recipient)
  const orderOf = (assets: bigint) => ({
    ...desk.termsOf(assets),
    recipientId,
    payee: hash('her phone'),
    replaces: zeroHash,
  })
  await token.write(keeper, 'transfer', await contract.read('accountOf', recipientId), usd(600))
  await stage.begin()

  await contract.write(keeper, 'collect', recipient, token.address)
  const direct = { ...orderOf(usd(100)), provider: wallet, rail: wordOf('token') }
  const batch = {
    initiator,
    approver,
    provider: wallet,
    asset: token.address,
    maxAssets: usd(100),
    root: await contract.read('orderIdOf', direct),
  }
  const batched = [{ id: recipient.id, order: direct, proof: [] }]
  await contract.write(
    keeper,
    'openBatch',
    ...(await contract.sign([initiator, approver], keeper, 'openBatch', batch, batched, '0x', '0x')),
  )
  const [silent, reversed] = [usd(200), usd(300)].map(orderOf)
  for (const order of [silent, reversed]) {
    await contract.write(
      approver,
      'open',
      ...(await contract.sign([initiator], approver, 'open', recipient, order, '0x')),
    )
    for (const step of ['giveBack', 'releaseBond', 'repay']) stage.serve(contract.call(step, order))
  }
  for (const order of [silent, reversed]) await contract.write(provider, 'markSent', order)
  await contract.write(provider, 'reportPaid', reversed)
  async function answer(isPaid: boolean) {
    const content = encodePacked(['bytes32', 'bool'], [await contract.read('orderIdOf', reversed), isPaid])
    await contract.write(keeper, 'answer', reversed, { ...(await desk.anchorAnswer(content)), isPaid })
  }
  await answer(true)
  await stage.goTo(silent.answerBy)
  await contract.write(keeper, 'takeBond', silent)
  await desk.forward()
  await stage.wait(30)
  await contract.write(keeper, 'giveBack', silent)
  await stage.wait(60)
  await contract.write(keeper, 'releaseBond', reversed)
  await desk.withdrawAll()
  await answer(false)
  await desk.guarantee(usd(300))
  await contract.write(keeper, 'repay', reversed)
  desk.promiseOwed('what she was not paid', recipientId, usd(500))
  return ['stranger', 'provider', 'initiator', 'approver']
}

import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import type { Manifest } from '@nexus/chain/manifest'
import { encodeFormula, formulaId } from '@nexus/kit/formula'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type Hex, keccak256, stringToHex, toHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { enrolCall } from '../../services/cover/src/runs/calls.ts'
import { accountOf, coverGroupId } from '../../services/cover/src/runs/groups.ts'
import { hashSources, runIdOf, runTypedData, type Source } from '../../services/cover/src/runs/run.ts'
import { verdictLeaf } from '../../services/cover/src/runs/verdict.ts'
import { connect } from '../../services/lib/src/connect.ts'
import { signAnchorCall } from '../../services/lib/src/testing/committee.ts'
import { leafHash } from '../contracts/evidence/tree.ts'
import { hash } from './cases.ts'
import { low, type Row } from './rows.ts'
import { RAMP } from './story.ts'

const DAY = 86_400
const PLENTY = 10n ** 9n
const { sponsor: seller, underwriter: provider, keeper: stranger } = accounts
const [initiator, approver] = accounts.depositors

/** Opens a pool with one offer, whose sales end a day from now. @returns the offer's ID */
async function openOffer({ client, send, request }: LocalRpc, manifest: Manifest, asset: Hex): Promise<bigint> {
  const clock = chainClock(request)
  const store = { address: manifest.termsStore, abi: termsStoreAbi }
  const pools = { address: manifest.contracts?.['CoverPools'] ?? '0x', abi: coverPoolsAbi } as const
  const products = { address: manifest.contracts?.['CoverProducts'] ?? '0x', abi: coverProductsAbi } as const
  const feed = stringToHex('{"decimals":1}')
  await send(seller, { ...store, functionName: 'publishFeed', args: [feed] })
  const { header, words } = encodeFormula(RAMP)
  await send(seller, { ...store, functionName: 'publishFormula', args: [header, words] })
  const product = {
    feedId: keccak256(feed),
    formulaId: formulaId(RAMP),
    insteadId: zeroHash,
    reportSeconds: 30 * DAY,
    minEql: 3,
    acceptsProvisional: false,
    paysAnyReading: false,
  }
  const publish = { ...products, functionName: 'publish', args: [product] } as const
  const { result: productId } = await client.simulateContract({ ...publish, account: seller.address })
  await send(seller, publish)
  const startsAt = (await clock.nowSeconds()) + DAY
  const offer = {
    productId,
    from: startsAt + 2 * DAY,
    to: startsAt + 3 * DAY,
    waitingSeconds: DAY,
    premiumPpm: 50_000,
    cancelFeeBps: 0,
    maxBps: 5_000,
  }
  const terms = {
    asset,
    manager: seller.address,
    isManagerSeller: false,
    startsAt,
    seniorPerJunior: 0,
    juniorPremiumPercent: 100,
    offers: [offer],
  }
  await send(seller, { ...pools, functionName: 'open', args: [terms] })
  const poolId = await client.readContract({ ...pools, functionName: 'poolIdOf', args: [terms] })
  await send(seller, { ...pools, functionName: 'deposit', args: [poolId, PLENTY / 2n, seller.address] })
  await clock.moveTo(startsAt)
  return poolId + 2n
}

/**
 * Enrols a group on a network from `deployNexus`, and takes four runs to different ends.
 * @returns the expected entities
 */
export async function playRuns(rpc: LocalRpc, manifest: Manifest): Promise<Record<string, Row[]>> {
  const { client, send } = rpc
  const clock = chainClock(rpc.request)
  const { chainId, payoutRuns = '0x' } = manifest
  const coverPools = manifest.contracts?.['CoverPools'] ?? '0x'
  const [asset = '0x'] = Object.values(manifest.assets)
  const runs = { address: payoutRuns, abi: payoutRunsAbi } as const
  const token = { address: asset, abi: testStablecoinAbi }
  const officers = { initiator: initiator.address, approver: approver.address }
  const mint = (to: Hex, assets: bigint) => send(seller, { ...token, functionName: 'mint', args: [to, assets] })
  const asProvider = (functionName: string, ...args: unknown[]) => send(provider, { ...runs, functionName, args })
  for (const { address } of [seller, provider]) await mint(address, PLENTY)
  await send(seller, { ...token, functionName: 'approve', args: [coverPools, PLENTY] })
  await send(provider, { ...token, functionName: 'approve', args: [payoutRuns, PLENTY] })
  await asProvider('deposit', asset, provider.address, PLENTY)

  const coverId = await openOffer(rpc, manifest, asset)
  const group = { ...officers, seller: seller.address, coverId, cover: toHex(coverId, { size: 32 }) }
  const groupId = await client.readContract({ ...runs, functionName: 'groupIdOf', args: [group] })
  await send(seller, enrolCall({ payoutRuns, coverPools }, group, { hash: hash(1), total: 500n, count: 2 ** 32 - 1 }))
  await send(seller, enrolCall({ payoutRuns, coverPools }, group, { hash: hash(2), total: 300n, count: 2 }))
  // Both sellers get cover without members. The stranger's group has no member at all.
  for (const { address } of [seller, stranger]) {
    const account = accountOf(payoutRuns, { ...officers, id: coverGroupId(address, coverId) })
    await send(seller, { address: coverPools, abi: coverPoolsAbi, functionName: 'buy', args: [coverId, 200n, account] })
    await mint(account, 1_000n)
  }
  await clock.moveBy(DAY)
  for (const { address } of [seller, stranger]) await asProvider('releaseSurplus', { ...group, seller: address })

  async function open(sender: Account, ...drawn: (Partial<Source> & Pick<Source, 'id' | 'assets'>)[]) {
    const sources = drawn.map(one => ({ previous: zeroHash, receivedAssets: 0n, coverId: 0n, coverAssets: 0n, ...one }))
    const assets = sources.reduce((sum, one) => sum + one.assets, 0n)
    const sendBy = (await clock.nowSeconds()) + DAY
    const run = {
      initiator: initiator.address,
      approver: sender.address,
      provider: provider.address,
      asset,
      assets,
      amount: 130n * assets,
      currency: stringToHex('KES'),
      rail: hash(3),
      count: 5,
      lines: hash(4),
      sources: hashSources(sources),
      sendBy,
      answerBy: sendBy + 20 * DAY,
    }
    const signature = await privateKeyToAccount(initiator.privateKey).signTypedData(
      runTypedData(chainId, payoutRuns, run),
    )
    await send(sender, { ...runs, functionName: 'open', args: [run, sources, signature, '0x'] })
    const id = runIdOf(chainId, payoutRuns, run)
    const row = {
      id,
      state: 'OPEN',
      initiator: low(initiator.address),
      approver: low(sender.address),
      provider: low(provider.address),
      asset: { symbol: 'nxUSD' },
      assets: `${assets}`,
      amount: `${run.amount}`,
      currency: '0x4b4553',
      paymentRail: hash(3),
      lineCount: '5',
      listHash: hash(4),
      sendBy: `${sendBy}`,
      answerBy: `${run.answerBy}`,
      openAssets: '0',
      paidAssets: '0',
      returnedAssets: '0',
      debtAssets: '0',
      lastReportAssets: null,
      lostBondAssets: '0',
      releasedBondAssets: '0',
      isAbandoned: false,
    }
    return { id, run, row }
  }

  const paid = await open(approver, {
    id: coverGroupId(seller.address, coverId),
    assets: 800n,
    coverId,
    coverAssets: 1_000n,
  })
  async function answer(sequence: number, paidAssets: bigint, returnedAssets: bigint): Promise<Row> {
    const verdict = { paidAssets, returnedAssets, deniedAssets: 100n, states: hash(5) }
    const aepId = leafHash({ salt: zeroHash, content: verdictLeaf(paid.id, verdict) }) as Hex // ethers returns a string
    const feedId = await client.readContract({ ...runs, functionName: 'feedOf', args: [provider.address] })
    const to = await clock.nowSeconds()
    const report = {
      feedId,
      aepRoot: aepId,
      value: 0n,
      from: to - 1,
      to,
      sequence,
      eql: 3,
      flags: 0,
      receiptsRoot: zeroHash,
      configVersion: 1,
    }
    await send(stranger, await signAnchorCall(await connect(client, manifest), report))
    await clock.moveBy(3 * DAY)
    await asProvider('answer', paid.run, verdict, { aepId, salt: zeroHash, index: 0n, size: 1n, proof: [] })
    return {
      run: { id: paid.id },
      aep: { id: aepId },
      paidAssets: `${paidAssets}`,
      returnedAssets: `${returnedAssets}`,
      deniedAssets: '100',
      statesHash: hash(5),
    }
  }
  await asProvider('take', paid.run)
  await asProvider('report', paid.run, 700n)
  await asProvider('giveBack', paid.run, { hash: hash(6), total: 100n, count: 1 }, 0n, 0n)
  const denial = await answer(1, 600n, 200n)

  const refused = await open(approver, { id: paid.id, assets: 150n })
  await asProvider('abandon', refused.run)
  const silent = await open(
    approver,
    { id: refused.id, assets: 40n },
    { id: paid.id, previous: refused.id, assets: 5n },
  )
  await asProvider('take', silent.run)
  await mint(accountOf(payoutRuns, { ...officers, approver: stranger.address, id: paid.id }), 30n)
  const foreign = await open(stranger, { id: paid.id, assets: 30n })

  await clock.moveBy(91 * DAY)
  await asProvider('abandon', silent.run)
  await asProvider('releaseBond', paid.run)
  // The provider has left with its bond, so a later reversal is a debt.
  const balance = await client.readContract({ ...runs, functionName: 'balanceOf', args: [asset, provider.address] })
  await asProvider('withdraw', asset, balance)
  const reversal = await answer(2, 550n, 250n)

  return {
    coverGroups: [
      {
        id: groupId,
        offer: { id: group.cover },
        seller: low(seller.address),
        initiator: low(initiator.address),
        approver: low(approver.address),
        memberCount: '4294967297',
        enrolledAssets: '800',
        releasedAssets: '200',
      },
    ],
    groupBatches: [
      { group: { id: groupId }, listHash: hash(1), memberCount: '4294967295', enrolledAssets: '500' },
      { group: { id: groupId }, listHash: hash(2), memberCount: '2', enrolledAssets: '300' },
    ],
    payoutRuns: [
      {
        ...paid.row,
        state: 'TAKEN',
        paidAssets: '550',
        returnedAssets: '250',
        debtAssets: '50',
        lastReportAssets: '700',
        lostBondAssets: '100',
        releasedBondAssets: '600',
      },
      { ...refused.row, state: 'CANCELLED', returnedAssets: '150', isAbandoned: true },
      { ...silent.row, state: 'TAKEN', returnedAssets: '45', lostBondAssets: '45', isAbandoned: true },
      { ...foreign.row, openAssets: '30' },
    ],
    runSources: [
      { run: { id: paid.id }, assets: '800', group: { id: groupId }, returnsOf: null },
      { run: { id: refused.id }, assets: '150', group: null, returnsOf: { id: paid.id } },
      { run: { id: silent.id }, assets: '40', group: null, returnsOf: { id: refused.id } },
      { run: { id: silent.id }, assets: '5', group: null, returnsOf: { id: paid.id } },
      { run: { id: foreign.id }, assets: '30', group: null, returnsOf: null },
    ],
    runVerdicts: [denial, reversal],
  }
}

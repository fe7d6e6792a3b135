import { readFileSync } from 'node:fs'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import type { HardhatEthersSigner } from '@nomicfoundation/hardhat-ethers/types'
import { createPublicClient, custom, encodeFunctionData, getAddress, type Hex, stringToHex, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import type { PlannedCall } from '../../../../services/actions/src/planned-call.ts'
import { enrolCall, openCall } from '../../../../services/cover/src/runs/calls.ts'
import { accountOf, coverGroupId, type Origin, sourceIdOf } from '../../../../services/cover/src/runs/groups.ts'
import type { ListRoot, ListSource } from '../../../../services/cover/src/runs/list.ts'
import { openRuns } from '../../../../services/cover/src/runs/reader.ts'
import {
  type FundedRun,
  type Run,
  type RunTerms,
  runTypedData,
  type Verdict,
} from '../../../../services/cover/src/runs/run.ts'
import { verdictLeaf } from '../../../../services/cover/src/runs/verdict.ts'
import * as pools from '../../../contracts/cover/world.ts'
import { leafHash } from '../../../contracts/evidence/tree.ts'
import { anchor, CHALLENGE, connection, DAY, ethers, networkHelpers } from '../../../contracts/evidence/world.ts'
import { idOf } from './lines.ts'

const PLENTY = 10n ** 26n
const ARTIFACT = new URL('../../../../services/chain/generated/artifacts/PayoutRuns.json', import.meta.url)
const { time } = networkHelpers

export type RunsWorld = Awaited<ReturnType<typeof startRunsWorld>>

/** Its offers are on sale. */
export async function startRunsWorld(offers: number) {
  const w = await pools.deploy()
  const { alice, buyer: seller, bob: provider, stranger } = await pools.people()
  const factory = new ethers.ContractFactory(payoutRunsAbi, JSON.parse(readFileSync(ARTIFACT, 'utf8')).bytecode, alice)
  const contract = await factory.deploy(w.registry, await ethers.deployContract('TestCommonsInflow'), w.pools)
  const [payoutRuns, coverPools] = [getAddress(`${contract.target}`), getAddress(`${w.pools.target}`)]
  const at = { address: payoutRuns, abi: payoutRunsAbi }
  const chainId = Number(w.evidence.domain.chainId)
  const [initiator, approver] = [privateKeyToAccount(idOf('initiator')), privateKeyToAccount(idOf('approver'))]
  const payer = { initiator: initiator.address, approver: approver.address, asset: getAddress(`${w.token.target}`) }
  const used = { requests: 0, gas: 0 }
  function request(args: { method: string }) {
    used.requests++
    return connection.provider.request(args)
  }
  const client = createPublicClient({ transport: custom({ request }, { retryCount: 0 }) })

  async function count(sent: Promise<{ wait(): Promise<{ gasUsed: bigint } | null> }>): Promise<number> {
    const gas = Number((await (await sent).wait())?.gasUsed)
    used.gas += gas
    return gas
  }
  const send = (from: HardhatEthersSigner, call: Omit<PlannedCall, 'label'>) =>
    count(from.sendTransaction({ to: call.address, data: encodeFunctionData(call), gasLimit: 2 ** 24 }))
  const asProvider = (functionName: string, ...args: unknown[]) => send(provider, { ...at, functionName, args })
  const accountOfOrigin = (origin: Origin) => accountOf(payoutRuns, { ...payer, id: sourceIdOf(origin) })

  const { junior, covers } = await pools.open(w, Array(offers).fill({}))
  for (const who of [alice, seller, provider, stranger]) await w.token.mint(who, PLENTY)
  await w.pools.connect(alice).deposit(junior, PLENTY, alice)
  await w.token.connect(provider).approve(payoutRuns, ethers.MaxUint256)
  await asProvider('deposit', payer.asset, provider.address, PLENTY)
  await pools.goTo(w.startsAt)
  const coverOf = (offer: number) => junior + 2n + BigInt(offer)
  const groupOf = (offer: number): Origin => ({
    kind: 'cover',
    id: coverGroupId(getAddress(seller.address), coverOf(offer)),
  })

  /** @returns what applies the verdict once it is final */
  async function anchorVerdict({ runId, run }: { runId: Hex; run: Run }, verdict: Verdict) {
    const now = await time.latest()
    const salt = idOf(`salt ${now}`)
    const aepId = leafHash({ salt, content: verdictLeaf(runId, verdict) })
    const feedId = await client.readContract({ ...at, functionName: 'feedOf', args: [run.provider] })
    const report = await pools.nextReport(w, 0n, { from: now - 1, to: now }, { feedId })
    await count(anchor(w.evidence, { ...report, aepRoot: aepId }))
    return () => asProvider('answer', run, verdict, { aepId, salt, index: 0n, size: 1n, proof: [] })
  }

  return {
    at,
    client,
    payer,
    used,
    request,
    asProvider,
    groupOf,
    accountOfOrigin,
    reader: (lists: ListSource) => openRuns({ client, chainId, payoutRuns, fromBlock: 0n, lists }),
    give: (origin: Origin, assets: bigint) => w.token.mint(accountOfOrigin(origin), assets),
    compensate: (offer: number, assets: bigint) => w.pools.connect(stranger).compensate(coverOf(offer), assets),
    addCover: (offer: number, assets: bigint) =>
      w.pools.connect(stranger).buy(coverOf(offer), assets, accountOfOrigin(groupOf(offer))),
    releaseSurplus: (offer: number) =>
      asProvider('releaseSurplus', { ...payer, seller: seller.address, coverId: coverOf(offer) }),
    enrol(offer: number, members: ListRoot) {
      const group = { ...payer, seller: getAddress(seller.address), cover: toHex(coverOf(offer), { size: 32 }) }
      return send(seller, enrolCall({ payoutRuns, coverPools }, group, members))
    },
    /** Closes all offers. */
    async settle(thousandths: bigint) {
      await pools.measure(w, coverOf(0), thousandths)
      const packs = await pools.historyOf(w, coverOf(0))
      for (const cover of covers.slice(1)) await w.pools.settle(cover, packs)
    },
    async terms(): Promise<RunTerms> {
      const sendBy = (await time.latest()) + 7 * DAY
      return {
        ...payer,
        provider: getAddress(provider.address),
        currency: stringToHex('KES'),
        rail: stringToHex('mpesa', { size: 32 }),
        sendBy,
        answerBy: sendBy + 21 * DAY,
      }
    },
    async open(funded: FundedRun) {
      const data = runTypedData(chainId, payoutRuns, funded.run)
      const signatures = {
        initiator: await initiator.signTypedData(data),
        approver: await approver.signTypedData(data),
      }
      return send(stranger, openCall(payoutRuns, funded, signatures))
    },
    async giveBack({ runId, run }: { runId: Hex; run: Run }, lines: ListRoot, reversedAssets = 0n) {
      const { returnedAssets } = await client.readContract({ ...at, functionName: 'progressOf', args: [runId] })
      await asProvider('giveBack', run, lines, reversedAssets, returnedAssets)
    },
    async abandon({ run }: FundedRun) {
      await pools.goTo(run.answerBy + 30 * DAY)
      await asProvider('abandon', run)
    },
    /** The committee anchors the verdict, and it is applied once it is final. */
    async answer(funded: { runId: Hex; run: Run }, verdict: Verdict) {
      const apply = await anchorVerdict(funded, verdict)
      await time.increase(CHALLENGE)
      await apply()
    },
    anchorVerdict,
    wait: (days: number) => time.increase(days * DAY),
    snapshot: () => networkHelpers.takeSnapshot(),
  }
}

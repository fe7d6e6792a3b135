import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { fromHex } from '@nexus/kit/canonical'
import { skipToFinality } from '@nexus/lib/testing'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { erc20Abi, type Hex, toHex } from 'viem'
import { enrolCall } from '../../../services/cover/src/runs/calls.ts'
import { buildMembers, buildReturns, LINES, type LineState } from '../../../services/cover/src/runs/formats.ts'
import { accountOf, coverGroupId } from '../../../services/cover/src/runs/groups.ts'
import { loadList, recordsOf } from '../../../services/cover/src/runs/list.ts'
import { recipientIdOf } from '../../../services/cover/src/runs/order.ts'
import type { Run } from '../../../services/cover/src/runs/run.ts'
import { buildVerdict, verdictLeaf } from '../../../services/cover/src/runs/verdict.ts'
import { readCommitteeVersion, signAnchorCall, signingOperators } from '../../../services/lib/src/testing/committee.ts'
import { feedOf } from '../../../services/payments/src/formats/orders/order.ts'
import { sealPack } from '../../../services/payments/src/formats/orders/pack.ts'
import { openBridgeLists, openLists } from '../../../services/payments/src/payouts/list-store/client.ts'
import { listKey } from '../../../services/payments/src/payouts/list-store/protocol.ts'
import { requireRuns } from '../../../services/payments/src/payouts/runs/view.ts'
import { findOfferRate, rateMessage } from '../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { addGroup } from '../../../services/payments/src/policies/premiums/groups/records.ts'
import { startListStores } from '../../support/list-stores.ts'
import { nexus } from '../../support/nexus.ts'
import { startPromises, testAccount } from './premiums/promise-world.ts'

/** A seller's book beside real pools, runs and list stores. The test acts as seller, provider and committee. @param owners have accounts of their own */
export async function startRunOrders(owners: readonly string[]) {
  const w = await startPromises(owners, true)
  const { client, manifest, network, terms, store, vault, programme, send } = w
  const { initiator, approver, provider, asset } = terms
  const runs = { address: manifest.payoutRuns ?? expect.fail('no runs'), abi: payoutRunsAbi }
  const publishers = [vault, programme.theirs.open()].map(one => listKey(one).address)
  const stores = await startListStores(
    manifest,
    signingOperators.map(({ privateKey }) => privateKey),
    publishers,
  )
  for (const one of [manifest, network.manifest]) one.listStores = stores.urls
  const lists = openLists(network, vault)
  await send({ ...asset, abi: erc20Abi }, 'approve', [runs.address, 2_000_000_000n])
  await send(runs, 'deposit', [asset.address, provider, 2_000_000_000n])
  const node = await w.serve()
  const file = (name: string) => path.join(programme.folder, name)
  writeFileSync(file('manifest.json'), JSON.stringify(manifest))
  let count = 0

  const sellInGroup = (person: string, cover: Hex, shillings: number, rate: string) =>
    w.sell(person, cover, shillings, rate, async assets => {
      const group = { initiator, approver, seller: client.account.address, cover }
      const recipient = { initiator, approver, id: coverGroupId(group.seller, cover) }
      const sale = {
        groupId: recipientIdOf(recipient),
        holder: accountOf(runs.address, recipient),
        member: vault.recipientKey(person),
      }
      const list = buildMembers(toHex(++count, { size: 32 }), [{ member: sale.member, assets }])
      await lists.publish(list)
      const call = enrolCall({ payoutRuns: runs.address, coverPools: coverPoolsOf(manifest).address }, group, list.root)
      await send(call, call.functionName, call.args)
      addGroup(store, { ...group, ...sale })
      return sale
    })

  /** As the bridge of the groups' seller does. */
  async function publishRate(cover: Hex) {
    const [account, transport] = [testAccount(0), httpTransport()]
    const rate = { ...(findOfferRate(store, cover) ?? expect.fail()), seller: account.address.toLowerCase() as Hex }
    stores.allow(account.address)
    await openBridgeLists({ chain: manifest, members: stores.urls }, { account, transport, client: network.client })
      .publishRate({ ...rate, signature: await account.signMessage({ message: rateMessage(rate) }) })
      .finally(transport.close)
  }

  const listRuns = async () => [...(await requireRuns(network)).runs.values()]
  async function lastRun() {
    const record = (await listRuns()).at(-1) ?? expect.fail('no run is on chain')
    const lines = [...recordsOf(LINES, await loadList(lists, record.run.lines))]
    for (const group of Map.groupBy(lines, ({ origin }) => origin).values()) {
      const members = group.map(({ member }) => member)
      expect(members, "a group's lines, which must hide the register's order").to.deep.equal(members.toSorted())
    }
    return { ...record, lines: lines.map(line => ({ ...line, person: vault.personWithKey(line.member) })) }
  }

  /** The provider takes the last run, and the committee confirms all that is not refused. */
  async function pay(refused?: string) {
    const { runId, run, lines } = await lastRun()
    await send(runs, 'take', [run], provider)
    if (refused) {
      const returns = buildReturns(
        runId,
        lines.filter(({ person }) => person === refused),
      )
      await lists.publish(returns)
      await send(runs, 'giveBack', [run, returns.root, 0n, 0n], provider)
    }
    await judge({ runId, run }, number => (refused && lines[number]?.person === refused ? 'returned' : 'paid'))
  }

  /** The committee's verdict becomes final, and is applied. */
  async function judge(
    { runId, run }: { runId: Hex; run: Run },
    findingOf: (number: number) => LineState,
    { isPublished = true, beforeFinal = async (_pack: ReturnType<typeof sealPack>) => {} } = {},
  ) {
    const { verdict, list } = await buildVerdict(await requireRuns(network), runId, findingOf)
    if (isPublished) await lists.publish(list)
    const to = Number((await network.client.getBlock()).timestamp)
    const window = { feedId: feedOf(manifest.chainId, runs.address, provider), sequence: ++count, from: to - 1, to }
    const pack = sealPack(window, [fromHex(verdictLeaf(runId, verdict))])
    const anchor = await signAnchorCall(network, pack.reportOf(await readCommitteeVersion(network)))
    await send(anchor, anchor.functionName, anchor.args)
    await beforeFinal(pack)
    await skipToFinality(client, { manifest, aepId: pack.aepId })
    await send(runs, 'answer', [run, verdict, pack.prove(0)])
  }

  async function fiat(line: string, rpcUrl = node.url) {
    const keyOf = (n: number) => toHex(testAccount(n).getHdKey().privateKey ?? '')
    const env = { HOME: programme.folder, OFFICER: keyOf(1), MANAGER: keyOf(2) }
    const own = /^(recover|unpaid|apply)/.test(line) ? '' : ' --vault payees --vault-key payees.key'
    const args = `fiat ${line} --rpc ${rpcUrl} --manifest manifest.json${own}`.split(' ')
    const { stdout, stderr } = await nexus(args, { cwd: programme.folder, env })
    return stdout + stderr
  }

  return {
    ...w,
    runs,
    stores,
    rpcUrl: node.url,
    lists,
    file,
    sellInGroup,
    publishRate,
    listRuns,
    lastRun,
    pay,
    judge,
    fiat,
    /** Or gives her another number. */
    addBuyer: (person: string, to: string) =>
      vault.add({
        person,
        name: `${person} Moraa`,
        to,
        bank: '',
        town: '',
        country: '',
        consent: 'forms',
        by: 'Olive',
        at: new Date().toISOString(),
        saleRate: '129 KES',
      }),
    async stop() {
      node.close()
      await stores.close()
      store.close()
      await w.stop()
    },
  }
}

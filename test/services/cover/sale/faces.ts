/** Each way to open a pool or to buy a cover, but the pages, which test/dapp/sale-checks.test.ts has. */
import { readFileSync, writeFileSync } from 'node:fs'
import { poolIdOf } from '@nexus/cover/onchain/pools/read'
import type { FindingCode } from '@nexus/cover/sale/findings'
import * as sdk from '@nexus/lib/actions'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { USD } from '@nexus/practice/local/scenario'
import { type Address, getAddress, type Hex, keccak256, slice, toHex } from 'viem'
import { prepareOrder, readOrder } from '../../../../dapp/src/studio/engine/members.ts'
import { checkPool, preparePool } from '../../../../dapp/src/studio/engine/publishing.ts'
import type { Assistant } from '../../../support/assistant.ts'
import type { RecordsWorld } from '../../cli/records.ts'
import { poolHelpers } from '../../lib/pool-fixtures.ts'
import type { poolWith } from './market.ts'

const { underwriter: insurer, sponsor: buyer, reviewer: agent } = accounts
export const SUM_ASSETS = 80n * USD

/** The words by which a user knows each finding. */
const WORDS: Record<FindingCode, RegExp> = {
  'too-late': /so its sale ends at/,
  'index-known': /buyers would know a part of it/,
  'cheap-to-block': /cancel in the last second/,
  underpriced: /expected loss/,
  'not-measured': /will not measure/,
  'never-pays': /pays nothing at any possible index/,
  'trigger-unreachable': /can never pay: its index is always/,
  'feed-capped': /is capped/,
  'measurement-unknown': /too few operators have stated/,
  'measurement-unchecked': /cannot be checked now/,
  'no-waiting-period': /no waiting period/,
  'one-signer': /one key .*signs for/,
  'plans-exceed-bonds': /could make plans pay/,
  'bonds-sponsored': /other accounts paid their bonds|others paid the bonds/,
  'author-unpaid': /does not pay the author|author-unpaid/,
  recalled: /its model is suspended|recalled/,
  'weak-certificate': /is certified for level|the certificate of its model/,
  'pack-suspended': /pack is suspended|pack-suspended/,
}
export const findingsNamed = (text: string) =>
  Object.entries(WORDS).flatMap(([code, words]) => (words.test(text) ? code : []))

export interface Face<Input> {
  name: string
  /** @returns what it tells its user */
  act(input: Input): Promise<string>
}

export const holderFor = (face: string): Address => getAddress(slice(keccak256(toHex(face)), 0, 20))

const messages = ({ findings }: { findings: sdk.Finding[] }) => findings.map(({ message }) => message).join('\n')
export const refusalMessage = (error: unknown) =>
  error instanceof sdk.NexusError ? error.message : Promise.reject(error)

function tools(world: RecordsWorld, who: Account) {
  const { manifest } = world
  return {
    manifest,
    site: { rpcUrls: [world.chain.url], manifest, studioNodes: [] },
    client: poolHelpers(world).clientFor(who),
    async run(...args: string[]) {
      const { stdout, stderr } = await world.nexus(who, ...args, ...world.on, '--key-env', 'THE_KEY', '--yes')
      return stdout + stderr
    },
    async send<Prepared extends Pick<sdk.PrepareBuyCoverReturnType, 'calls'>>(prepared: Prepared) {
      for (const call of prepared.calls) await world.rpc.send(who, call)
      return prepared
    },
    write(name: string, text: string) {
      writeFileSync(world.file(name), text)
      return world.file(name)
    },
  }
}

export function openingFaces(world: RecordsWorld): Face<ReturnType<typeof poolWith>>[] {
  const { manifest, site, client, run, send, write } = tools(world, insurer)
  return [
    { name: 'openPool', act: pool => sdk.openPool(client, { manifest, pool }).then(messages) },
    {
      name: 'prepareOpenPool',
      act: pool => sdk.prepareOpenPool(client, { manifest, pool }).then(send).then(messages),
    },
    { name: 'pool create', act: pool => run('pool', 'create', write('pool.json', JSON.stringify(pool))) },
    {
      name: 'studio',
      async act(pool) {
        const checked = await checkPool(site, { pool, seasons: [], warnings: [], unit: 'mm', budgets: [] })
        await send(await preparePool(site, checked, insurer.address))
        return messages(checked)
      },
    },
  ]
}

interface Order {
  coverId: Hex
  holder: Address
}

export function saleFaces(world: RecordsWorld, assistant: Assistant): Face<Order>[] {
  const { manifest, site, client, run, send, write } = tools(world, buyer)
  const amount = '80 nxUSD'
  const single = (order: Order) => ({ ...order, manifest, sumInsuredAssets: SUM_ASSETS })
  const group = ({ coverId, holder }: Order) => ({
    manifest,
    coverId,
    members: [{ holder, sumInsuredAssets: SUM_ASSETS }],
    allowNewAccounts: true, // one buyer insures another person through each face
  })
  const table = ({ holder }: Order) => write('members.csv', `account,sum insured\n${holder},80\n`)
  const poolBuy = ({ coverId }: Order, ...more: string[]) =>
    run('pool', 'buy', poolIdOf(coverId), '--offer', `${BigInt(coverId) - BigInt(poolIdOf(coverId)) - 2n}`, ...more)
  return [
    { name: 'buyCover', act: order => sdk.buyCover(client, single(order)).then(messages) },
    { name: 'buyForMembers', act: order => sdk.buyForMembers(client, group(order)).then(messages) },
    {
      name: 'prepareBuyCover',
      act: order => sdk.prepareBuyCover(client, single(order)).then(send).then(messages),
    },
    {
      name: 'prepareBuyForMembers',
      act: order => sdk.prepareBuyForMembers(client, group(order)).then(send).then(messages),
    },
    {
      name: 'holder.buy',
      async act({ coverId: cover, holder }) {
        const { effects } = await sdk.nexusActions({ manifest })(client).holder.buy({ cover, amount, holder })
        return messages(effects as { findings: sdk.Finding[] })
      },
    },
    { name: 'pool buy', act: order => poolBuy(order, '--amount', amount, '--holder', order.holder) },
    { name: 'pool buy --members', act: order => poolBuy(order, '--members', table(order), '--allow-new-accounts') },
    {
      name: 'studio',
      async act(order) {
        const { coverId } = order
        const unit = { symbol: 'nxUSD', decimals: 6 }
        const file = {
          name: 'members.csv',
          bytes: readFileSync(table(order)),
          coverId,
          unit,
          assets: null,
          buysAgain: false,
        }
        const { order: read } = await readOrder(site, file)
        const purchase = { account: buyer.address, coverId, beyondBonds: false, allowNewAccounts: true }
        return read ? prepareOrder(site, read, purchase).then(send).then(messages) : ''
      },
    },
    {
      name: 'agent buy',
      act({ coverId, holder }) {
        const wish = ['--cover', coverId, '--amount', amount, '--holder', holder, '--reason', 'Sowing']
        return tools(world, agent).run('agent', 'buy', world.file('mandate.json'), ...wish)
      },
    },
    {
      name: 'MCP',
      act: async ({ coverId, holder }) =>
        JSON.stringify(await assistant.ask('buy_cover', { cover: coverId, amount, holder, reason: 'Sowing' })),
    },
  ]
}

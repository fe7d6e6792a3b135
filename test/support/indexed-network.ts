/** Operators of an old network who publish event indexes, and strangers who read it. */

import { cpSync, mkdtempSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { askForLogs } from '@nexus/runtime/events/logs'
import { expect } from 'chai'
import { toHex } from 'viem'
import { extendIndex } from '../../services/runtime/src/event-index/build.ts'
import { EVENT_INDEX_PATH, type EventIndex } from '../../services/runtime/src/event-index/format.ts'
import { nexus } from './nexus.ts'
import { type OldEndpoint, RANGE_BLOCKS, startOldNetwork } from './old-network.ts'
import { staticHost } from './static-host.ts'

export type IndexedNetwork = Awaited<ReturnType<typeof startIndexedNetwork>>

export async function startIndexedNetwork(days: number) {
  const network = await startOldNetwork({ days })
  const published = path.join(network.folder, 'published')
  cpSync(network.store, path.join(published, 'packs'), { recursive: true })
  cpSync(path.join(network.store, 'lists'), path.join(published, 'lists'), { recursive: true })
  const operator = await staticHost(published)
  const manifest = { ...network.manifest, publicStores: [operator.url] }
  writeManifest(path.join(published, 'network/manifest.json'), manifest)

  async function buildIndex({ answer }: OldEndpoint, toBlock?: number): Promise<EventIndex> {
    const tag = toBlock === undefined ? 'latest' : toHex(toBlock)
    const { number, hash } = (await answer('eth_getBlockByNumber', [tag, false])) as { number: string; hash: string }
    const send = (method: string, params: unknown) => answer(method, params as unknown[])
    return extendIndex((filter, blocks) => askForLogs(send, filter, blocks), manifest, undefined, {
      number: Number(number),
      hash,
    })
  }
  const publish = (index: EventIndex) => writeFileSync(path.join(published, EVENT_INDEX_PATH), JSON.stringify(index))

  /** Runs a command with empty caches, and with nothing of the network but the operator's URL. */
  async function run(endpoint: OldEndpoint, args: readonly string[]) {
    const env = { HOME: mkdtempSync(path.join(network.folder, 'stranger-')), NEXUS_MANIFEST: operator.url }
    endpoint.takeCalls()
    const ran = await nexus([...args, '--rpc', endpoint.url], { cwd: env.HOME, env })
    return { ...ran, calls: endpoint.takeCalls() }
  }

  /** Each job's command, and the ranges with events that it needs. The days' events are those of the paid holder. */
  const jobs = {
    receipt: { args: ['reconstruct', `${network.payouts[0]?.tx}`], ranges: days + 1 },
    audit: { args: ['pool', 'audit', network.poolId], ranges: days + 1 },
    duties: { args: ['duties', '0'], ranges: 1 },
    doctor: { args: ['doctor'], ranges: 1 },
  }

  /** Runs each job on a young chain and on older ones, and expects the same results for about the same number of calls. */
  async function compareCosts(ages: readonly number[]): Promise<void> {
    const chains = []
    for (const emptyBlocks of [0, ...ages]) {
      const endpoint = await network.serve(emptyBlocks)
      expect(endpoint.gaps.blocks === 0 || endpoint.gaps.blocks > RANGE_BLOCKS, 'each day has its own range').to.equal(
        true,
      )
      chains.push({ endpoint, index: await buildIndex(endpoint) })
    }
    for (const [name, { args, ranges }] of Object.entries(jobs)) {
      const [costs, results]: [number[], unknown[]] = [[], []]
      for (const { endpoint, index } of chains) {
        publish(index)
        const ran = await run(endpoint, [...args, '--json'])
        expect(ran.status, `${name}: ${ran.stderr}`).to.be.oneOf(name === 'doctor' ? [0, 3] : [0])
        const { trustedIndexes: _, findings = [], ...result } = JSON.parse(ran.stdout)
        // State proves a receipt's events. The other results name the index that they trust.
        expect(/"(trustedIndexes|indexes)"/.test(ran.stdout), name).to.equal(
          name !== 'receipt' && endpoint.gaps.blocks > 0,
        )
        results.push({ ...result, findings: findings.filter(({ check }: Finding) => check !== 'indexes') })
        costs.push(ran.calls.length)
      }
      console.log(`      calls of ${name} with ${[0, ...ages].join(', ')} empty blocks: ${costs.join(', ')}`)
      const [young = 0, old = 0, ...older] = costs
      for (const result of results) expect(result, name).to.deep.equal(results[0])
      expect(old, name).to.be.at.most(young + ranges + 50)
      for (const cost of older) expect(cost, name).to.be.at.most(old)
    }
  }

  const stop = () => operator.close().then(network.stop)
  return { ...network, manifest, operator, jobs, buildIndex, publish, run, compareCosts, stop }
}

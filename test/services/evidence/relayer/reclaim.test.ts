import { globSync, rmSync } from 'node:fs'
import path from 'node:path'
import { receiptsRoot } from '@nexus/evidence/aep/receipt'
import { readStoredPack } from '@nexus/evidence/aep/stored-pack'
import { verifyPack } from '@nexus/evidence/aep/verify'
import { zipPack } from '@nexus/evidence/aep/zip'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { beginRecovery } from '@nexus/evidence/relayer/recovery'
import { type RunningRelayer, startRelayer } from '@nexus/evidence/relayer/relayer'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import type { AnchorRecord } from '@nexus/runtime/evidence-registry/registry'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { createReclaimer } from '../../../../services/evidence/src/relayer/reclaim.ts'
import { eventually } from '../../../support/process.ts'
import { staticHost } from '../../../support/static-host.ts'
import { samplePack, signedReceipt } from '../aep/fixtures.ts'
import { deliver, startCluster } from './support/cluster.ts'
import { configuration, memoryState, operator } from './support/parts.ts'

describe('a pack that is newer than the backup', () => {
  it('is an alarm until a store gives it, and keeps its receipts', async () => {
    const pack = samplePack()
    const { aepId, report, files } = pack
    const receipt = signedReceipt(pack, 1)
    const anchor: AnchorRecord = {
      ...report,
      aepId,
      provisional: false,
      configVersion: 1,
      signers: 1,
      receiptsRoot: receiptsRoot([receipt]),
      blockNumber: 0,
      txHash: '0x',
    }
    const { store: database, state } = memoryState()
    database.run(`INSERT INTO anchors VALUES (?, '', 0, 0, 0, '', '', 0, '')`, aepId)
    let [nowMs, served] = [0, zipPack(samplePack({ sequence: 2 }).files)]
    const pass = createReclaimer({
      clock: { nowMs: () => nowMs },
      log: silentLog,
      database,
      registry: { anchor: () => anchor, configurationOf: () => configuration },
      operator: operator(0).address,
      stores: [() => Promise.reject(new Error('unreachable')), async () => served],
      isKept: () => true,
      receive: async () => state.addReceived(report, nowMs),
    })
    async function isLost() {
      nowMs += 600_000
      await pass()
      return listAlarms().some(({ code, subject }) => code === 'pack-lost' && subject === aepId)
    }
    expect([await isLost(), await isLost()], 'without a restore').to.deep.equal([false, false])
    beginRecovery(database)
    expect([await isLost(), await isLost(), state.received()]).to.deep.equal([false, true, []])
    served = zipPack(new Map([...files, [receipt.name, receipt.bytes]]))
    await isLost()
    expect([await isLost(), state.received()]).to.deep.equal([false, [aepId]])
    expect(state.receiptSet(anchor.receiptsRoot)).to.have.length(1)
  })

  it("comes back from one operator's public store, also to its peer (deep)", async () => {
    const cluster = await startCluster('reclaim')
    const folder = path.join(cluster.folder, 'www')
    const host = await staticHost(folder)
    cluster.configure(0, config => Object.assign(config, { publish: { publicUrl: host.url, folder } }))
    const configs = [0, 1, 2, 3, 4].map(n => readRelayerConfig(cluster.layout.operator(n).config))
    const running: RunningRelayer[] = []
    const stop = () => Promise.all(running.splice(0).map(one => one.stop()))
    try {
      await cluster.clock.moveTo(Date.UTC(2018, 1, 8) / 1_000)
      const { feed } = cluster.scenario.covers.hualien
      const { aepId, zip } = await cluster.pack({ feed, from: '2018-02-06', to: '2018-02-07' }, 1)
      const isCompleteIn = (directory: string) =>
        eventually(`five receipts in ${directory}`, async () => {
          const kept = readStoredPack(directory, aepId)
          return (kept && verifyPack(kept, { aepId }).receipts.length === 5) || undefined
        })
      for (const config of configs) running.push(await startRelayer(config, { log: silentLog }))
      for (const { url } of running)
        await eventually('the delivery', async () => (await deliver(url, zip)).status < 300 || undefined)
      await isCompleteIn(path.join(folder, 'packs'))
      await stop()

      for (const config of configs.slice(0, 2)) {
        for (const lost of [config.storeDir, ...globSync(`${config.databaseFile}*`)])
          rmSync(lost, { recursive: true, force: true })
        running.push(await startRelayer(config, { log: silentLog }))
        await isCompleteIn(config.storeDir)
      }
      await isCompleteIn(path.join(folder, 'packs'))
    } finally {
      await stop()
      await host.close()
      await cluster.stop()
    }
  })
})

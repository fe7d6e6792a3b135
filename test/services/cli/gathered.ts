import type { Manifest } from '@nexus/chain/manifest'
import type { PackReport } from '@nexus/evidence/aep/build'
import { contradictions } from '@nexus/evidence/relayer/contradictions'
import { anchorKey } from '@nexus/evidence/relayer/gather'
import { addRoutes, type RelayerApi } from '@nexus/evidence/relayer/server'
import { migrations, openState } from '@nexus/evidence/relayer/state'
import { packHeader } from '@nexus/kit/report'
import { openStore } from '@nexus/runtime/database/sqlite'
import { createServer, listen } from '@nexus/runtime/http/server'
import { openCalls } from '@nexus/runtime/sender/calls'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { encodeFunctionData, zeroHash } from 'viem'
import { anchorCall } from './anchor-report.ts'

/** An operator's relayer that had gathered a quorum for a pack, and then saw another one anchored. */
export async function serveGathered(
  manifest: Manifest,
  gathered: PackReport,
  anchored: PackReport,
  signing: Parameters<typeof anchorCall>[2],
) {
  const store = openStore(':memory:', migrations)
  const calls = openCalls(store)
  openState(store).addReceived(gathered, 0)
  const call = anchorCall(manifest, gathered, signing)
  const key = anchorKey(gathered.aepRoot)
  calls.submit({ key, to: call.address, data: encodeFunctionData(call) })
  calls.drop(key, 'Evidence_StaleSequence')
  const { feedId, aepRoot, from, to, sequence } = anchored
  const header = packHeader({ ...anchored, configVersion: 1 }, 7)
  store.run(
    'INSERT INTO anchors VALUES (?, ?, ?, ?, ?, ?, ?, 1, ?)',
    ...[aepRoot, feedId, from, to, sequence, header, zeroHash, zeroHash],
  )
  const server = createServer(silentLog, createMetrics('test'), {
    ...{ mostBodyBytes: 1_000, requestTimeoutMs: 20_000, mostConnections: 10, readiness: () => ({ ready: true }) },
  })
  addRoutes(server, { mostPackBytes: 1_000, contradictions: () => contradictions(store) } as RelayerApi)
  return {
    url: await listen(server, { host: '127.0.0.1', port: 0 }),
    async stop() {
      await server.close()
      store.close()
    },
  }
}

import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { ObservatoryConfig } from '@nexus/evidence/observatory/config'
import { produceAep } from '@nexus/evidence/observatory/produce'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { computeIndex } from '@nexus/evidence/packs/compute'
import type { RelayerConfig } from '@nexus/evidence/relayer/config'
import { signReport } from '@nexus/evidence/relayer/signatures'
import { migrations } from '@nexus/evidence/relayer/state'
import { stationReader } from '@nexus/evidence/stations/records/reader'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { packAttestation, packHeader, type Report } from '@nexus/kit/report'
import { connectChain } from '@nexus/runtime/chain/chain'
import { openStore } from '@nexus/runtime/database/sqlite'
import { withGasMargin } from '@nexus/runtime/gas/margin'
import { httpTransport } from '@nexus/runtime/http/transport'
import { openKey } from '@nexus/runtime/keys/keystore'
import { createWalletClient, http, zeroHash } from 'viem'
import { forgeResult } from './forge.ts'

export interface Collusion {
  /** Those who lie, while their relayers are stopped. With a quorum of them, nobody else is asked. */
  operators: readonly RelayerConfig[]
  /** Its first job is what they lie about. */
  observatory: ObservatoryConfig
  /** The difference that they add to the index, in its own units. */
  by: string
}

/** Operators who agree on a lie: they seal a pack that is sound in itself, sign its report and put it on chain. @returns the pack's ID */
export async function collude({ operators, observatory, by }: Collusion): Promise<Hex> {
  const [job] = observatory.jobs
  const [first] = operators
  if (!job || !first) throw inputError('nothing-to-forge', 'a collusion needs a job and operators')
  const { client } = connectChain(first.chain)
  const registry = { address: first.chain.registry, abi: evidenceRegistryAbi } as const
  const version = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
  const [committee] = await client.readContract({ ...registry, functionName: 'configuration', args: [version] })
  const catalogue = loadCatalogue(first.packsDir)
  const produced = await produceAep({
    ...{ catalogue, feed: job.feed, window: job.window, access: observatory.sources[job.feed.source.dataset] },
    readStations: stationReader({
      client,
      fromBlock: first.chain.fromBlock,
      sharing: { transport: httpTransport(), relayers: [], onRefused() {} }, // they ask no other operator
    }),
    sequence: await nextSequence(),
    clock: { nowSeconds: () => Math.floor(Date.now() / 1_000) },
    async compute(feed, window, inputs) {
      const computed = await computeIndex({ catalogue, feed, window, inputs })
      return { ...computed, result: forgeResult(computed.result, by) }
    },
  })
  if (produced.kind === 'no-index') throw inputError('nothing-to-forge', `there is no index for ${job.name}`)

  const report = { ...produced.pack.report, configVersion: version, receiptsRoot: zeroHash }
  for (const { databaseFile } of operators) remember(databaseFile, report)
  const { chainId } = first.chain
  const keys = await Promise.all(operators.map(one => openKey(one.operator)))
  const [carrier] = keys
  if (!carrier) throw inputError('nothing-to-forge', 'a collusion needs operators')
  const signed = await Promise.all(
    keys.map(
      async ({ account }) =>
        [account.address, await signReport({ chainId, registry: registry.address }, report, account)] as const,
    ),
  )
  const { signers, signatures } = packAttestation(committee, new Map(signed))
  const wallet = createWalletClient({
    account: carrier.account,
    transport: withGasMargin(http(first.chain.rpcUrls[0])),
  })
  const { feedId, aepRoot } = report
  const hash = await wallet.writeContract({
    ...({ ...registry, functionName: 'anchor', chain: null } as const),
    args: [feedId, aepRoot, zeroHash, packHeader(report, signers), signatures],
  })
  const { status } = await client.waitForTransactionReceipt({ hash })
  if (status !== 'success') throw new Error(`the forged report reverted in ${hash}`)
  return aepRoot

  async function nextSequence(): Promise<number> {
    const latest = await unlessRefused(() =>
      client.readContract({ ...registry, functionName: 'latestOf', args: [job?.feedId ?? '0x'] }),
    )
    return 'value' in latest ? latest.value[0].sequence + 1 : 1 // the registry refuses a feed without a reading
  }
}

/** As the real relayer does before it signs. Otherwise it would take its database for an old copy, and sign nothing for a long time. */
function remember(
  databaseFile: string,
  { feedId, sequence, aepRoot }: Pick<Report, 'feedId' | 'sequence' | 'aepRoot'>,
): void {
  const store = openStore(databaseFile, migrations)
  store.run(
    'INSERT INTO commitments (feed_id, sequence, aep_id, at_ms) VALUES (?, ?, ?, ?)',
    feedId,
    sequence,
    aepRoot,
    0,
  )
  store.close()
}

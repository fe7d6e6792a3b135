import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { deviceRegistryAbi } from '@nexus/chain/abi/DeviceRegistry'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { siteIdOf } from '@nexus/evidence/stations/records/site'
import { METRICS } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { type FeedSpec, feedIdOf } from '@nexus/kit/feed'
import { leastQuorum } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore, writePqKey } from '@nexus/practice/local/keys'
import { localChain, localTransactions } from '@nexus/practice/local/operators'
import { localRpc } from '@nexus/practice/local/rpc'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { freePorts } from '@nexus/runtime/http/ports'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { silentLog } from '@nexus/runtime/service/log'
import { type Abi, keccak256, stringToBytes, zeroHash } from 'viem'
import type { SignedBatch } from '../../../../../oracles/sources/stations/records.ts'
import { DAY, FIRST, type Gauge } from '../../stations/records/river.ts'

/** Who asks a receiver. Its owner can show something else to each. */
export type Viewer = 'observatory' | 0 | 1 | 2
const VIEWERS: readonly Viewer[] = ['observatory', 0, 1, 2]

/** @param look how often this viewer has begun to read the history of the gauge */
export type Show = (viewer: Viewer, look: number) => readonly SignedBatch[]
export interface ShownGauge extends Gauge {
  show: Show
}

/** The receiver of all owners, at another address for each viewer. */
async function startReceiver(gauges: readonly ShownGauge[]) {
  const looks = new Map<string, number>()
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '', 'http://receiver')
    const [, viewer = '', , device] = url.pathname.split('/')
    const after = Number(url.searchParams.get('after'))
    const key = `${viewer} ${device}`
    if (after === 0) looks.set(key, (looks.get(key) ?? 0) + 1)
    const who = VIEWERS.find(one => `${one}` === viewer) ?? 'observatory'
    const shown = gauges.find(one => one.device === device)?.show(who, looks.get(key) ?? 1) ?? []
    const batch = shown.find(({ readings }) => (readings[0]?.sequence ?? 0) === after + 1)
    response.writeHead(batch ? 200 : 204).end(batch && JSON.stringify(batch))
  })
  const [port = 0] = await freePorts(1)
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  return {
    urlFor: (viewer: Viewer) => `http://127.0.0.1:${port}/${viewer}`,
    stop: () => new Promise(resolve => server.close(resolve)),
  }
}

/**
 * Three of four operators and an observatory, on a chain with stations. The fourth is down, so each of the three must agree before anything
 * is anchored.
 */
export async function startRiverCommittee(gauges: readonly ShownGauge[]) {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-river-'))
  const chain = await spawnLocalChain({ journal: path.join(root, 'chain.jsonl'), start: '2026-02-20T00:00:00Z' })
  const rpc = localRpc(chain.url)
  const receiver = await startReceiver(gauges)
  const running: { stop(): Promise<unknown> }[] = []
  const deploy = async (name: string, abi: Abi, args: readonly unknown[]): Promise<Hex> => {
    const hash = await rpc
      .walletOf(accounts.deployer)
      .deployContract({ abi, bytecode: ownArtifact(name).bytecode, args })
    const { contractAddress } = await rpc.client.waitForTransactionReceipt({ hash })
    return contractAddress ?? '0x'
  }
  const authority = await deploy('AccessManager', ownArtifact('AccessManager').abi, [accounts.deployer.address])
  const registry = await deploy('WindowRegistry', evidenceRegistryAbi, [authority, 3_600])
  const devices = await deploy('DeviceRegistry', deviceRegistryAbi, [authority]) // nobody tests a gauge here

  const operators = accounts.operators.slice(0, 4)
  const ports = await freePorts(operators.length)
  const urls = ports.map(port => `http://127.0.0.1:${port}`)
  const fileIn = (name: string) => path.join(root, name)
  const write = (name: string, config: object) => {
    writeFileSync(fileIn(name), JSON.stringify(config))
    return fileIn(name)
  }
  const sourcesFor = (viewer: Viewer) => ({
    nyando: { kind: 'stations', receivers: [receiver.urlFor(viewer)], licence: 'CC-BY-4.0' },
  })
  const onChain = { ...localChain(chain.url, 31337), registry, pollMs: 400 }

  return {
    registerAddress: devices.toLowerCase() as Hex, // still hex
    urls: urls.slice(0, 3),
    /** Announces a gauge as its owner would, before the window begins. @returns the site */
    async announce({ device, key }: Gauge, index: number): Promise<Hex> {
      const owner = accounts.holders[index % accounts.holders.length] ?? accounts.deployer
      const place = { latitude: index, longitude: 349_200_000 }
      const site = siteIdOf(owner.address.toLowerCase() as Hex, place, zeroHash) // still hex
      const register = { address: devices, abi: deviceRegistryAbi }
      const send = (functionName: string, args: unknown[]) => rpc.send(owner, { ...register, functionName, args })
      await send('announceSite', [place.latitude, place.longitude, zeroHash])
      await send('installLogger', [site, device, { signedBy: 0, details: zeroHash, key }])
      await send('announcePart', [site, 1, METRICS.level.code, keccak256(stringToBytes(device))])
      return site
    },
    /** Starts everybody when the time for late readings is over. */
    async start(feeds: readonly FeedSpec[], days: number, otherSources: object = {}): Promise<void> {
      const pqKeys = await Promise.all(
        operators.map(async (operator, index) => {
          await writeKeystore(operator, fileIn(`key-${index}`), fileIn(`passphrase-${index}`))
          return writePqKey(fileIn(`pq-${index}`))
        }),
      )
      const { timestamp } = await rpc.client.getBlock()
      const committee = [operators.map(({ address }) => address), pqKeys, leastQuorum(4), Number(timestamp) + 60]
      await rpc.send(accounts.deployer, {
        ...{ address: registry, abi: evidenceRegistryAbi, functionName: 'announceConfiguration', args: committee },
      })
      await chainClock(rpc.request).moveTo(FIRST + (days + 4) * DAY)
      for (const viewer of [0, 1, 2] as const) {
        const config = write(`relayer-${viewer}.json`, {
          operator: {
            keystoreFile: `key-${viewer}`,
            passphraseFile: `passphrase-${viewer}`,
            pqKeyFile: `pq-${viewer}`,
          },
          chain: onChain,
          listen: { port: ports[viewer] },
          sources: { ...sourcesFor(viewer), ...otherSources },
          peers: operators.flatMap(({ address }, n) => (n === viewer ? [] : [{ operator: address, url: urls[n] }])),
          ...{ storeDir: `packs-${viewer}`, databaseFile: `relayer-${viewer}.db`, transactions: localTransactions },
          attestation: { takeOverMs: 1_500, roundMs: 250, peerTimeoutMs: 3_000, graceMs: 100 },
          packs: { pullMs: 10_000, sourceRetryMs: 500, freshMs: 1 },
        })
        running.push(await startRelayer(readRelayerConfig(config), { log: silentLog }))
      }
      const window = { from: formatUtcSeconds(FIRST), to: formatUtcSeconds(FIRST + days * DAY) }
      const config = write('observatory.json', {
        ...{
          chain: onChain,
          listen: { port: 0 },
          sources: { ...sourcesFor('observatory'), ...otherSources },
          relayers: urls.slice(0, 3),
        },
        jobs: feeds.map(feed => ({ name: feedIdOf(feed), feed, window })),
        ...{ storeDir: 'packs', databaseFile: 'observatory.db', sourceRetryMs: 500, delivery: { retryMs: 200 } },
      })
      running.push(await startObservatory(readObservatoryConfig(config), { log: silentLog }))
    },
    /** The first pack that was anchored. */
    async anchorOf(feed: FeedSpec): Promise<Hex | undefined> {
      const [found] = await rpc.client.getContractEvents({
        ...{ address: registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', fromBlock: 0n, strict: true },
        args: { feedId: feedIdOf(feed) },
      })
      return found?.args.aepId
    },
    async stop() {
      await Promise.all(running.map(one => one.stop()))
      await receiver.stop()
      await chain.stop()
      rmSync(root, { recursive: true, force: true })
    },
  }
}

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { type RunningRelayer, startRelayer } from '@nexus/evidence/relayer/relayer'
import type { Hex } from '@nexus/kit/canonical'
import { accounts } from '@nexus/practice/local/accounts'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { freePorts } from '@nexus/runtime/http/ports'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import type { Abi } from 'viem'
import { nexus } from '../../../../support/nexus.ts'
import { getJson } from '../../../../support/process.ts'
import { weaken } from './weaken.ts'

const CHALLENGE_SECONDS = 3_600
const { deployer } = accounts

/** An operator as its people see it: a folder made by `nexus operator`, and a relayer that runs on it. */
export interface OperatorNode {
  folder: string
  operator: Hex
  url: string
  start(): Promise<void>
  stop(): Promise<void>
  /** Its outcome for a pack. */
  outcome(aepId: Hex): Promise<string | undefined>
  /** Whether it gives its signature for a pack. */
  signs(aepId: Hex): Promise<boolean>
}

/** A chain with a registry, and the folder where operators live beside its manifest. */
export interface OperatorsWorld {
  root: string
  url: string
  rpc: LocalRpc
  registry: Hex
  manifestFile: string
}

/**
 * A chain with nothing but a registry of evidence, whose administrator stands for the decisions of the NVM.
 */
export async function startOperators(started: string) {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-operators-'))
  const chain = await spawnLocalChain({ journal: path.join(root, 'chain.jsonl'), start: started })
  const rpc = localRpc(chain.url)
  async function deploy(name: string, abi: Abi, args: readonly unknown[]): Promise<Hex> {
    const hash = await rpc.walletOf(deployer).deployContract({ abi, bytecode: ownArtifact(name).bytecode, args })
    const { contractAddress } = await rpc.client.waitForTransactionReceipt({ hash })
    if (!contractAddress) throw new Error(`${name} was not deployed`)
    return contractAddress
  }
  const authority = await deploy('AccessManager', accessManagerAbi, [deployer.address])
  const registry = await deploy('WindowRegistry', evidenceRegistryAbi, [authority, CHALLENGE_SECONDS])
  const genesis = await rpc.client.getBlock({ blockNumber: 0n })
  const manifestFile = path.join(root, 'manifest.json')
  const manifest = {
    ...{ chainId: 31337, genesis: genesis.hash, deployedAtBlock: 0, accessManager: authority, registry },
    ...{ termsStore: registry, policyBook: registry, pools: {}, assets: {} }, // a relayer reads neither
  }
  writeFileSync(manifestFile, JSON.stringify(manifest))
  const operators = operatorsOn({ root, url: chain.url, rpc, registry, manifestFile })
  return {
    ...operators,
    async announce(members: readonly OperatorNode[], activeFrom: number): Promise<void> {
      const [call] = await operators.committee(members, activeFrom)
      if (!call) throw new Error('there is no call')
      const { function: functionName, args } = call
      await rpc.send(deployer, { address: registry, abi: evidenceRegistryAbi, functionName, args })
    },
    async stop() {
      await operators.stop()
      await chain.stop()
      rmSync(root, { recursive: true, force: true })
    },
  }
}
export type Operators = Awaited<ReturnType<typeof startOperators>>

export function operatorsOn({ root, url: rpcUrl, rpc, registry, manifestFile }: OperatorsWorld) {
  const nodes: OperatorNode[] = []

  /** Runs `nexus …` as a person would, in a process of its own. */
  async function command<T>(...args: string[]): Promise<T> {
    const { status, stdout, stderr } = await nexus(args, { cwd: root })
    expect([status, stderr], args.join(' ')).to.deep.equal([0, ''])
    return JSON.parse(stdout) as T
  }

  /** @param device options for a key that is in a device */
  async function init(name: string, ...device: string[]): Promise<OperatorNode> {
    const [port] = await freePorts(1)
    const url = `http://127.0.0.1:${port}`
    const { operator } = await command<{ operator: Hex }>(
      'operator',
      ...['init', '--dir', name, '--url', url, '--rpc', rpcUrl, '--manifest', manifestFile, '--json'],
      ...device,
    )
    if (device.length === 0) await weaken(readRelayerConfig(path.join(root, name, 'relayer.json')).operator)
    const hash = await rpc.walletOf(deployer).sendTransaction({ to: operator, value: 10n ** 18n })
    await rpc.client.waitForTransactionReceipt({ hash })
    return nodeIn(name, operator, url)
  }

  function nodeIn(name: string, operator: Hex, url: string): OperatorNode {
    let running: RunningRelayer | undefined
    const folder = path.join(root, name)
    const node: OperatorNode = {
      folder,
      operator,
      url,
      async start() {
        const config = readRelayerConfig(path.join(folder, 'relayer.json'))
        running = await startRelayer(
          {
            ...config,
            chain: { ...config.chain, confirmations: 1, pollMs: 100 },
            attestation: { takeOverMs: 1_500, roundMs: 250, peerTimeoutMs: 5_000, graceMs: 100 },
            packs: { ...config.packs, pullMs: 500, sourceRetryMs: 200 },
          },
          { log: silentLog },
        )
      },
      async stop() {
        await running?.stop()
        running = undefined
      },
      outcome: async aepId =>
        (await getJson<{ outcome: string }>(`${url}/packs/${aepId}/outcome`).catch(() => undefined))?.outcome,
      signs: async aepId => (await fetch(`${url}/receipts/${aepId}`)).ok,
    }
    nodes.push(node)
    return node
  }

  return {
    root,
    url: rpcUrl,
    rpc,
    clock: chainClock(rpc.request),
    command,
    init,
    /** The same operator on another folder: it takes the place of the node. */
    moved: (node: Pick<OperatorNode, 'operator' | 'url'>, name: string) => nodeIn(name, node.operator, node.url),
    /** Introduces the members to each other. @returns the calls that announce them, as `nexus operator committee` prints them */
    async committee(members: readonly OperatorNode[], activeFrom: number) {
      const files = members.map(({ folder }) => path.join(folder, 'operator.json'))
      for (const { folder } of members)
        await command('operator', 'peers', ...files, '--config', path.join(folder, 'relayer.json'), '--json')
      const time = new Date(activeFrom * 1_000).toISOString().replace('.000Z', 'Z')
      const options = ['--active-from', time, '--without-bonds']
      return command<{ function: string; args: unknown[] }[]>('operator', 'committee', ...files, ...options)
    },
    async anchors() {
      const logs = await rpc.client.getContractEvents({
        ...{ address: registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', fromBlock: 0n, strict: true },
      })
      return logs.map(({ args }) => (args as unknown as { aepId: Hex }).aepId) // as the event is declared
    },
    stop: () => Promise.all(nodes.map(node => node.stop())),
  }
}

/** A folder with a network file, for tests that edit and apply it. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { constitutionAbi } from '@nexus/chain/abi/Constitution'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { readManifest } from '@nexus/chain/manifest'
import { openChain, openNetwork } from '@nexus/cli/shared/network'
import { type ApplyDeps, applyNetwork, planNetwork } from '@nexus/deploy/apply/apply'
import { contractsOf } from '@nexus/governance/contracts'
import { listIssuers } from '@nexus/governance/credentials'
import { holdersOf } from '@nexus/governance/powers/powers'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { createPublicClient, http, toHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { nexus } from './nexus.ts'
import { type PlainNode, startPlainNode } from './plain-node.ts'

export const keyAt = (n: number) => toHex(n + 1_000, { size: 32 })
export const person = (n: number) => privateKeyToAccount(keyAt(n))
export const seats = [1, 2, 3, 4, 5, 6].map(n => ({
  name: `Seat ${n}`,
  owner: person(n).address,
  until: `2029-0${n}-01`,
}))

/** Starts a chain without contracts, on which the first ten people have ether. */
export async function startBareChain(): Promise<PlainNode> {
  const rich = Array.from({ length: 10 }, (_, n) => person(n).address)
  const chain = await startPlainNode({ rich, blockTime: 3_600, startsAt: Date.parse('2027-02-01') / 1_000 })
  await chain.request('evm_setAutomine', true)
  return chain
}

export type NetworkFolder = Awaited<ReturnType<typeof openNetworkFolder>>

export async function openNetworkFolder(
  chain: Pick<PlainNode, 'url' | 'client' | 'moveTo'>,
  more: Partial<ApplyDeps> = {},
) {
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-growth-'))
  const at = (name: string) => path.join(root, name)
  const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  const write = (name: string, json: unknown) => writeFileSync(at(name), JSON.stringify(json))
  const edit = (changes: object) => write('network.json', { ...read('network.json'), ...changes })
  const fileName = at('network.json')
  const deps: ApplyDeps = {
    client: await openChain({ rpc: chain.url }),
    rpcUrls: [chain.url],
    vault: { folder: at('.nexus/payees'), keyFile: at('.nexus/payees.key') },
    openNetwork: manifest => openNetwork({ rpc: chain.url, manifest }),
    openChain: rpcUrls => openChain({ rpc: rpcUrls.join() }),
    // The journey in the browser has the real pages.
    async buildPages(scratch) {
      mkdirSync(scratch)
      writeFileSync(path.join(scratch, 'index.html'), '<!doctype html>')
      return scratch
    },
    createHelmValues: () => ({}),
    ...more,
  }
  const env = {
    HOME: root,
    NEXUS_EVENT_CACHE: 'off',
    NEXUS_RPC: chain.url,
    NEXUS_MANIFEST: 'manifest.json',
    NEXUS_KEY_ENV: 'KEY',
  }
  const passDays = async (days: number) => chain.moveTo(Number((await chain.client.getBlock()).timestamp) + days * DAY)

  async function run(line: string, signer = 0): Promise<string> {
    const words = (line.match(/"[^"]*"|\S+/g) ?? []).map(word => word.replaceAll('"', ''))
    const { status, stdout, stderr } = await nexus(words, { cwd: root, env: { ...env, KEY: keyAt(signer) } })
    expect(status, `${line}: ${stderr}`).to.equal(0)
    return stdout
  }

  /** Passes and executes a decision that apply has written. @returns what `nvm show` says of it */
  async function decide(topic: string, more = ''): Promise<string> {
    const opened = await run(`nvm open --seat 0 --calls decisions/${topic}.json --reason agreed --yes ${more}`, 1)
    const decision = `--decision ${/decision: (\w+)/.exec(opened)?.[1]} ${more}`
    for (const seat of [0, 1, 2, 3, 4])
      await run(`nvm vote ${decision} --seat ${seat} --choice yes --reason agreed --yes`, seat + 1)
    const shown = await run(`nvm show ${decision}`)
    await passDays(8)
    await run(`nvm execute ${decision} --yes`)
    return shown
  }

  function addOracle(symbol = 'nxUSD', port = 7_400): void {
    edit({
      rules: {
        ...read('network.json').rules,
        operatorBond: `10000 ${symbol}`,
        accuserReward: `50 ${symbol}`,
        disputeBond: `500 ${symbol}`,
      },
      operators: [1, 2, 3, 4].map(n => ({ name: `operator-${n}`, url: `https://127.0.0.1:${port + 20 + n}` })),
      funding: { gas: '0.5' },
      port,
    })
  }

  /** Reads every role, class, condition and issuer from the chain, with names in place of addresses. */
  async function readGovernance(): Promise<string[]> {
    const client = createPublicClient({ transport: http(chain.url) })
    const manifest = readManifest(at('manifest.json'))
    const { accessManager, governance, disputeBond, commons } = manifest
    if (!governance || !disputeBond || !commons) throw new Error('the network has no seats or no operators')
    const fromBlock = BigInt(manifest.deployedAtBlock)
    const manager = { address: accessManager, abi: accessManagerAbi, fromBlock }
    const events = [
      ...(await client.getContractEvents({ ...manager, eventName: 'TargetFunctionRoleUpdated' })),
      ...(await client.getContractEvents({ address: governance.actionClasses, abi: actionClassesAbi, fromBlock })),
    ]
    const ofCommons = await client.getContractEvents({ address: commons, abi: commonsFundAbi, fromBlock })
    const facts = [
      ...events.map(({ eventName, args }) => [eventName, args]),
      ...ofCommons.map(({ eventName }) => eventName).filter(name => /Announced/.test(name)),
      ...[...(await holdersOf(client, accessManager, fromBlock))].flatMap(([role, all]) => all.map(one => [role, one])),
      ...(await client.readContract({
        address: governance.constitution,
        abi: constitutionAbi,
        functionName: 'conditions',
      })),
      ...(await listIssuers({ client, manifest })),
      await client.readContract({ address: disputeBond, abi: disputeBondAbi, functionName: 'operatorBonds' }),
    ]
    const known = [...contractsOf(manifest), { name: 'admin', address: `${read('network.json').admin}` }]
    return facts
      .map(fact => JSON.stringify(fact, (_, value) => (typeof value === 'bigint' ? toHex(value, { size: 32 }) : value)))
      .map(text =>
        known.reduce(
          (named, { name, address }) => named.replace(new RegExp(address.slice(2), 'gi'), name.replace(/:.*/, '')),
          text,
        ),
      )
      .sort()
  }

  return {
    env,
    at,
    read,
    write,
    edit,
    run,
    decide,
    passDays,
    addOracle,
    readGovernance,
    plan: () => planNetwork(deps, fileName),
    apply: (signer = 0, say = (_: string) => {}) =>
      applyNetwork(deps, { fileName, account: person(signer), say, confirm: async () => true }),
    remove: () => rmSync(root, { recursive: true, force: true }),
  }
}

/** Safes of version 1.3.0 and 1.4.1. Their code is for tests only: it is installed outside the checkout, and never shipped. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { ensureDeployed, ensureSingletonFactory, mined, type Wiring } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { type Abi, type Address, encodeFunctionData, getAddress, type Hex, keccak256, slice, zeroAddress } from 'viem'
import { alone, cacheFolder, npm } from '../../services/runtime/src/install.mjs'
import { person } from './growing-network.ts'
import type { PlainNode } from './plain-node.ts'

const RELEASES = {
  '1.3.0': { name: '@gnosis.pm/safe-contracts', contract: 'GnosisSafe', asset: 'gnosis_safe' },
  '1.4.1': { name: '@safe-global/safe-contracts', contract: 'Safe', asset: 'safe' },
} as const

export interface OldSafeKind {
  version: keyof typeof RELEASES
  isL2: boolean
}

/** Without their scripts and their peers, the two packages are only files. */
function installPackages(): string {
  const folder = path.join(cacheFolder(), 'old-safes')
  const stamp = path.join(folder, `installed-${Object.keys(RELEASES).join('-')}`)
  if (!existsSync(stamp))
    alone(folder, () => {
      if (existsSync(stamp)) return
      writeFileSync(path.join(folder, 'package.json'), '{ "private": true }\n')
      const pinned = Object.entries(RELEASES).map(([version, { name }]) => `${name}@${version}`)
      const options = ['--no-save', '--ignore-scripts', '--legacy-peer-deps', '--no-audit', '--no-fund']
      npm(folder, ['install', ...options, ...pinned], `installing old Safes for tests into ${folder}`)
      writeFileSync(stamp, '')
    })
  return path.join(folder, 'node_modules')
}

function readArtifact({ version }: OldSafeKind, folder: string, name: string) {
  const file = path.join(installPackages(), RELEASES[version].name, 'build/artifacts/contracts', folder, `${name}.sol`)
  const artifact: { abi: Abi; bytecode: Hex; deployedBytecode: Hex } = JSON.parse(
    readFileSync(path.join(file, `${name}.json`), 'utf8'),
  )
  return artifact
}

/** Where Safe says that a singleton is, by the name of the deployment. */
export function readDeployments({ version, isL2 }: OldSafeKind): Record<string, { address: Address; codeHash: Hex }> {
  const file = `@safe-global/safe-deployments/dist/assets/v${version}/${RELEASES[version].asset}${isL2 ? '_l2' : ''}.json`
  return createRequire(import.meta.url)(file).deployments
}

/** Creates a Safe with that version's own proxy and handler, on the singleton at its public address. Two owners act for it. */
export async function createOldSafe(chain: PlainNode, wiring: Wiring, kind: OldSafeKind, owners: readonly number[]) {
  const { contract } = RELEASES[kind.version]
  const singleton = readArtifact(kind, '', `${contract}${kind.isL2 ? 'L2' : ''}`)
  const { address, codeHash } = readDeployments(kind)['canonical'] ?? expect.fail('no canonical deployment')
  expect(keccak256(singleton.deployedBytecode), 'the code of the public chains').to.equal(codeHash)
  await chain.request('hardhat_setCode', address, singleton.deployedBytecode)
  await ensureSingletonFactory(wiring)
  const handler = await ensureDeployed(wiring, 'handler', readArtifact(kind, 'handler', 'CompatibilityFallbackHandler'))
  const factory = readArtifact(kind, 'proxies', `${contract}ProxyFactory`)
  const args = [owners.map(n => person(n).address), 2n, zeroAddress, '0x', handler, zeroAddress, 0n, zeroAddress]
  const setup = encodeFunctionData({ abi: singleton.abi, functionName: 'setup', args })
  const creation = {
    to: await ensureDeployed(wiring, 'factory', factory),
    data: encodeFunctionData({ abi: factory.abi, functionName: 'createProxyWithNonce', args: [address, setup, 1n] }),
  }
  const { data = '0x' } = await wiring.client.call(creation)
  await mined(wiring, 'create an old Safe', creation)
  return getAddress(slice(data, 12))
}

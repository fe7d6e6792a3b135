import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { type Role, roleId, roles } from '@nexus/governance/powers/roles'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { type Abi, type Address, getAddress, type Hex, toFunctionSelector } from 'viem'

export const firstArtifactNames = [
  'CoverPools',
  'CoverProducts',
  'PoolCompensation',
  'EvidenceBonds',
  'DisputeBond',
  'Distribution',
  'DistributionFactory',
  'RespondentBonds',
  'FiatOrders',
] as const

type Name = (typeof firstArtifactNames)[number]

let artifacts: Record<Name, { abi: Abi; bytecode: Hex }> | undefined

/** A contract as release 9cab0683 has it, the last one with pools of the first version. */
export function firstArtifact(name: Name): { abi: Abi; bytecode: Hex } {
  const read = () => brotliDecompressSync(readFileSync(new URL('./first-pools.json.br', import.meta.url))).toString()
  const all: NonNullable<typeof artifacts> = artifacts ?? JSON.parse(read())
  artifacts = all
  return all[name]
}

/** The time of a dispute with its extension, which is a part of the bonds' liability. */
const DISPUTE_SECONDS = 28 * 86_400

/**
 * Puts the products, pools, compensation and bonds of 9cab0683 in the place of today's, with the same settings. Call it before the first
 * committee is announced, and before the powers are handed over.
 * @returns the manifest with them
 */
export async function withFirstPools(rpc: LocalRpc, manifest: Manifest): Promise<Manifest> {
  const { client } = rpc
  const { deployer } = accounts
  const { accessManager, registry, termsStore, commons, compensation, operatorBonds } = manifest
  if (!operatorBonds) throw new Error('the manifest has no bonds of operators')
  const deploy = async (name: Name, args: readonly unknown[]): Promise<Address> => {
    const hash = await rpc.walletOf(deployer).deployContract({ ...firstArtifact(name), args })
    const { contractAddress } = await client.waitForTransactionReceipt({ hash })
    if (!contractAddress) throw new Error(`${name} was not deployed`)
    return getAddress(contractAddress)
  }
  const todays = { address: operatorBonds, abi: evidenceBondsAbi } as const
  const [asset, bondAssets, rewardAssets, liabilitySeconds, challengeSeconds] = await Promise.all([
    client.readContract({ ...todays, functionName: 'asset' }),
    client.readContract({ ...todays, functionName: 'bondAssets' }),
    client.readContract({ ...todays, functionName: 'rewardAssets' }),
    client.readContract({ ...todays, functionName: 'liabilitySeconds' }),
    client.readContract({ address: registry, abi: evidenceRegistryAbi, functionName: 'challengeSeconds' }),
  ])
  const accuseSeconds = liabilitySeconds - challengeSeconds - DISPUTE_SECONDS
  const settings = { asset, bondAssets, rewardAssets, accuseSeconds }

  const CoverProducts = await deploy('CoverProducts', [registry, termsStore])
  const CoverPools = await deploy('CoverPools', [CoverProducts])
  const PoolCompensation = await deploy('PoolCompensation', [accessManager, CoverPools])
  const books = compensation ? [compensation, PoolCompensation] : [PoolCompensation]
  const bonds = await deploy('EvidenceBonds', [accessManager, registry, settings, commons, books])

  const manage = (functionName: string, ...args: unknown[]) =>
    rpc.send(deployer, { address: accessManager, abi: accessManagerAbi, functionName, args })
  for (const { id, functions } of roles as readonly Role[])
    for (const [target, signatures] of [
      [bonds, functions.OperatorBonds],
      [PoolCompensation, functions.PoolCompensation],
    ] as const) {
      const selectors = signatures?.map(signature => toFunctionSelector(`function ${signature}`))
      if (selectors) await manage('setTargetFunctionRole', target, selectors, id)
    }
  await manage('grantRole', roleId('COMMITTEE'), bonds, 0)
  await manage('revokeRole', roleId('COMMITTEE'), operatorBonds)
  const contracts = { ...manifest.contracts, CoverProducts, CoverPools, PoolCompensation }
  return { ...manifest, operatorBonds: bonds, contracts }
}

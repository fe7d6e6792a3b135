import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { coverLossesAbi } from '@nexus/chain/abi/CoverLosses'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import type { Manifest } from '@nexus/chain/manifest'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { accounts } from '@nexus/practice/local/accounts'
import type { LocalRpc } from '@nexus/practice/local/rpc'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { type Abi, type Hex, toFunctionSelector } from 'viem'

/** Puts the first contract for operators' bonds, which older chains have, in the place of today's. @returns the manifest with it */
export async function withFirstBonds(rpc: LocalRpc, manifest: Manifest): Promise<Manifest> {
  const { deployer } = accounts
  const { accessManager, registry, commons, policyBook, covers, assets } = manifest
  const deploy = async (name: string, abi: Abi, args: readonly unknown[]): Promise<Hex> => {
    const hash = await rpc.walletOf(deployer).deployContract({ abi, bytecode: ownArtifact(name).bytecode as Hex, args })
    return (await rpc.client.waitForTransactionReceipt({ hash })).contractAddress as Hex
  }
  const losses = await deploy('CoverLosses', coverLossesAbi, [policyBook, covers?.book])
  const settings = {
    asset: Object.values(assets)[0],
    bondAssets: 10n ** 10n,
    rewardAssets: 20_000_000n,
    accuseSeconds: 30 * 86_400,
  }
  const bonds = await deploy('OperatorBonds', operatorBondsAbi, [accessManager, registry, settings, commons, losses])
  const access = { address: accessManager, abi: accessManagerAbi }
  for (const { id, name, functions } of roles as readonly Role[]) {
    const selectors = (functions.OperatorBonds ?? []).map(signature => toFunctionSelector(`function ${signature}`))
    if (selectors.length > 0)
      await rpc.send(deployer, { ...access, functionName: 'setTargetFunctionRole', args: [bonds, selectors, id] })
    if (name === 'COMMITTEE') await rpc.send(deployer, { ...access, functionName: 'grantRole', args: [id, bonds, 0] })
  }
  const { compensation: _, ...older } = manifest
  const { PoolCompensation: __, ...contracts } = older.contracts ?? {}
  return { ...older, contracts, operatorBonds: bonds }
}

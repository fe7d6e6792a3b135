import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { createBatchReader } from '@nexus/runtime/rpc/batch-reader'
import { erc20Abi, formatUnits } from 'viem'
import type { DisputeContract } from './contracts.ts'

export const NO_CONTRACT = 'the access manager authorises no dispute contract'
export const NO_CONTRACT_REMEDY =
  'Whoever deployed the network runs `nexus deploy hand-over`. The relayer then finds the contract by itself.'

export interface Funds {
  /** How many bonds the balance pays. */
  bonds: number
  allowance: bigint
  /** The bond and the balance, in words. */
  summary: string
  remedy: string
}

/** What an operator has for the bonds of disputes. */
export async function readFunds(chain: Chain, head: Head, contract: DisputeContract, operator: Hex): Promise<Funds> {
  const { address, asset, bondAssets } = contract
  const reader = createBatchReader(chain, head)
  const token = { address: asset, abi: erc20Abi }
  const [balance, allowance, decimals] = await Promise.all([
    reader.read<bigint>({ ...token, functionName: 'balanceOf', args: [operator] }),
    reader.read<bigint>({ ...token, functionName: 'allowance', args: [operator, address] }),
    reader.ask<number>({ ...token, functionName: 'decimals' }),
  ])
  const format = (assets: bigint) => (decimals.ok ? formatUnits(assets, decimals.result) : `${assets} base units`)
  return {
    bonds: Number(balance / bondAssets),
    allowance,
    summary: `a dispute takes a bond of ${format(bondAssets)} of token ${asset}, and this operator has ${format(balance)}`,
    remedy: `Send tokens for a few bonds to ${operator}.`,
  }
}

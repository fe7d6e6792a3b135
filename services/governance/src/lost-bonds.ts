/** Who lost a bond, or a part of one, from the events of all contracts that hold bonds. */

import { withChainErrors } from '@nexus/actions/reading'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { operatorBondsAbi } from '@nexus/chain/abi/OperatorBonds'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { grievanceAssets } from './grievance/accounts.ts'
import { grievanceContracts } from './grievance/contracts.ts'

export interface LostBond {
  role: 'operator' | 'disputer' | 'respondent' | 'arbiter' | 'payment provider'
  account: Address
  asset: Address
  assets: bigint
  /** The evidence pack, the operator's offence, the payment order or the run; null for a complaint. */
  about: Hex | null
  blockNumber: bigint
  tx: Hex
}

/** Oldest first. It leaves out the deposits of complainants and appellants. */
export async function listLostBonds(network: ChainReader): Promise<LostBond[]> {
  const readers = [ofOperators, ofDisputers, ofComplaints, ofProviders, ofRuns]
  const lost = await withChainErrors(() => Promise.all(readers.map(read => read(network))))
  return lost.flat().sort((a, b) => Number(a.blockNumber - b.blockNumber))
}

const ever = ({ manifest }: ChainReader) => ({ fromBlock: BigInt(manifest.deployedAtBlock), strict: true }) as const
const placeOf = (log: { blockNumber: bigint; transactionHash: Hex }) => ({
  blockNumber: log.blockNumber,
  tx: log.transactionHash,
})

/** EvidenceBonds has the same event and functions. */
async function ofOperators(network: ChainReader): Promise<LostBond[]> {
  const { client, manifest } = network
  if (!manifest.operatorBonds) return []
  const bonds = { address: manifest.operatorBonds, abi: operatorBondsAbi } as const
  const [slashed, asset, assets] = await Promise.all([
    readEvents(client, { ...bonds, ...ever(network), eventName: 'BondSlashed' }),
    client.readContract({ ...bonds, functionName: 'asset' }),
    client.readContract({ ...bonds, functionName: 'bondAssets' }),
  ])
  return slashed.map(log => {
    const { operator, offence } = log.args
    return { role: 'operator', account: operator, asset, assets, about: offence, ...placeOf(log) }
  })
}

async function ofDisputers(network: ChainReader): Promise<LostBond[]> {
  const { client, manifest } = network
  if (!manifest.disputeBond) return []
  const bond = { address: manifest.disputeBond, abi: disputeBondAbi } as const
  const [forfeited, asset] = await Promise.all([
    readEvents(client, { ...bond, ...ever(network), eventName: 'BondForfeited' }),
    client.readContract({ ...bond, functionName: 'asset' }),
  ])
  return forfeited.map(log => {
    const { disputer, bondAssets, aepId } = log.args
    return { role: 'disputer', account: disputer, asset, assets: bondAssets, about: aepId, ...placeOf(log) }
  })
}

async function ofComplaints(network: ChainReader): Promise<LostBond[]> {
  const { client, manifest } = network
  if (!manifest.grievance) return []
  const { respondents, register } = grievanceContracts(network)
  const [slashed, penalised, { asset }] = await Promise.all([
    readEvents(client, { ...respondents, ...ever(network), eventName: 'BondSlashed' }),
    readEvents(client, { ...register, ...ever(network), eventName: 'ArbiterPenalised' }),
    grievanceAssets(network),
  ])
  const all = [...slashed, ...penalised].map((log): LostBond => {
    const { args } = log
    const role = 'arbiter' in args ? 'arbiter' : 'respondent'
    const account = 'arbiter' in args ? args.arbiter : args.respondent
    return { role, account, asset, assets: args.assets, about: null, ...placeOf(log) }
  })
  return all.filter(({ assets }) => assets > 0n)
}

async function ofProviders(network: ChainReader): Promise<LostBond[]> {
  const { client, manifest } = network
  if (!manifest.fiatOrders) return []
  const orders = { address: manifest.fiatOrders, abi: fiatOrdersAbi, ...ever(network) } as const
  const lost = await readEvents(client, { ...orders, eventName: 'BondLost' })
  if (lost.length === 0) return []
  const opened = await readEvents(client, { ...orders, eventName: 'OrderOpened' })
  const byId = new Map(opened.map(({ args }) => [args.orderId, args.order]))
  return lost.map(log => {
    const { orderId, assets } = log.args
    const order = byId.get(orderId)
    if (!order) throw new Error(`no OrderOpened event of ${orderId}`)
    const { provider, asset } = order
    return { role: 'payment provider', account: provider, asset, assets, about: orderId, ...placeOf(log) }
  })
}

async function ofRuns(network: ChainReader): Promise<LostBond[]> {
  const { client, manifest } = network
  if (!manifest.payoutRuns) return []
  const runs = { address: manifest.payoutRuns, abi: payoutRunsAbi, ...ever(network) } as const
  const lost = await readEvents(client, { ...runs, eventName: 'RunBondLost' })
  if (lost.length === 0) return []
  const opened = await readEvents(client, { ...runs, eventName: 'RunOpened' })
  const byId = new Map(opened.map(({ args }) => [args.runId, args.run]))
  return lost.map(log => {
    const { runId, assets } = log.args
    const run = byId.get(runId)
    if (!run) throw new Error(`no RunOpened event of ${runId}`)
    return { role: 'payment provider', account: run.provider, asset: run.asset, assets, about: runId, ...placeOf(log) }
  })
}

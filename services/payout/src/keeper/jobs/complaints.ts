import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { grievanceLedgerAbi } from '@nexus/chain/abi/GrievanceLedger'
import { grievanceOrdersAbi } from '@nexus/chain/abi/GrievanceOrders'
import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { type ContractFunctionReturnType, toHex } from 'viem'
import {
  type ContractCall,
  eventsOf,
  type Job,
  type KeeperCall,
  type Plan,
  sourceOf,
  startedBy,
  type View,
} from '../tasks/job.ts'
import type { Tasks } from '../tasks/tables.ts'
import type { AwaitDraw } from './draws.ts'
import { possible } from './possible.ts'

export interface GrievanceContracts {
  rail: Hex
  panels: Hex
  ledger: Hex
  orders: Hex
  register: Hex
}

type Grievance = ContractFunctionReturnType<typeof grievanceRailAbi, 'view', 'grievanceOf'>
type Orders = ContractFunctionReturnType<typeof grievanceOrdersAbi, 'view', 'ordersOf'>

const KIND = 'complaint'
export const COMPLAINTS_BUDGET = 'complaints'
const [DRAWING, CLOSED] = [3, 6]
/** As OrderKind, by the names of `nexus complaint miss`. */
const ORDER_KINDS = ['compensation', 'component', 'correction', 'apology'] as const
const ORDER_OPEN = 1
/** Anyone can file a case, so those that a panel has heard go first. */
const [FILED_WEIGHT, RULING_WEIGHT] = [100, 1_000]

/** Moves complaints on until they are closed, and carries out what their rulings order. */
export function createComplaintsJob(at: GrievanceContracts, awaitDraw: AwaitDraw, tasks: Pick<Tasks, 'ids'>): Job {
  const rail = { address: at.rail, abi: grievanceRailAbi } as const
  const orders = { address: at.orders, abi: grievanceOrdersAbi } as const
  const ledger = { address: at.ledger, abi: grievanceLedgerAbi } as const

  async function planOpen(id: string, view: View, grievance: Grievance): Promise<Plan> {
    const { state, instance, deadline, drawBlock } = grievance
    const command = `nexus complaint advance ${id}`
    if (state === DRAWING && view.head.timestamp < deadline) {
      const waiting = await awaitDraw(view, { drawBlock, name: `complaint ${id}`, command, budget: COMPLAINTS_BUDGET })
      if (waiting) return { ...waiting, lookAt: Math.min(waiting.lookAt ?? deadline, deadline) }
    }
    const steps = await possible(view, [
      {
        key: `advance-complaint:${id}:${instance}:${state}`,
        call: { ...rail, functionName: 'advance', args: [BigInt(id)] },
        what: `advance complaint ${id}`,
        command,
        budget: COMPLAINTS_BUDGET,
        weight: state > DRAWING ? RULING_WEIGHT : FILED_WEIGHT,
      },
    ])
    const isDue = steps.length > 0 || view.head.timestamp >= deadline
    if (!isDue) return { lookAt: deadline }
    const message = `complaint ${id} waits to be moved on. Anyone can do it: ${command}`
    return {
      steps,
      overdue: [{ code: 'complaint-late', message, afterSeconds: HOUR }],
      lookAt: view.head.timestamp + HOUR,
    }
  }

  /** The call that pays what the commons have awarded, if something is left to collect. */
  async function collectionOf(id: string, view: View, { complainant, awardedAssets }: Orders) {
    if (awardedAssets === 0n) return undefined
    const [address, asset] = await Promise.all([
      view.read<Hex>({ ...orders, functionName: 'commons' }),
      view.read<Hex>({ ...orders, functionName: 'asset' }),
    ])
    const commons = { address, abi: commonsFundAbi } as const
    const args = [at.orders, toHex(BigInt(id), { size: 32 }), asset, complainant]
    const awardId = await view.read<Hex>({ ...commons, functionName: 'compensationIdOf', args })
    const assets = await view.read<bigint>({ ...commons, functionName: 'collectableAssets', args: [awardId] })
    const call = { ...commons, functionName: 'collect', args: [awardId] }
    return assets > 0n ? { call, command: `nexus commons collect ${awardId}` } : undefined
  }

  async function planClosed(id: string, view: View): Promise<Plan> {
    const caseId = BigInt(id)
    const ordered = await view.read<Orders>({ ...orders, functionName: 'ordersOf', args: [caseId] })
    const stepOf = (call: ContractCall, command: string): KeeperCall => ({
      key: `${call.functionName}-complaint:${id}:${call.args?.[1] ?? ''}:${ordered.awardedAssets}`,
      call,
      what: `carry out the ruling of complaint ${id}`,
      command,
      budget: COMPLAINTS_BUDGET,
      weight: RULING_WEIGHT,
    })
    const onCase = (contract: typeof orders | typeof ledger, functionName: string) =>
      stepOf({ ...contract, functionName, args: [caseId] }, `nexus complaint ${functionName} ${id}`)
    const open = ORDER_KINDS.filter((_, kind) => ordered.states[kind] === ORDER_OPEN)
    const collection = await collectionOf(id, view, ordered)
    const steps = await possible(view, [
      ...(collection ? [stepOf(collection.call, collection.command)] : []),
      ...(open.includes('compensation') ? [onCase(orders, 'award')] : []),
      ...(open.includes('component') ? [onCase(orders, 'proceed')] : []),
      ...open.map(name => {
        const call = { ...orders, functionName: 'miss', args: [caseId, ORDER_KINDS.indexOf(name)] }
        return stepOf(call, `nexus complaint miss ${id} ${name}`)
      }),
      onCase(ledger, 'forward'),
    ])
    const remedy = collection
      ? `Anyone can pay it: ${collection.command}`
      : `The commons lack the money, or their limit for compensation is used up. The keeper retries each day; so does: nexus complaint award ${id}`
    const message = `the compensation of complaint ${id} has not been paid. ${remedy}`
    const isOwed = collection !== undefined || open.includes('compensation')
    return {
      steps,
      overdue: isOwed ? [{ code: 'payout-late', message, afterSeconds: HOUR }] : [],
      lookAt: isOwed || open.length > 0 ? view.head.timestamp + DAY : undefined,
    }
  }

  const ofCase = ({ args }: { args: { caseId: bigint } }) => [{ kind: KIND, id: `${args.caseId}` }]
  return {
    kind: KIND,
    sources: startedBy(
      sourceOf('complaints', at.rail, eventsOf(grievanceRailAbi, 'CaseOpened', 'CaseAdvanced', 'CaseClosed'), ofCase),
      () => tasks.ids(KIND).length > 0,
      [
        sourceOf('panels', at.panels, eventsOf(grievancePanelsAbi, 'RulingRevealed', 'Recused'), ofCase),
        sourceOf('rulings', at.orders, eventsOf(grievanceOrdersAbi, 'CompensationAwarded'), ofCase),
      ],
    ),
    async plan(id, view) {
      const grievance = await view.read<Grievance>({ ...rail, functionName: 'grievanceOf', args: [BigInt(id)] })
      // The panels also serve hearings, whose numbers are no complaints.
      if (grievance.state === 0) return {}
      return grievance.state === CLOSED ? planClosed(id, view) : planOpen(id, view, grievance)
    },
  }
}

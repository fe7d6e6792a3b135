import { checkCertifiable } from '@nexus/governance/registry/certifier'
import { findComponent, recallEffects, viewComponent } from '@nexus/governance/registry/component'
import { readExposure } from '@nexus/governance/registry/exposure'
import { required } from '../shared/fields.ts'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'
import { refundRows, totalRows } from './exposure.ts'

export const component = required(
  'component',
  'ID of the component, or NAME or NAME@VERSION if only one component has it',
)

export const registryCall = (name: string, ...args: unknown[]): NamedCall => ({
  contract: 'ComponentRegistry',
  function: name,
  args,
})

interface ComponentCall {
  title: string
  function: string
  /** The arguments after the component's ID. */
  args?: readonly unknown[]
  effects?: Record<string, unknown>
  rows?: readonly Row[]
  /** Calls that follow it. */
  also?: readonly NamedCall[]
}

/** A stranger's proposal of the same name and version must not hold these up. */
const TAKEDOWN = ['suspendUrgently', 'openCase', 'suspend', 'confirm', 'dismiss', 'delist']

const RECALL = ['suspendUrgently', 'suspend', 'confirm', 'delist']

async function describeRecall(
  network: CommandNetwork,
  found: Awaited<ReturnType<typeof findComponent>>,
): Promise<Row[]> {
  const exposure = await withChainErrors(() => readExposure(network, found))
  const refunds = refundRows(exposure)
  const kept = refunds.length === 0 && exposure.covers.length > 0
  return [
    ['effect', recallEffects[found.kind]],
    ...totalRows(exposure),
    ...refunds,
    ...(kept
      ? [['sold covers', 'still get evidence, and pay. To refund them instead: nexus registry stop-feeds'] as const]
      : []),
  ]
}

/** Shows a component's name and its present status. */
export async function showComponent(network: CommandNetwork, found: Awaited<ReturnType<typeof findComponent>>) {
  const { status, mostEql, feeds } = await withChainErrors(() => viewComponent(network, found))
  const { componentId, kind, name, version } = found
  const rows: Row[] = [
    ['component', `${kind} ${name}@${version}`],
    ['id', componentId],
    ['publisher', found.publisher],
    ['status now', `${status}${feeds.length ? `, linked feeds: ${feeds.length}` : ''}`],
  ]
  return { effects: { componentId, kind, name, version, status, mostEql, linkedFeeds: feeds.length }, rows }
}

/** Plans a call about one component. */
export async function planOnComponent(network: CommandNetwork, text: string, call: ComponentCall): Promise<NamedPlan> {
  const { title, args = [], effects = {}, rows = [], also = [] } = call
  const preferCertified = TAKEDOWN.includes(call.function)
  const found = await withChainErrors(() => findComponent(network, text, { preferCertified }))
  if (call.function === 'certify') await checkCertifiable(network, found.componentId)
  const shown = await showComponent(network, found)
  return {
    title,
    calls: [registryCall(call.function, found.componentId, ...args), ...also],
    effects: { ...shown.effects, ...effects },
    rows: [...shown.rows, ...rows, ...(RECALL.includes(call.function) ? await describeRecall(network, found) : [])],
  }
}

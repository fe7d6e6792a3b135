import { findComponent, viewComponent } from '@nexus/governance/registry/component'
import { required } from '../shared/fields.ts'
import type { NamedCall, NamedPlan } from '../shared/named-calls.ts'
import { type CommandNetwork, withChainErrors } from '../shared/network.ts'
import type { Row } from '../shared/output.ts'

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
  const shown = await showComponent(network, found)
  return {
    title,
    calls: [registryCall(call.function, found.componentId, ...args), ...also],
    effects: { ...shown.effects, ...effects },
    rows: [...shown.rows, ...rows],
  }
}

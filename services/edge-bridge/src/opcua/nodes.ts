import { NODE_ID, type OpcuaNode } from './config.ts'
import type { Session } from './session.ts'
import { contradictionIn } from './value.ts'

/** The nodes that must not be read, and why: the server lacks their namespace, or has another unit. */
export async function refusalsOf(session: Session, nodes: readonly OpcuaNode[]): Promise<Map<OpcuaNode, string>> {
  const refused = new Map<OpcuaNode, string>()
  for (const one of nodes) {
    const [, uri = ''] = NODE_ID.exec(one.node) ?? []
    if (session.namespaces.includes(uri)) continue
    refused.set(one, `the server has no namespace ${uri}; it has: ${session.namespaces.join(', ')}`)
  }
  const others = nodes.filter(one => !refused.has(one) && one.metric !== 'running')
  const units = await session.unitsOf(others.map(({ node }) => node))
  others.forEach((one, i) => {
    const unit = units[i]
    const why = typeof unit === 'string' ? `its unit cannot be read (${unit})` : unit && contradictionIn(unit, one)
    if (why) refused.set(one, why)
  })
  return refused
}

/** More, and the server's times would put readings into the wrong interval. */
const MAX_CLOCK_SECONDS = 120

/** Why the server's times cannot date readings; undefined if they can. */
export function clockProblem(serverNow: number | undefined, now: number): string | undefined {
  if (serverNow === undefined) return 'the server does not tell its time'
  const ahead = serverNow - now
  if (Math.abs(ahead) <= MAX_CLOCK_SECONDS) return undefined
  return `the server's clock is ${Math.abs(ahead)} s ${ahead > 0 ? 'ahead of' : 'behind'} the gateway's`
}

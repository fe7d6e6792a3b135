import { inputError } from '@nexus/kit/errors'
import type { Finding } from '@nexus/runtime/doctor/finding'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Acts } from './acts.ts'
import type { OutputState } from './envelope.ts'
import { type Order, parseOrder, parseRelease } from './order.ts'
import type { Output } from './output.ts'

/** An output on site, or a warning: both take orders. */
export type Ordered = Pick<Output, 'take' | 'release'> & {
  /** Of an output. */
  state?(): OutputState
  /** Of a warning: checks, before a drill, whether its sirens would sound in earnest. @throws NexusError as `take` */
  checkDrill?(order: Order): Promise<Finding[]>
}

/** Orders prove by signature who gives them, so anyone may bring them. */
export function addOutputRoutes(
  server: FastifyInstance,
  { acts, outputs, wake }: { acts: Acts; outputs: ReadonlyMap<string, Ordered>; wake: (name: string) => void },
): void {
  const outputOf = (name: string): Ordered => {
    const output = outputs.get(name)
    if (!output) throw inputError('unknown-output', `output "${name}" is not in the configuration`, { name })
    return output
  }
  server.post('/orders', async request => {
    const order = parseOrder(request.body)
    const output = outputOf(order.output)
    const checks = order.reason.kind === 'drill' ? await output.checkDrill?.(order) : undefined
    output.take(order)
    wake(order.output)
    return { accepted: true, checks }
  })
  server.get('/outputs', async () => [...outputs.values()].flatMap(output => output.state?.() ?? []))
  server.post('/releases', async request => {
    const release = parseRelease(request.body)
    outputOf(release.output).release(release)
    return { released: true }
  })
  server.get<{ Querystring: { after?: string } }>('/acts', async request =>
    acts.after(Number(request.query.after ?? 0)),
  )
}

/**
 * A process that kills itself: `node crash-process.ts ROLE KIND FOLDER STEPS`. The bridge pays its orders, and the bank or provider serves over HTTP. At a
 * certain step (a change of a file or of the database) it is gone as by kill -9.
 */
import { existsSync } from 'node:fs'
import { dieAtStep } from '../../../support/die-at-step.ts'
import { connectionFile, isAsked, type Kind, openBridge, serveCounterpart } from './crashes.ts'

const [, , role, kind, folder = '', steps] = process.argv as unknown as [string, string, string, Kind, string, string]
dieAtStep(Number(steps), kind === 'pawapay')

if (role === 'bank') {
  const { url } = await serveCounterpart(folder, kind)
  if (!isAsked(kind)) await fetch(`${url}/days?count=1`, { method: 'POST' })
} else {
  const bridge = openBridge(folder, kind)
  for (;;) {
    if (existsSync(connectionFile(folder))) await bridge.work()
    await new Promise(resolve => setImmediate(resolve))
  }
}

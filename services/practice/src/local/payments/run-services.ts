/** Runs everything that pays people by bank and phone on one machine: `node run-services.ts FILE`, with a `Services` in the file. */
import { readFileSync } from 'node:fs'
import { startBridge } from '@nexus/payments/bridge/bridge'
import { startMember } from '@nexus/payments/bridge/member'
import { readBridgeConfig, readMemberConfig } from '@nexus/payments/formats/config/bridge'
import { isBank, readTemplate } from '@nexus/payments/formats/template'
import { terminationSignal } from '@nexus/runtime/service/lifecycle'
import { bank } from '../../sandbox/bank/answers.ts'
import { provider } from '../../sandbox/bank/provider.ts'
import { serveBank } from '../../sandbox/bank/serve.ts'

export interface Services {
  /** Practice banks, and practice providers of mobile money. */
  banks: { folder: string; port: number; template: string }[]
  /** Configurations of members of the payment committee, and of bridges. */
  members: string[]
  bridges: string[]
}

const { banks, members, bridges } = JSON.parse(readFileSync(process.argv[2] ?? '', 'utf8')) as Services // by `paymentServices`
const stopped = terminationSignal()
const served = await Promise.all(
  banks.map(({ folder, port, template: name }) => {
    const template = readTemplate(name)
    const institution = isBank(template) ? bank : provider(template)
    return serveBank(folder, port, console.error, { institution, lookEveryMs: 100 })
  }),
)
const running = await Promise.all([
  ...members.map(file => startMember(readMemberConfig(file))),
  ...bridges.map(file => startBridge(readBridgeConfig(file))),
])
await stopped
await Promise.all([...running.map(one => one.stop()), ...served.map(one => one.close())])

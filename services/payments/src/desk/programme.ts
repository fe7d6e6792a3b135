/** What the pages of an insurer need beside the book: its bridge and its people. */
import { inputError } from '@nexus/kit/errors'
import { localUrl } from '@nexus/runtime/listen-address'
import { httpTransport } from '@nexus/runtime/transport'
import { type Connection, readConnection } from '../connection.ts'
import { type BridgeConfig, readBridgeConfig } from '../fiat-bridge/config.ts'
import type { OpenVault } from '../fiat-bridge/vault.ts'
import { connectSales, type PolicyClient } from '../premiums/client.ts'
import type { PremiumsConfig } from '../premiums/config.ts'
import { isBank, readTemplate, type TableTemplate } from '../template.ts'
import type { Visit } from './routes.ts'

export interface Programme {
  bridge: BridgeConfig
  premiums: PremiumsConfig
  template: TableTemplate
  connection: Connection
}

type WithSettings = Pick<Visit, 'settings'>

const sellsNothing = () =>
  inputError('no-such-page', 'this desk sells no covers: name a bridge with "premiums" in payouts.bridge')

/** @returns undefined if the bridge sells nothing. The reader takes the file as it is then, so a new offer signs nobody out */
export function createProgrammeReader(bridgeFile: string): (() => Programme) | undefined {
  if (!readBridgeConfig(bridgeFile).premiums) return undefined
  return () => {
    const bridge = readBridgeConfig(bridgeFile)
    const { premiums, payments } = bridge
    const template = readTemplate(payments.template)
    if (!premiums || isBank(template) || payments.connection === undefined) throw sellsNothing()
    const connection = readConnection(payments.connection)
    return { bridge, premiums, template, connection }
  }
}

/** @throws NexusError `no-such-page` */
export function requireProgramme({ settings }: WithSettings): Programme {
  if (!settings.readProgramme) throw sellsNothing()
  return settings.readProgramme()
}

/** @throws NexusError `no-such-page` */
export function openPeople({ settings }: Pick<Visit, 'settings' | 'store'>): OpenVault {
  if (!settings.payouts) throw sellsNothing()
  return settings.payouts.openVault()
}

/** Calls the running bridge. @throws NexusError `bad-config`, and what the bridge refuses */
export async function withSales<T>(visit: WithSettings, use: (client: PolicyClient) => Promise<T>): Promise<T> {
  const { bridge, premiums } = requireProgramme(visit)
  const url = localUrl(bridge)
  if (!url) throw inputError('bad-config', 'the desk cannot find the bridge: give it a fixed port in "listen"')
  const transport = httpTransport(bridge.tls)
  try {
    return await use(connectSales(transport, url, premiums.tokenFile))
  } finally {
    transport.close()
  }
}

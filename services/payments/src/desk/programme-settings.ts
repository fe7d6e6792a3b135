import { inputError } from '@nexus/kit/errors'
import { type BridgeConfig, readBridgeConfig } from '../formats/config/bridge.ts'
import type { PremiumsConfig } from '../formats/config/premiums.ts'
import { isBank, readTemplate, type TableTemplate } from '../formats/template.ts'
import { type Connection, readConnection } from '../transfers/connections/connection.ts'

export interface Programme {
  bridge: BridgeConfig
  premiums: PremiumsConfig
  template: TableTemplate
  connection: Connection
}

export const sellsNothing = () =>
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

/** What the pages of an insurer need beside the book: its bridge and its people. */
import { inputError } from '@nexus/kit/errors'
import { localUrl } from '@nexus/runtime/http/listen-address'
import { httpTransport } from '@nexus/runtime/http/transport'
import type { OpenVault } from '../people/vault/types.ts'
import { connectSales, type PolicyClient } from '../policies/premiums/client.ts'
import { type Programme, sellsNothing } from './programme-settings.ts'
import type { Visit } from './routes.ts'

type WithSettings = Pick<Visit, 'settings'>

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

import type { Duty } from '@nexus/actions/duty'
import type { Readable } from '@nexus/actions/reading'
import { inputError } from '@nexus/kit/errors'
import { smsLanguages } from '@nexus/kit/sms-languages'
import { readGateway } from '@nexus/runtime/notify/sms'
import { listenSchema, parseConfig, resolveFrom, url } from '@nexus/runtime/service/config'
import type { Address } from 'viem'
import { z } from 'zod'
import { readJson, readTemplate, type Template } from '../formats/template.ts'
import { chooseTemplate } from '../transfers/choose-template.ts'
import { type Connection, connectionName, readConnection } from '../transfers/connections/connection.ts'
import { connectionKind, providerKind } from '../transfers/connections/provider-kind.ts'
import type { Wording } from '../transfers/paid-texts.ts'
import { openBridgeProvider } from './bridge-provider.ts'
import { type OpenNetwork, type PayoutSettings, payoutsSchema, readPayoutSettings } from './payout-settings.ts'
import { createProgrammeReader, type Programme } from './programme-settings.ts'

const name = z.string().min(1)
export const deskSchema = z.strictObject({
  listen: listenSchema.optional(),
  url: url.optional(),
  practiceWallet: z
    .string()
    .regex(/^http:\/\/127\.0\.0\.1:\d+\/wallet$/, 'the wallet of a practice world')
    .optional(),
  providers: z
    .record(
      name,
      z.strictObject({
        template: name,
        country: name.exactOptional(),
        currency: name.exactOptional(),
        providerCountry: name.exactOptional(),
        connection: name.optional(),
      }),
    )
    .refine(all => Object.keys(all).length > 0, 'at least one provider')
    .optional(),
  payouts: payoutsSchema.optional(),
  automatic: z
    .union([z.boolean(), z.strictObject({ payer: name, ask: name, language: z.enum(smsLanguages).optional() })])
    .default(false),
  screening: name.optional(),
  sms: name.optional(),
  syncSeconds: z.int().min(1).max(86_400).default(60),
})

export interface Provider {
  name: string
  template: Template
  /** Without one, officers download the provider's file and upload its replies. */
  connection: Connection | undefined
  /** The desk has it from its bridge, and uses it only for the lists that officers upload for it. */
  isOfBridge?: true
}

/** What only the person who starts the server can set: where money and personal data may go. */
export interface Settings {
  listen?: { host: string; port: number } | undefined
  /** As people reach the desk. */
  url?: string | undefined
  /** Where browsers have messages signed in the practice world, in place of their own wallets. */
  practiceWallet?: string | undefined
  providers: Provider[]
  sms: { gateway: ReturnType<typeof readGateway>; env: NodeJS.ProcessEnv } | undefined
  syncSeconds: number
  payouts?: PayoutSettings | undefined
  /** Lists the pending recoveries of an officer's Safe. The command supplies it, because governance owns them. */
  listRecoveries?: ((network: Readable, safe: Address) => Promise<Duty[]>) | undefined
  /** Only an insurer's desk has it: one whose own bridge sells covers. */
  readProgramme?: (() => Programme) | undefined
  /** Whether an approval also sends the import, and in which words people are then texted. */
  automatic?: boolean | Wording
}

export const defaultSettings = (): Settings => ({
  providers: ['mobile-money', 'bank'].map(name => ({ name, template: readTemplate(name), connection: undefined })),
  sms: undefined,
  syncSeconds: 60,
})

/** A provider that the settings name takes the place of the bridge's, if it has its name or its account. */
function withBridgeProvider(named: Provider[], readProgramme: () => Programme, screening?: string): Provider[] {
  const own = openBridgeProvider(readProgramme)
  if (screening !== undefined) own.template = { screening, ...own.template }
  const account = connectionName(readProgramme().connection)
  const isNamed = named.some(
    ({ name, connection }) =>
      name.toLowerCase() === own.name.toLowerCase() || (connection && connectionName(connection) === account),
  )
  return isNamed ? named : [...named, own]
}

/** Reads all files that it names, so that a mistake shows at the start. @throws NexusError `bad-config` */
export function readSettings(file: string, env: NodeJS.ProcessEnv, openNetwork?: OpenNetwork): Settings {
  const {
    providers = {},
    payouts,
    automatic,
    screening,
    sms,
    syncSeconds,
    ...addresses
  } = parseConfig(readJson(file), deskSchema, file)
  const at = resolveFrom(file)
  if (screening !== undefined) readConnection(at(screening))
  if (!payouts && Object.keys(providers).length === 0)
    throw inputError('bad-config', `${file}: add "providers", "payouts" or both`, { file })
  if (typeof automatic === 'object' && sms === undefined)
    throw inputError('bad-config', `${file}: the texts of "automatic" need a gateway in "sms"`, { file })
  const settings: Settings = {
    ...addresses,
    automatic,
    providers: Object.entries(providers).map(([name, { template, connection, ...changes }]) => {
      const read = chooseTemplate(/\.json$/i.test(template) ? at(template) : template, changes)
      const reached = connection === undefined ? undefined : readConnection(at(connection))
      if (reached && connectionKind(reached) !== providerKind(read))
        throw inputError(
          'bad-config',
          `${file}: the connection of "${name}" is for another kind of provider than its template`,
          { file },
        )
      return {
        name,
        template: screening === undefined ? read : { screening: at(screening), ...read },
        connection: reached,
      }
    }),
    sms: sms === undefined ? undefined : { gateway: readGateway(at(sms)), env },
    syncSeconds,
  }
  if (!payouts) return settings
  if (!openNetwork)
    throw inputError(
      'bad-config',
      `${file}: "payouts" needs a connection to the chain: start it with \`nexus pay serve\``,
      { file },
    )
  const readProgramme = payouts.bridge === undefined ? undefined : createProgrammeReader(at(payouts.bridge))
  return {
    ...settings,
    providers: readProgramme
      ? withBridgeProvider(settings.providers, readProgramme, screening && at(screening))
      : settings.providers,
    payouts: readPayoutSettings(payouts, { file, providers: settings.providers, openNetwork }),
    readProgramme,
  }
}

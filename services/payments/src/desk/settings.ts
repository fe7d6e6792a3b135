import { inputError } from '@nexus/kit/errors'
import { parseConfig, resolveFrom } from '@nexus/runtime/config'
import { readGateway } from '@nexus/runtime/notify/sms'
import { z } from 'zod'
import { type Connection, readConnection } from '../connection.ts'
import { chooseTemplate } from '../lists/choose-template.ts'
import { connectionKind, providerKind } from '../provider-kind.ts'
import { readJson, readTemplate, type Template } from '../template.ts'

const name = z.string().min(1)
const schema = z.strictObject({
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
    .refine(all => Object.keys(all).length > 0, 'at least one provider'),
  screening: name.optional(),
  sms: name.optional(),
  syncSeconds: z.int().min(1).max(86_400).default(60),
})

export interface Provider {
  name: string
  template: Template
  /** Without one, officers download the provider's file and upload its replies. */
  connection: Connection | undefined
}

/** What only the person who starts the server can set: where money and personal data may go. */
export interface Settings {
  providers: Provider[]
  sms: { gateway: ReturnType<typeof readGateway>; env: NodeJS.ProcessEnv } | undefined
  syncSeconds: number
}

export const defaultSettings = (): Settings => ({
  providers: ['mobile-money', 'bank'].map(name => ({ name, template: readTemplate(name), connection: undefined })),
  sms: undefined,
  syncSeconds: 60,
})

/** Reads all files that it names, so that a mistake shows at the start. @throws NexusError `bad-config` */
export function readSettings(file: string, env: NodeJS.ProcessEnv): Settings {
  const { providers, screening, sms, syncSeconds } = parseConfig(readJson(file), schema, file)
  const at = resolveFrom(file)
  if (screening !== undefined) readConnection(at(screening))
  return {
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
}

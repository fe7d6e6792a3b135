import path from 'node:path'
import { nexus } from '../support/nexus.ts'
import { alarmsOf } from './surface/alarms.ts'
import { listCommands } from './surface/commands.ts'
import { documentsOf } from './surface/documents.ts'
import { type Listing, listFacts } from './surface/listing.ts'
import { listSdk } from './surface/sdk.ts'
import { metricsOf } from './surface/servers.ts'
import { listTools } from './surface/tools.ts'

const root = path.resolve(import.meta.dirname, '../..')

interface Part {
  title: string
  list: () => Listing | Promise<Listing>
}

/** These are the parts of the record of what programs use today, by the name of their file in `current/`. */
export const parts: Readonly<Record<string, Part>> = {
  commands: { title: 'commands, arguments and options', list: () => listCommands(root) },
  sdk: { title: 'exports of the SDK, and their types (long)', list: () => listSdk(root) },
  json: {
    title: 'fields of JSON documents, exit statuses and codes',
    list: async () => listFacts(await documentsOf((args, cwd) => nexus(args, { cwd }))),
  },
  tools: { title: 'MCP tools, and their arguments', list: async () => listFacts(await listTools(root)) },
  metrics: { title: 'metrics, and their labels', list: () => listFacts(metricsOf(root)) },
  alarms: { title: 'codes of alarms', list: () => listFacts(alarmsOf(root)) },
}

export const recordOf = (part: string): string => path.join(import.meta.dirname, 'current', `${part}.txt`)

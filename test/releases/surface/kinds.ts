import { abisOf } from './abis.ts'
import { alarmsOf } from './alarms.ts'
import { commandsOf } from './commands.ts'
import { databasesOf } from './databases.ts'
import { documentsOf, type Run } from './documents.ts'
import type { Facts } from './fact.ts'
import { graphqlOf } from './graphql.ts'
import { listMessages } from './messages.ts'
import { modulesOf } from './modules.ts'
import { pagesOf } from './pages.ts'
import { reportsOf } from './reports.ts'
import { routesOf } from './routes.ts'
import { schemasOf } from './schemas.ts'
import { metricsOf, serverRoutesOf } from './servers.ts'
import { settingsOf } from './settings.ts'
import { listTools } from './tools.ts'

export interface Checkout {
  root: string
  nexus: Run
  /** The names that were recorded, which is what a comparison looks up. */
  recorded?: readonly string[]
}

interface Kind {
  title: string
  factsOf: (checkout: Checkout) => Facts | Promise<Facts>
  /** How to make a change without breaking callers. */
  advice: string
}

/** Each kind of thing that callers use, by the name of its file in the folder `surface` of a release. */
export const kinds: Readonly<Record<string, Kind>> = {
  modules: {
    title: 'import paths, and their exports',
    factsOf: ({ root, recorded }) =>
      modulesOf(
        root,
        recorded?.filter(name => !name.includes(' ')),
      ),
    advice:
      'When a module moves, its old import path must lead to it: through "exports" in the package.json of the old package, or a file there that exports it again. After a package moved, run `npm ci`.',
  },
  commands: {
    title: 'commands, arguments and options',
    factsOf: ({ root }) => commandsOf(root),
    advice: 'Keep the old name beside the new one, and make new arguments optional.',
  },
  settings: {
    title: 'fields of configurations, parameters of models and options of sources',
    factsOf: ({ root }) => settingsOf(root),
    advice: 'Keep the old name beside the new one, and make new fields optional.',
  },
  schemas: {
    title: 'fields of all other configurations and files',
    factsOf: ({ root, recorded }) => schemasOf(root, recorded),
    advice: 'Keep the old name beside the new one, and make new fields optional.',
  },
  abis: {
    title: 'functions, events and errors of contracts',
    factsOf: ({ root }) => abisOf(root),
    advice: 'Deployed contracts keep their ABI: write a new contract beside the old one.',
  },
  documents: {
    title: 'fields of JSON documents, exit statuses and codes',
    factsOf: ({ nexus }) => documentsOf(nexus),
    advice: 'Keep the old field beside the new one.',
  },
  routes: {
    title: 'HTTP routes of services',
    factsOf: ({ root }) => routesOf(root),
    advice: 'Keep the old route beside the new one.',
  },
  servers: {
    title: 'HTTP routes of the node and of every other server',
    factsOf: ({ root }) => serverRoutesOf(root),
    advice: 'Keep the old route beside the new one.',
  },
  metrics: {
    title: 'metrics, and their labels',
    factsOf: ({ root }) => metricsOf(root),
    advice: 'Dashboards and alert rules use these names: keep the old metric beside the new one.',
  },
  alarms: {
    title: 'codes of alarms',
    factsOf: ({ root }) => alarmsOf(root),
    advice:
      'Alert rules and webhooks match these codes: keep the code. It is found in an object with `code` and `subject`, as a string or a constant of the same module.',
  },
  reports: {
    title: 'titles and units of figures in reports',
    factsOf: ({ root }) => reportsOf(root),
    advice: '`nexus report verify` compares them with stored reports: keep them.',
  },
  databases: {
    title: 'tables and columns of databases',
    factsOf: ({ root }) => databasesOf(root),
    advice: 'Never edit a released migration: add a new one at the end, which adds tables or columns.',
  },
  pages: {
    title: 'addresses of web pages',
    factsOf: ({ root, recorded }) => pagesOf(root, recorded),
    advice: 'People have these addresses in messages and on paper: let the old address open the new page.',
  },
  tools: {
    title: 'MCP tools, and their arguments',
    factsOf: ({ root }) => listTools(root),
    advice: 'Keep the old tool beside the new one, and make new arguments optional.',
  },
  messages: {
    title: "keys of the web app's texts",
    factsOf: ({ root }) => listMessages(root),
    advice: 'Move the texts to services/compat/adapters/dapp/words/retired.json.',
  },
  graphql: {
    title: 'the GraphQL schema of the subgraph',
    factsOf: ({ root }) => graphqlOf(root),
    advice: 'Keep the old field beside the new one.',
  },
}

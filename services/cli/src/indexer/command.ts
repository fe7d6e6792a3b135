import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { createIndexer, readIndexerConfig } from '@nexus/practice/indexer/config'
import { indexer as role } from '@nexus/practice/indexer/role'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { manifestOf, type NetworkOptions, requireRpc, withNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'

interface InitOptions extends NetworkOptions {
  dir: string
  port: string
  json?: true
}

async function init(options: InitOptions): Promise<void> {
  const { dir, port } = options
  const rpcUrls = [requireRpc(options)]
  if (!/^[1-9]\d{0,4}$/.test(port) || Number(port) > 65_530)
    throw inputError('bad-port', `invalid --port "${port}": expected a number from 1 to 65530`)
  const manifest = manifestOf(options)
  const config = await createIndexer({ folder: path.resolve(dir), rpcUrls, manifest, port: Number(port) })
  const { ports } = readIndexerConfig(config)
  emit(options.json === true, { config, ports }, () =>
    [
      `New indexer. It will answer at http://127.0.0.1:${ports.graphql}/subgraphs/name/nexus.`,
      '',
      'Next:',
      `  1. Close the ports ${ports.index} to ${ports.metrics} with a firewall. graph-node opens them on every network interface,`,
      `     and anyone who reaches ${ports.admin} can replace the subgraph.`,
      `  2. Start the indexer: nexus indexer --config ${config}`,
    ].join('\n'),
  )
}

export function command(): Command {
  const create = withNetwork(new Command('init'))
    .description('Make the configuration of an indexer for everything in a manifest, in a new folder.')
    .option('--dir <folder>', 'New folder for the configuration and the data', 'indexer')
    .option(
      '--port <number>',
      'Where the indexer answers /ready and /metrics. It takes the next five ports too',
      '7450',
    )
    .option('--json', 'Print the result as one JSON document')
    // `nexus indexer` has some of the same options
    .action((_: object, own: Command) => init(own.optsWithGlobals<InitOptions>()))
  const indexer = new Command('indexer')
    .description(
      'Run an indexer until it is stopped: graph-node with the subgraph of Nexus and its own database. It needs Linux with an x64 processor.',
    )
    .option('--config <file>', 'Configuration (JSON), described in services/practice/src/indexer/README.md')
    .option('--json', 'Once it runs, print its URLs as one JSON document')
    .addCommand(withExample(create, 'indexer init --rpc $RPC_URL --manifest manifest.json'))
    .action(async ({ config, json }: { config?: string; json?: true }) => {
      // its subcommand does without, so the parser cannot ask for it
      if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
      await role.run(config, started =>
        emit(json === true, started, () => `the indexer answers at ${started.graphqlUrl}`),
      )
    })
  return withExample(indexer, 'indexer --config indexer.json')
}

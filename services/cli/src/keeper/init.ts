import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { createKeeper } from '@nexus/payout/keeper/create'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { manifestOf, type NetworkOptions, requireRpc, withNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'

interface Options extends NetworkOptions {
  dir: string
  port: string
  relayers?: string[]
  json?: true
}

export const init = (): Command =>
  withExample(
    withNetwork(new Command('init'))
      .description('Make an account and the configuration of a keeper for everything in a manifest, in a new folder.')
      .option('--dir <folder>', 'New folder for the key, the configuration and the data', 'keeper')
      .option('--port <number>', 'Where the keeper answers /ready and /metrics on this machine', '7440')
      .option(
        '--relayers <url...>',
        'Relayers that give evidence packs. With them, the keeper accuses false reports too',
      )
      .option('--json', 'Print the result as one JSON document')
      .action(async (_: object, command: Command) => {
        const options = command.optsWithGlobals<Options>() // `nexus keeper` has some of the same options
        const { dir, port, relayers = [] } = options
        const rpc = requireRpc(options)
        if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535)
          throw inputError('bad-port', `invalid --port "${port}": expected a number up to 65535`)
        const made = await createKeeper({
          ...{ folder: path.resolve(dir), rpcUrls: [rpc], port: Number(port), relayers },
          manifest: manifestOf(options),
        })
        emit(options.json === true, made, () =>
          [
            `New keeper with the account ${made.address}.`,
            '',
            'Next:',
            `  1. Send some ether to ${made.address}, which pays for transactions.`,
            `  2. Check everything: nexus keeper doctor --config ${made.config}`,
            `  3. Start the keeper: nexus keeper --config ${made.config}`,
            `  4. Copy each list of households to ${path.join(made.folder, 'lists')}, at any time.`,
          ].join('\n'),
        )
      }),
    'keeper init --rpc $RPC_URL --manifest manifest.json',
  )

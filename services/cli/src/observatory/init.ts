import path from 'node:path'
import { createObservatory } from '@nexus/evidence/observatory/create'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { manifestOf, type NetworkOptions, requireRpc, withNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { readSources, type SourceOptions, withSources } from '../shared/source.ts'

interface Options extends NetworkOptions, SourceOptions {
  dir: string
  operator?: string
  port: string
  json?: true
}

export const init = (): Command =>
  withExample(
    withSources(withNetwork(new Command('init')))
      .description('Write the configuration of an observatory that measures every sold cover, in a new folder.')
      .argument('[file...]', 'operator.json of each operator, if you are none yourself and they use plain HTTP')
      .option('--operator <folder>', 'Folder of your operator. The observatory uses its sources, peers and certificate')
      .option('--dir <folder>', 'New folder for the configuration and the data', 'observatory')
      .option('--port <number>', 'Where the observatory shows its jobs, /ready and /metrics on this machine', '7430')
      .option('--json', 'Print the result as one JSON document')
      .action(run),
    'observatory init --operator operator --rpc $RPC_URL --manifest manifest.json',
  )

async function run(files: string[], _: object, command: Command): Promise<void> {
  const options = command.optsWithGlobals<Options>() // `nexus observatory` has --json too
  const { dir, operator, port, json } = options
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535)
    throw inputError('bad-port', `invalid --port "${port}": expected a number up to 65535`)
  const made = await createObservatory({
    folder: dir,
    rpcUrls: [requireRpc(options)],
    manifest: manifestOf(options),
    port: Number(port),
    relayerConfig: operator && path.resolve(operator, operatorFiles.config),
    operators: readRegistrations(files),
    sources: await readSources(options),
  })
  emit(json === true, made, () =>
    [
      `New observatory in ${made.folder}. It has no key and pays nothing.`,
      '',
      'Next:',
      `  1. Check everything: nexus observatory doctor --config ${made.config}`,
      `  2. Start it: nexus observatory --config ${made.config}`,
    ].join('\n'),
  )
}

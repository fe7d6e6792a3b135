import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runUntilStopped } from '@nexus/runtime/lifecycle'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emit } from '../shared/output.ts'
import { add } from './add.ts'
import { backUpNode, restoreNode } from './backup.ts'
import { examineNode } from './doctor.ts'
import { prepare } from './prepare.ts'
import { roles, servicesOf } from './roles.ts'

interface Options {
  dir: string
  json?: true
}

const withDir = (command: Command): Command => command.option('--dir <folder>', 'Folder of the node', 'node')
const withJson = (command: Command): Command => command.option('--json', 'Print the result as one JSON document')

/** Each service is a command of this program, run from the node's folder. */
async function run({ dir, json }: Options): Promise<void> {
  const { startNode } = await import('@nexus/runtime/node/run')
  const config = readNodeConfig(dir)
  const [main, cwd] = [fileURLToPath(import.meta.resolve('../main.ts')), path.resolve(dir)]
  const specs = servicesOf(dir, config).map(service => ({ ...service, cwd, args: [main, ...service.words] }))
  await runUntilStopped(
    () => startNode(dir, config, specs),
    serving => emit(json === true, serving, () => `the node is listening at ${serving.url}`),
  )
}

export function command(): Command {
  const node = new Command('node').description(
    'Run any services of Nexus as one program, with one configuration, one page and one backup',
  )
  withExample(
    withDir(node.command('add'))
      .description(
        'Add a service to a node. It is set up with the options of its own command, or taken over as it is with --config',
      )
      .argument('<service>', `One of ${Object.keys(roles).join(', ')}`)
      .argument('[options...]', 'Options of the service, such as --rpc and --manifest, or --config with a file')
      .option('--name <name>', 'Name of the service in this node (default: the service)')
      .allowUnknownOption()
      .action(add),
    'node add keeper --rpc $RPC_URL --manifest manifest.json',
  )
  withExample(
    withJson(withDir(node.command('run')))
      .description('Run all services of a node until it is stopped. A service that ends by itself is started again')
      .action(run),
    'node run --dir node',
  )
  withExample(
    withJson(withDir(node.command('doctor')))
      .description(
        'Find the usual mistakes of each service, with their remedies. It changes nothing; exit status 3 if something is wrong.',
      )
      .action(examineNode),
    'node doctor --dir node',
  )
  withExample(
    withJson(withDir(node.command('backup')))
      .description('Copy the configurations, keys and databases of all services, also while they run')
      .requiredOption('--out <folder>', 'New folder for the copy')
      .action(backUpNode),
    'node backup --dir node --out /mnt/backup/2027-03-01',
  )
  withExample(
    withJson(withDir(node.command('restore')))
      .description('Make the folder of a node from a backup')
      .argument('<backup>', 'Folder from `nexus node backup`')
      .action(restoreNode),
    'node restore /mnt/backup/2027-03-01 --dir node',
  )
  withExample(
    withJson(node.command('prepare'))
      .description('Make a folder with Nexus and Node in it, which runs on a machine without network')
      .requiredOption('--out <folder>', 'New folder')
      .option(
        '--platform <name>',
        'Of the other machine: linux-arm64 for a Raspberry Pi, or linux-x64 (default: this one)',
      )
      .option('--indexer', 'Add graph-node and PostgreSQL, which an indexer needs')
      .action(prepare),
    'node prepare --platform linux-arm64 --out nexus-for-pi',
  )
  return node
}

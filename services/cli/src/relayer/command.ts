import { relayer as role } from '@nexus/evidence/relayer/role'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emit } from '../shared/output.ts'

interface Options {
  config: string
  json?: true
}

export function command(): Command {
  const relayer = new Command('relayer')
    .description(
      'Run the relayer of one operator until it is stopped: it checks evidence packs, signs them, and submits them to the chain',
    )
    .requiredOption('--config <file>', 'Configuration (JSON), described in services/evidence/relayer/README.md')
    .option('--json', 'Once it is ready, print its address and URL as one JSON document')
    .action(async ({ config, json }: Options) => {
      await role.run(config, started =>
        emit(json === true, started, () => `relayer of operator ${started.operator} is listening at ${started.url}`),
      )
    })
  return withExample(relayer, 'relayer --config relayer.json')
}

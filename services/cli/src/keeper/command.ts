import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emit } from '../shared/output.ts'
import { doctor } from './doctor.ts'
import { init } from './init.ts'
import { postedResultOf } from './posted-results.ts'

interface Options {
  config?: string
  json?: true
}

export function command(): Command {
  const keeper = new Command('keeper')
    .description(
      'Run a keeper until it is stopped: it settles covers, pays holders and lists, and moves complaints and rounds on. Anyone can run one.',
    )
    .option('--config <file>', 'Configuration (JSON), described in services/payout/keeper/README.md')
    .option('--json', 'Once it is ready, print its address and URL as one JSON document')
    .addCommand(init())
    .addCommand(doctor())
    .action(async ({ config, json }: Options) => {
      // its subcommands do without, so the parser cannot ask for it
      if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
      const { runKeeper } = await import('@nexus/payout/keeper/main')
      await runKeeper(
        config,
        started => emit(json === true, started, () => `keeper ${started.address} is listening at ${started.url}`),
        { postedResultOf },
      )
    })
  return withExample(keeper, 'keeper --config keeper.json')
}

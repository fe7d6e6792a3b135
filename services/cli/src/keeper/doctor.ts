import { keeper } from '@nexus/payout/keeper/role'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emitFindings } from '../shared/findings.ts'

const CONFIG = 'keeper/keeper.json'

export const doctor = (): Command =>
  withExample(
    new Command('doctor')
      .description(
        'Find the usual mistakes of a keeper, each with its remedy: key, disk, clock, chain, contracts, balance, events, and its own alarms. It changes nothing; exit status 3 if something is wrong.',
      )
      .option('--config <file>', `Configuration of the keeper (default: "${CONFIG}")`)
      .option('--json', 'Print the result as one JSON document')
      .action(async (_: object, command: Command) => {
        const { config = CONFIG, json } = command.optsWithGlobals<{ config?: string; json?: true }>()
        emitFindings(json === true, await keeper.doctor(config))
      }),
    'keeper doctor --config keeper/keeper.json',
  )

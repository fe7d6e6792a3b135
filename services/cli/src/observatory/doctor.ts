import { observatory } from '@nexus/evidence/observatory/role'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emitFindings } from '../shared/findings.ts'

const CONFIG = 'observatory/observatory.json'

export const doctor = (): Command =>
  withExample(
    new Command('doctor')
      .description(
        'Find the usual mistakes of an observatory, each with its remedy: disk, clock, chain, sources, relayers, and covers that are late or not measured. It changes nothing; exit status 3 if something is wrong.',
      )
      .option('--config <file>', `Configuration of the observatory (default: "${CONFIG}")`)
      .option('--json', 'Print the result as one JSON document')
      .action(async (_: object, command: Command) => {
        const { config = CONFIG, json } = command.optsWithGlobals<{ config?: string; json?: true }>()
        emitFindings(json === true, await observatory.doctor(config))
      }),
    `observatory doctor --config ${CONFIG}`,
  )

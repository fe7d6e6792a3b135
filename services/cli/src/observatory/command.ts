import { observatory as role } from '@nexus/evidence/observatory/role'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emit } from '../shared/output.ts'
import { doctor } from './doctor.ts'
import { init } from './init.ts'

interface Options {
  config?: string
  once?: true
  json?: true
}

export function command(): Command {
  const observatory = new Command('observatory')
    .description(
      'Run an observatory until it is stopped: when the window of a sold cover ends, it builds an evidence pack from the measurements and sends it to the relayers',
    )
    .option('--config <file>', 'Configuration (JSON), described in services/evidence/src/observatory/README.md')
    .option('--once', 'Run each job once and stop; exit status 75 if a job that was due could not be done')
    .option('--json', 'Print one JSON document: the jobs with --once, otherwise the URL once it is ready')
    .addCommand(init())
    .addCommand(doctor())
    .action(async ({ config, once, json }: Options) => {
      // its subcommands do without, so the parser cannot ask for it
      if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
      if (!once) {
        await role.run(config, serving =>
          emit(json === true, serving, () => `observatory is listening at ${serving.url}`),
        )
        return
      }
      const { runObservatoryOnce } = await import('@nexus/evidence/observatory/main')
      const jobs = await runObservatoryOnce(config)
      emit(json === true, { jobs }, () =>
        jobs
          .flatMap(({ name, outcome, waitingFor = [] }) => [
            `${name}: ${outcome.kind}`,
            ...waitingFor.map(reason => `  ${reason}`),
          ])
          .map(printable)
          .join('\n'),
      )
      const isLate = jobs.some(
        ({ outcome }) =>
          outcome.kind === 'source-failed' ||
          (outcome.kind === 'sealed' && outcome.deliveries.every(({ state }) => state === 'pending')),
      )
      if (isLate) process.exitCode = ExitCode.tryAgain
    })
  return withExample(observatory, 'observatory --config observatory.json --once')
}

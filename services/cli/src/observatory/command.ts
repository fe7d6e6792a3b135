import type { StudioHost } from '@nexus/evidence/observatory/observatory'
import { observatory as role } from '@nexus/evidence/observatory/role'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { Command } from 'commander'
import { loadGrids } from '../node/measuring.ts'
import { action, build } from '../shared/define.ts'
import { flag, optional } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { init } from './init.ts'

const studioServer = async (host: StudioHost) => (await import('@nexus/cover/studio/server')).studioServerFor(host)

const observatory = action({
  description:
    'Run an observatory until it is stopped: when the window of a sold cover ends, it builds an evidence pack from the measurements and sends it to the relayers',
  example: '--config observatory.json --once',
  options: {
    // Not `required`: the subcommands run without it.
    config: optional('file', 'Configuration (JSON), described in docs/reference/services.md'),
    replica: optional(
      'index/count',
      'Its share of the feeds, such as 0/2; also NEXUS_REPLICA. See docs/explanation/scaling.md',
    ),
    once: flag('Run each job once and stop; exit status 75 if a job that was due could not be done'),
    json: flag('Print one JSON document: the jobs with --once, otherwise the URL once it is ready'),
  },
  commands: { init },
  async run({ config, replica, once, json }) {
    if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
    await requireRestored(role, config)
    if (once) return runOnce(config, replica, json === true)
    const { runObservatory } = await import('@nexus/evidence/observatory/main')
    const announce = (serving: { url: string }) =>
      emit(json === true, serving, () => `observatory is listening at ${serving.url}`)
    return runObservatory(config, announce, { studioServer, ...(await loadGrids()) }, replica)
  },
})

export const command = (): Command => build('observatory', observatory)

async function runOnce(config: string, replica: string | undefined, json: boolean): Promise<void> {
  const { runObservatoryOnce } = await import('@nexus/evidence/observatory/main')
  const jobs = await runObservatoryOnce(config, replica, await loadGrids())
  emit(json, { jobs }, () =>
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
}

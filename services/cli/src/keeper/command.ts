import { inputError } from '@nexus/kit/errors'
import { keeper as role } from '@nexus/payout/keeper/role'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { flag, optional } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { doctor } from './doctor.ts'
import { init } from './init.ts'
import { postedResultOf } from './posted-results.ts'

const keeper = action({
  description:
    'Run a keeper until it is stopped: it settles covers, pays holders and lists, and moves complaints and rounds on. Anyone can run one.',
  example: '--config keeper.json',
  options: {
    config: optional('file', 'Configuration (JSON), described in services/payout/keeper/README.md'),
    replica: optional('index/count', 'Its share of the work, such as 0/2; also NEXUS_REPLICA. See docs/replicas.md'),
    json: flag('Once it is ready, print its address and URL as one JSON document'),
  },
  commands: { init, doctor },
  async run({ config, replica, json }) {
    // Its subcommands do without, so the parser cannot ask for it.
    if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
    await requireRestored(role, config)
    const { runKeeper } = await import('@nexus/payout/keeper/main')
    await runKeeper(
      config,
      started => emit(json === true, started, () => `keeper ${started.address} is listening at ${started.url}`),
      { postedResultOf },
      replica,
    )
  },
})

export const command = (): Command => build('keeper', keeper)

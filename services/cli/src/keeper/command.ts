import { inputError } from '@nexus/kit/errors'
import { keeper as role } from '@nexus/payout/keeper/role'
import { requireRestored } from '@nexus/runtime/backup/restored'
import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { flag, optional } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { init } from './init.ts'
import { postedResultOf } from './posted-results.ts'

const keeper = action({
  description:
    'Run a keeper until it is stopped: it settles covers, pays holders and lists, and moves complaints and rounds on. Anyone can run one.',
  example: '--config keeper.json',
  options: {
    config: optional('file', 'Configuration (JSON), described in docs/reference/services.md'),
    replica: optional(
      'index/count',
      'Its share of the work, such as 0/2; also NEXUS_REPLICA. See docs/explanation/scaling.md',
    ),
    addList: optional('file', 'Do not run: check this list of households, and store it durably for the keeper'),
    json: flag('Once it is ready, print its address and URL as one JSON document'),
  },
  commands: { init },
  async run({ config, replica, addList, json }) {
    // Its subcommands do without, so the parser cannot ask for it.
    if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
    if (addList !== undefined) return handOverList(config, addList, json === true)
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

async function handOverList(config: string, given: string, json: boolean): Promise<void> {
  const { listsFolder, readKeeperConfig } = await import('@nexus/payout/keeper/config')
  const { addList } = await import('@nexus/payout/keeper/jobs/list-files')
  const { file, list } = addList(listsFolder(readKeeperConfig(config)), given)
  const households = list.entries.length
  emit(json, { file, households }, () => `the keeper has the list of ${households} households: ${file}`)
}

export const command = (): Command => build('keeper', keeper)

import { keeper } from '@nexus/payout/keeper/role'
import type { Command } from 'commander'
import { examineService } from '../node/examine.ts'
import { action } from '../shared/define.ts'
import { jsonOption, optional } from '../shared/fields.ts'

const CONFIG = 'keeper/keeper.json'

const definition = action({
  description: 'The same as `nexus node doctor` for a keeper. It changes nothing; exit status 3 if something is wrong.',
  isHidden: true,
  example: `--config ${CONFIG}`,
  options: { config: optional('file', `Configuration of the keeper (default: "${CONFIG}")`), ...jsonOption },
  async run(_, command) {
    // `nexus keeper` has the same options, and takes them first.
    const { config = CONFIG, json } = command.optsWithGlobals()
    await examineService(keeper, config, json)
  },
})

export const doctor = (): Command => definition(['keeper', 'doctor'])

import { keeper } from '@nexus/payout/keeper/role'
import type { Command } from 'commander'
import { action } from '../shared/define.ts'
import { jsonOption, optional } from '../shared/fields.ts'
import { emitFindings } from '../shared/findings.ts'

const CONFIG = 'keeper/keeper.json'

const definition = action({
  description:
    'Find the usual mistakes of a keeper, each with its remedy: key, disk, clock, chain, contracts, balance, events, and its own alarms. It changes nothing; exit status 3 if something is wrong.',
  example: `--config ${CONFIG}`,
  options: { config: optional('file', `Configuration of the keeper (default: "${CONFIG}")`), ...jsonOption },
  async run(_, command) {
    // `nexus keeper` has the same options, and takes them first.
    const { config = CONFIG, json } = command.optsWithGlobals()
    emitFindings(json === true, await keeper.doctor(config))
  },
})

export const doctor = (): Command => definition(['keeper', 'doctor'])

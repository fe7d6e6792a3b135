import { observatory } from '@nexus/evidence/observatory/role'
import { action } from '../shared/define.ts'
import { jsonOption, optional } from '../shared/fields.ts'
import { emitFindings } from '../shared/findings.ts'

const CONFIG = 'observatory/observatory.json'

export const doctor = action({
  description:
    'Find the usual mistakes of an observatory, each with its remedy: disk, clock, chain, sources, relayers, and covers that are late or not measured. It changes nothing; exit status 3 if something is wrong.',
  example: `--config ${CONFIG}`,
  options: { config: optional('file', `Configuration of the observatory (default: "${CONFIG}")`), ...jsonOption },
  run: async ({ config = CONFIG, json }) => emitFindings(json === true, await observatory.doctor(config)),
})

import { observatory } from '@nexus/evidence/observatory/role'
import { examineService } from '../node/examine.ts'
import { action } from '../shared/define.ts'
import { jsonOption, optional } from '../shared/fields.ts'

const CONFIG = 'observatory/observatory.json'

export const doctor = action({
  description:
    'The same as `nexus node doctor` for an observatory. It changes nothing; exit status 3 if something is wrong.',
  isHidden: true,
  example: `--config ${CONFIG}`,
  options: { config: optional('file', `Configuration of the observatory (default: "${CONFIG}")`), ...jsonOption },
  run: ({ config = CONFIG, json }) => examineService(observatory, config, json),
})

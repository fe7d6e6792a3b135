import { relayer } from '@nexus/evidence/relayer/role'
import { examineService } from '../node/examine.ts'
import { action } from '../shared/define.ts'
import { configOptions } from './options.ts'

export const doctor = action({
  description:
    'The same as `nexus node doctor` for a relayer. It changes nothing; exit status 3 if something is wrong.',
  isHidden: true,
  example: '--config operator/relayer.json',
  options: configOptions,
  run: ({ config, json }) => examineService(relayer, config, json),
})

import { relayer } from '@nexus/evidence/relayer/role'
import { action } from '../shared/define.ts'
import { emitFindings } from '../shared/findings.ts'
import { configOptions } from './options.ts'

export const doctor = action({
  description:
    'Find the usual mistakes of a relayer, each with its remedy: chain, registry, committee, balance, clock, peers, files, events, sources and disk. It changes nothing; exit status 3 if something is wrong.',
  example: '--config operator/relayer.json',
  options: configOptions,
  run: async ({ config, json }) => emitFindings(json === true, await relayer.doctor(config)),
})

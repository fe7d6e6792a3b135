import { relayer } from '@nexus/evidence/relayer/role'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { emitFindings } from '../shared/findings.ts'
import { type ConfigOptions, withConfig } from './options.ts'

export const doctor = (): Command =>
  withExample(
    withConfig(new Command('doctor'))
      .description(
        'Find the usual mistakes of a relayer, each with its remedy: chain, registry, committee, balance, clock, peers, files, events, sources and disk. It changes nothing; exit status 3 if something is wrong.',
      )
      .action(async ({ config, json }: ConfigOptions) => {
        emitFindings(json === true, await relayer.doctor(config))
      }),
    'operator doctor --config operator/relayer.json',
  )

import type { Command } from 'commander'
import { relayer as role } from '../node/measuring.ts'
import { action, build } from '../shared/define.ts'
import { flag, required } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'

const relayer = action({
  description:
    'Run the relayer of one operator until it is stopped: it checks evidence packs, signs them, and submits them to the chain',
  example: '--config relayer.json',
  options: {
    config: required('file', 'Configuration (JSON), described in docs/reference/services.md'),
    json: flag('Once it is ready, print its address and URL as one JSON document'),
  },
  run: ({ config, json }) =>
    role.run(config, started =>
      emit(json === true, started, () => `relayer of operator ${started.operator} is listening at ${started.url}`),
    ),
})

export const command = (): Command => build('relayer', relayer)

import { introduce } from '@nexus/evidence/relayer/operator/introduce'
import { readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { action } from '../shared/define.ts'
import { requiredList } from '../shared/fields.ts'
import { emit, rows } from '../shared/output.ts'
import { configOptions } from './options.ts'

export const peers = action({
  description:
    'Set the other operators that a relayer talks to, and trust their certificates. Restart the relayer afterwards.',
  example: 'operators/*.json --config operator/relayer.json',
  args: { files: requiredList('file', 'operator.json of each operator; your own may be among them') },
  options: configOptions,
  async run({ files, config, json }) {
    const known = (await introduce(config, readRegistrations(files))).map(({ operator, url }) => ({ operator, url }))
    emit(json === true, { peers: known }, () =>
      rows(
        `${config} has ${known.length} peers now. Restart the relayer.`,
        known.map(({ operator, url }) => [operator, url]),
      ),
    )
  },
})

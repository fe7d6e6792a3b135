import path from 'node:path'
import { issueCard } from '@nexus/evidence/relayer/operator/card'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { action } from '../shared/define.ts'
import { required } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { configOptions } from './options.ts'

export const card = action({
  description: 'Sign your operator.json and your name as a public card, from which other services learn where you are.',
  example: '--organisation "Met Office" --config node/relayer/relayer.json',
  options: { organisation: required('name', 'Who runs this operator. Pages show it as your claim'), ...configOptions },
  async run({ organisation, config, json }) {
    const signed = await issueCard(config, { organisation })
    const file = path.join(path.dirname(config), operatorFiles.card)
    emit(
      json === true,
      signed,
      () =>
        `Send ${file} to the network's admin. Nothing in it is secret. To join a committee, publish it on the staking page too.`,
    )
  },
})

import { relayerOptions, setUpRelayer } from '../node/add-relayer.ts'
import { action } from '../shared/define.ts'
import { optional, withDefault } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'

export const init = action({
  description:
    'Make the keys and the configuration of a relayer that runs without a node. For a node, use `nexus node add relayer`.',
  example: '--url https://relayer.example.org:7420 --rpc $RPC_URL --manifest manifest.json',
  options: {
    dir: withDefault(optional('folder', 'New folder for the keys, the configuration and the data'), 'operator'),
    ...relayerOptions,
  },
  async run(options) {
    const { document, text } = await setUpRelayer(options, options.dir)
    emit(options.json === true, document, () => text(options.dir, `nexus relayer --config ${document.config}`))
  },
})

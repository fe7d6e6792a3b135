import path from 'node:path'
import { createObservatory } from '@nexus/evidence/observatory/create'
import { operatorFiles } from '@nexus/evidence/relayer/operator/files'
import { readRegistrations } from '@nexus/evidence/relayer/operator/registration'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import { listenField, parseLocalPort } from '../shared/address.ts'
import { action } from '../shared/define.ts'
import { jsonOption, optional, optionalList, withDefault } from '../shared/fields.ts'
import { manifestOf, requireRpc } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'
import { readSources, sourceOptions } from '../shared/source.ts'

export const init = action({
  description: 'Write the configuration of an observatory that measures every sold cover, in a new folder.',
  example: '--operator operator --rpc $RPC_URL --manifest manifest.json',
  args: {
    files: optionalList('file', 'operator.json of each operator, if you are none yourself and they use plain HTTP'),
  },
  options: {
    operator: optional('folder', 'Folder of your operator. The observatory uses its sources, peers and certificate'),
    dir: withDefault(optional('folder', 'New folder for the configuration and the data'), 'observatory'),
    listen: listenField('Where the observatory shows its jobs, /ready and /metrics on this machine', '7430'),
    studioPort: optional(
      'number',
      'Also rehearse and fetch for the studio of the web app, on this port',
      parseLocalPort,
    ),
    ...networkOptions,
    ...sourceOptions,
    ...jsonOption,
  },
  async run(input) {
    const { files = [], dir, operator, listen: port, json } = input
    const made = await createObservatory({
      folder: dir,
      rpcUrls: splitRpcUrls(requireRpc(input)),
      manifest: manifestOf(input),
      port,
      studioPort: input.studioPort,
      relayerConfig: operator && path.resolve(operator, operatorFiles.config),
      operators: readRegistrations(files),
      sources: await readSources(input),
    })
    emit(json === true, made, () =>
      [
        `New observatory in ${made.folder}. It has no key and pays nothing.`,
        '',
        'Next:',
        `  1. Check everything: nexus node doctor --config ${made.config}`,
        `  2. Start it: nexus observatory --config ${made.config}`,
      ].join('\n'),
    )
  },
})

import path from 'node:path'
import { createKeeper } from '@nexus/payout/keeper/create'
import { currencyName } from '@nexus/runtime/chain/profiles'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import type { Command } from 'commander'
import { listenField } from '../shared/address.ts'
import { action } from '../shared/define.ts'
import { jsonOption, optional, optionalList, withDefault } from '../shared/fields.ts'
import { manifestOf, requireRpc } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'

const definition = action({
  description: 'Make an account and the configuration of a keeper for everything in a manifest, in a new folder.',
  example: '--rpc $RPC_URL --manifest manifest.json',
  options: {
    ...networkOptions,
    dir: withDefault(optional('folder', 'New folder for the key, the configuration and the data'), 'keeper'),
    listen: listenField('Where the keeper answers /ready and /metrics on this machine', '7440'),
    relayers: optionalList('url', 'Relayers that give evidence packs. With them, the keeper accuses false reports too'),
    ...jsonOption,
  },
  async run(options, command) {
    const { dir, listen: port, relayers = [] } = options
    const { json } = command.optsWithGlobals() // `nexus keeper` takes this option first
    const rpc = requireRpc(options)
    const manifest = manifestOf(options)
    const made = await createKeeper({
      folder: path.resolve(dir),
      rpcUrls: splitRpcUrls(rpc),
      port,
      relayers,
      manifest,
    })
    emit(json === true, made, () =>
      [
        `New keeper with the account ${made.address}.`,
        '',
        'Next:',
        `  1. Send some ${currencyName(manifest.chainId)} to ${made.address}, which pays for transactions.`,
        `  2. Check everything: nexus node doctor --config ${made.config}`,
        `  3. Start the keeper: nexus keeper --config ${made.config}`,
        `  4. Copy each list of households to ${path.join(made.folder, 'lists')}, at any time.`,
      ].join('\n'),
    )
  },
})

export const init = (): Command => definition(['keeper', 'init'])

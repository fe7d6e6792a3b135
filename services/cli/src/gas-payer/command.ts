import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { DEFAULT_MAX_GWEI, DEFAULT_PORT, gasPayer } from '@nexus/payments/payouts/passkeys/role'
import { chainProfile, currencyName } from '@nexus/runtime/chain/profiles'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import type { Command } from 'commander'
import { isAddress } from 'viem'
import { listenField } from '../shared/address.ts'
import { action, build, group } from '../shared/define.ts'
import { flag, jsonOption, optional, required, withDefault } from '../shared/fields.ts'
import { manifestOf, requireRpc } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'

const init = action({
  description: 'Make the account and the configuration of a gas payer, in a new folder',
  example: '--rpc $RPC_URL --manifest manifest.json',
  options: {
    dir: withDefault(optional('folder', 'New folder for the key, the configuration and the data'), 'gas-payer'),
    listen: listenField('Where it takes orders on this machine', `${DEFAULT_PORT}`),
    maxGwei: withDefault(
      optional('number', 'Orders wait while gas costs more. Celo, Polygon and Gnosis have higher defaults'),
      `${DEFAULT_MAX_GWEI}`,
    ),
    accounts: optional('address', 'The PasskeyAccounts contract that your pages name (default: that of this version)'),
    ...networkOptions,
    ...jsonOption,
  },
  async run(options, command) {
    const { dir, listen: port, maxGwei, accounts } = options
    if (!/^\d+(\.\d{1,6})?$/.test(maxGwei) || Number(maxGwei) === 0)
      throw inputError('usage', `invalid --max-gwei "${maxGwei}": expected a number above 0, such as 0.5`)
    if (accounts !== undefined && !isAddress(accounts))
      throw inputError('usage', `invalid --accounts "${accounts}": expected 0x and 40 hex digits`)
    const { createGasPayer } = await import('@nexus/payments/payouts/passkeys/create')
    const rpcUrls = splitRpcUrls(requireRpc(options))
    const manifest = manifestOf(options)
    const currency = currencyName(manifest.chainId)
    const isDefault = command.getOptionValueSource('maxGwei') === 'default'
    const chainsOwn = isDefault ? chainProfile(manifest.chainId)?.gasPayerMaxFeeGwei : undefined
    const made = await createGasPayer({
      folder: path.resolve(dir),
      rpcUrls,
      manifest,
      port,
      maxGweiPerGas: chainsOwn ?? Number(maxGwei),
      accounts,
    })
    emit(options.json === true, made, () =>
      [
        `New gas payer with the account ${made.address}. Its limits allow ${made.maxEtherPerDay} ${currency} a day.`,
        '',
        'Next:',
        `  1. Send some ${currency} to ${made.address}.`,
        `  2. Start it: nexus gas-payer run --config ${made.config}`,
        `  3. Give port ${port} a public HTTPS address, and add it to the nexus.json of your web pages:`,
        `     "passkeys": { "contract": "${made.accounts}", "gasPayers": ["https://…"] }`,
      ].join('\n'),
    )
  },
})

const run = action({
  description: 'Take orders and send them until it is stopped',
  example: '--config gas-payer/gas-payer.json',
  options: {
    config: required('file', 'Configuration (JSON), described in docs/how-to/web-app.md'),
    json: flag('Once it is ready, print its address and URL as one JSON document'),
  },
  run: ({ config, json }) =>
    gasPayer.run(config, started =>
      emit(json === true, started, () => `gas payer ${started.address} is listening at ${started.url}`),
    ),
})

export function command(): Command {
  const description =
    'Pay the gas of people who sign with a passkey, within daily limits. A gas payer cannot touch their money.'
  return build('gas-payer', group(description, { init, run }))
}

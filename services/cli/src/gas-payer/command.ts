import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { gasPayer } from '@nexus/payments/passkeys/role'
import { Command } from 'commander'
import { isAddress } from 'viem'
import { withExample } from '../shared/example.ts'
import { manifestOf, type NetworkOptions, requireRpc, withNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'

interface InitOptions extends NetworkOptions {
  dir: string
  port: string
  maxGwei: string
  accounts?: string
  json?: true
}

async function init(options: InitOptions): Promise<void> {
  const { dir, port, maxGwei, accounts } = options
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535)
    throw inputError('bad-port', `invalid --port "${port}": expected a number up to 65535`)
  if (!/^\d+(\.\d{1,6})?$/.test(maxGwei) || Number(maxGwei) === 0)
    throw inputError('usage', `invalid --max-gwei "${maxGwei}": expected a number above 0, such as 0.5`)
  if (accounts !== undefined && !isAddress(accounts))
    throw inputError('usage', `invalid --accounts "${accounts}": expected 0x and 40 hex digits`)
  const { createGasPayer } = await import('@nexus/payments/passkeys/create')
  const made = await createGasPayer({
    folder: path.resolve(dir),
    rpcUrls: [requireRpc(options)],
    manifest: manifestOf(options),
    port: Number(port),
    maxGweiPerGas: Number(maxGwei),
    accounts,
  })
  emit(options.json === true, made, () =>
    [
      `New gas payer with the account ${made.address}. Its limits allow ${made.maxEtherPerDay} ether a day.`,
      '',
      'Next:',
      `  1. Send some ether to ${made.address}.`,
      `  2. Start it: nexus gas-payer run --config ${made.config}`,
      `  3. Give port ${port} a public HTTPS address, and add it to the nexus.json of your web pages:`,
      `     "passkeys": { "contract": "${made.accounts}", "gasPayers": ["https://…"] }`,
    ].join('\n'),
  )
}

const run = ({ config, json }: { config: string; json?: true }) =>
  gasPayer.run(config, started =>
    emit(json === true, started, () => `gas payer ${started.address} is listening at ${started.url}`),
  )

export function command(): Command {
  const payer = new Command('gas-payer').description(
    'Pay the gas of people who sign with a passkey, within daily limits. A gas payer cannot touch their money.',
  )
  withExample(
    withNetwork(payer.command('init'))
      .description('Make the account and the configuration of a gas payer, in a new folder')
      .option('--dir <folder>', 'New folder for the key, the configuration and the data', 'gas-payer')
      .option('--port <number>', 'Where it takes orders on this machine', '7460')
      .option('--max-gwei <number>', 'Orders wait while gas costs more', '2')
      .option(
        '--accounts <address>',
        'The PasskeyAccounts contract that your pages name (default: that of this version)',
      )
      .option('--json', 'Print the result as one JSON document')
      .action(init),
    'gas-payer init --rpc $RPC_URL --manifest manifest.json',
  )
  withExample(
    payer
      .command('run')
      .description('Take orders and send them until it is stopped')
      .requiredOption('--config <file>', 'Configuration (JSON), described in docs/passkeys.md')
      .option('--json', 'Once it is ready, print its address and URL as one JSON document')
      .action(run),
    'gas-payer run --config gas-payer/gas-payer.json',
  )
  return payer
}

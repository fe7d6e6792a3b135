import { writeFile } from 'node:fs/promises'
import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { requireAbsent } from '../shared/files.ts'
import { withNetwork } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'
import { accept, add, check, countersign } from './actions.ts'

const LOG = 'Folder of the log, or its web address'
const PUBLIC_KEY = 'Public key of the log, as `nexus log key` printed it'

const collect = (value: string, previous: readonly string[] = []) => [...previous, value]

export function command(): Command {
  const log = new Command('log').description(
    'Keep a public log of what no public chain shows, and check that nothing was taken out of one',
  )
  withExample(
    log
      .command('key')
      .description('Make a key for a log, or for somebody who watches one, and print its public key')
      .argument('<file>', 'New file for the secret key')
      .requiredOption('--name <name>', 'Name of the log or of who watches it, such as example.org/log')
      .action(makeKey),
    'log key log.key --name example.org/log',
  )
  withExample(
    withNetwork(log.command('add'))
      .description('Add facts to a log, and sign its new state. What it has already is not added again')
      .argument('<folder>', 'Folder of the log. A web server can publish it as it is')
      .requiredOption('--key <file>', 'Secret key of the log')
      .option('--block', 'Add the newest final block of the chain: it stands for all before it')
      .option(
        '--refused <url>',
        'Add the packs that an operator did not sign, from its public store or its relayer. Can be given again',
        collect,
      )
      .option('--episodes <file>', "Add the last episode of an AI agent's mandate. Can be given again", collect)
      .option('--release <file>', 'Add the hash of a package that people install. Can be given again', collect)
      .action(add),
    'log add public/log --key log.key --block --refused https://packs.example.org --rpc $RPC_URL',
  )
  withExample(
    log
      .command('countersign')
      .description('Check that a log only added to what you saw of it before, and sign that')
      .argument('<log>', LOG)
      .requiredOption('--log-key <key>', PUBLIC_KEY)
      .requiredOption('--key <file>', 'Your own secret key')
      .requiredOption('--seen <file>', 'File in which this computer keeps what it saw last')
      .option('--json', 'Print the result as one JSON document')
      .action(countersign),
    'log countersign https://example.org/log --log-key example.org/log+0f3c7f1b+AUb1ktEFPXYwr9AgqUZkFn0RpjGCUoDiPrfC5q+ooF3c --key watch.key --seen seen.txt',
  )
  withExample(
    log
      .command('accept')
      .description('Put the signature of somebody who watches the log under its present state')
      .argument('<folder>', 'Folder of the log')
      .argument('<signature>', 'The line that `nexus log countersign` printed')
      .action(accept),
    'log accept public/log "— watch.example/w1 jWbPPwAAAABkGFDL…"',
  )
  withExample(
    log
      .command('check')
      .description('Check signatures and entries of a log, and that nothing was changed since you last looked (exit 3)')
      .argument('<log>', LOG)
      .requiredOption('--log-key <key>', PUBLIC_KEY)
      .option('--witness <key>', 'Public key of somebody who must have signed it too. Can be given again', collect)
      .option('--seen <file>', 'File in which this computer keeps what it saw last')
      .option('--find <text>', 'Show the entries with this text, such as the hash of a package')
      .option('--json', 'Print the result as one JSON document')
      .action(check),
    'log check https://example.org/log --log-key example.org/log+0f3c7f1b+AUb1ktEFPXYwr9AgqUZkFn0RpjGCUoDiPrfC5q+ooF3c',
  )
  return log
}

async function makeKey(file: string, { name }: { name: string }): Promise<void> {
  const { newKey, publicText, readSecretKey } = await import('@nexus/evidence/log/notes')
  await requireAbsent(file)
  const text = newKey(name)
  await writeFile(file, `${text}\n`, { mode: 0o600, flag: 'wx' }).catch(cause => {
    throw inputError('not-written', `${file} cannot be written: ${(cause as Error).message}`, { file }, cause)
  })
  emit(false, null, () => publicText(readSecretKey(text)))
}

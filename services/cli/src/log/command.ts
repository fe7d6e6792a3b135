import { writeFile } from 'node:fs/promises'
import { notWritten } from '@nexus/kit/durable'
import type { Command } from 'commander'
import { parseWholeNumber } from '../operator/options.ts'
import { action, build, group } from '../shared/define.ts'
import { flag, jsonOption, optional, repeated, required } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'
import { accept, add, check, countersign } from './actions.ts'

const log = required('log', 'Folder of the log, or its web address')
const logKey = required('key', 'Public key of the log, as `nexus log key` printed it')
const SEEN = 'File in which this computer keeps what it saw last'
const EXAMPLE =
  'https://example.org/log --log-key example.org/log+0f3c7f1b+AUb1ktEFPXYwr9AgqUZkFn0RpjGCUoDiPrfC5q+ooF3c'

const commands = {
  key: action({
    description: 'Make a key for a log, or for somebody who watches one, and print its public key',
    example: 'log.key --name example.org/log',
    args: { file: required('file', 'New file for the secret key') },
    options: { name: required('name', 'Name of the log or of who watches it, such as example.org/log') },
    run: ({ file, name }) => makeKey(file, name),
  }),
  add: action({
    description: 'Add facts to a log, and sign its new state. What it has already is not added again',
    example: 'public/log --key log.key --block --refused https://packs.example.org --rpc $RPC_URL',
    args: { folder: required('folder', 'Folder of the log. A web server can publish it as it is') },
    options: {
      ...networkOptions,
      key: required('file', 'Secret key of the log'),
      block: flag('Add the newest final block of the chain: it stands for all before it'),
      finalityDepth: optional(
        'n',
        'On a chain without the tag `finalized`: a block is final when it is this deep',
        parseWholeNumber,
      ),
      refused: repeated(
        'url',
        'Add the packs that an operator did not sign, from its public store or its relayer. Can be given again',
      ),
      episodes: repeated('file', "Add the last episode of an AI agent's mandate. Can be given again"),
      release: repeated('file', 'Add the hash of a package that people install. Can be given again'),
    },
    run: input => add(input.folder, input),
  }),
  countersign: action({
    description: 'Check that a log only added to what you saw of it before, and sign that',
    example: `${EXAMPLE} --key watch.key --seen seen.txt`,
    args: { log },
    options: { logKey, key: required('file', 'Your own secret key'), seen: required('file', SEEN), ...jsonOption },
    run: input => countersign(input.log, input),
  }),
  accept: action({
    description: 'Put the signature of somebody who watches the log under its present state',
    example: 'public/log "— watch.example/w1 jWbPPwAAAABkGFDL…"',
    args: {
      folder: required('folder', 'Folder of the log'),
      signature: required('signature', 'The line that `nexus log countersign` printed'),
    },
    run: ({ folder, signature }) => accept(folder, signature),
  }),
  verify: action({
    description: 'Check signatures and entries of a log, and that nothing was changed since you last looked (exit 3)',
    example: EXAMPLE,
    args: { log },
    options: {
      logKey,
      witness: repeated('key', 'Public key of somebody who must have signed it too. Can be given again'),
      seen: optional('file', SEEN),
      find: optional('text', 'Show the entries with this text, such as the hash of a package'),
      ...jsonOption,
    },
    run: input => check(input.log, input),
  }),
}

export function command(): Command {
  return build(
    'log',
    group('Keep a public log of what no public chain shows, and check that nothing was taken out of one', commands),
  )
}

async function makeKey(file: string, name: string): Promise<void> {
  const { newKey, publicText, readSecretKey } = await import('@nexus/evidence/log/notes')
  await requireAbsent(file)
  const text = newKey(name)
  await writeFile(file, `${text}\n`, { mode: 0o600, flag: 'wx' }).catch(cause => {
    throw notWritten(file, cause)
  })
  emit(false, null, () => publicText(readSecretKey(text)))
}

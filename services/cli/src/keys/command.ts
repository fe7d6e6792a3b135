import { existsSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { runLayout } from '@nexus/practice/local/layout'
import { people } from '@nexus/practice/local/people'
import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { lastManifest, runAt } from '../shared/last-run.ts'
import { type LookOptions, lookOptions } from '../shared/look.ts'
import { openNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'

const keys = action({
  description:
    'List the accounts of a `nexus up` run with their private keys, and what each may do. Everybody knows these keys: use them on a local chain only. Other chains are refused.',
  example: '',
  options: lookOptions,
  run: listKeys,
})

export const command = (): Command => build('keys', keys)

async function listKeys({ json, ...options }: LookOptions): Promise<void> {
  await requireLocalRun(options)
  const accounts = people.map(({ name, account: { address, privateKey }, may }) => ({ name, address, privateKey, may }))
  emit(json === true, { accounts }, () =>
    [
      'Everybody knows these keys: use them on this chain only.',
      ...accounts.map(({ name, address, privateKey, may }) => `${name.padEnd(11)} ${address} ${privateKey}  ${may}`),
    ].join('\n'),
  )
}

/** @throws NexusError `no-last-run`, `not-a-local-run`, `wrong-chain` */
async function requireLocalRun({ rpc, manifest, dir }: LookOptions): Promise<void> {
  const run = manifest && !dir ? runLayout(path.dirname(path.resolve(manifest))) : runAt(dir)
  if (manifest && !dir && !(existsSync(run.journal) && path.resolve(manifest) === run.manifest))
    throw inputError(
      'not-a-local-run',
      `${manifest} does not belong to a \`nexus up\` run, and the keys of other chains are not known here: unset NEXUS_MANIFEST, or choose the run with --dir`,
      { manifest },
    )
  lastManifest(run)
  if (rpc) await openNetwork({ rpc, manifest: run.manifest })
}

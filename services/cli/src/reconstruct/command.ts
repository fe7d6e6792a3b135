import { type Manifest, readManifest } from '@nexus/chain/manifest'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { reconstruct, trustedBooks } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import { renderReconstruction } from '@nexus/payout/reconstruct/text'
import { Command, Option } from 'commander'
import { withExample } from '../shared/example.ts'
import { lastManifest, lastStores, runAt, withLastChain } from '../shared/last-run.ts'
import { emit } from '../shared/output.ts'

interface Options {
  rpc?: string
  store?: string[]
  manifest?: string
  dir?: string
  json?: true
}

/** A run that has ended serves nothing, so its stores are read from its folder. */
async function defaultStores(manifest: Manifest | null, run: ReturnType<typeof runAt>): Promise<string[]> {
  if (manifest?.publicStores?.length) return manifest.publicStores
  return lastStores(run).catch(error => {
    if (!manifest) throw error
    throw inputError('no-last-run', 'the manifest lists no "publicStores": give a folder or URL with --store')
  })
}

export function command(): Command {
  const reconstructCommand = new Command('reconstruct')
    .description(
      'Recompute a payout of a policy or cover from the chain and its evidence packs, and compare it with what was paid. Exit status 3 if they differ.',
    )
    .argument('<payout-tx>', 'Hash of the transaction that paid')
    .addOption(
      new Option('--rpc <url>', 'JSON-RPC URL of the chain (default: the chain of the last `nexus up` run)').env(
        'NEXUS_RPC',
      ),
    )
    .option(
      '--store <dir|url>',
      'Folder or URL with evidence packs; can be repeated (default: the public stores of the manifest, or those of the last run)',
      (value: string, all: string[] = []) => [...all, value],
    )
    .addOption(
      new Option(
        '--manifest <file>',
        'File with the contract addresses to trust; without it, any contract is accepted',
      ).env('NEXUS_MANIFEST'),
    )
    .option('--dir <folder>', 'Use the `nexus up` run in this folder (default: the last run in .nexus/last-run)')
    .option('--json', 'Print the result as one JSON document')
    .action(async (tx: string, { rpc, store, manifest: file, dir, json }: Options) => {
      const kept = runAt(dir)
      const manifest = file ? readManifest(file) : rpc ? null : lastManifest(kept)
      const packs = firstOf((store ?? (await defaultStores(rpc ? manifest : null, kept))).map(packSource))
      const trusted = manifest && {
        book: trustedBooks(manifest),
        firstBlock: BigInt(manifest.deployedAtBlock),
      }
      const run = (rpcUrl: string) => reconstruct({ tx, rpcUrl, packs, ...trusted })
      const result = rpc ? await run(rpc) : await withLastChain(run, kept)
      emit(json === true, result, () => renderReconstruction(result))
      if (!result.ok) process.exitCode = ExitCode.verification
    })
  return withExample(
    reconstructCommand,
    'reconstruct 0x4a1c8f0b2d7e63955ce0a8b17f42d9e6c3b05a7d18f6e2945b0c7d3e8a9f1624',
  )
}

import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { createIndexer, readIndexerConfig } from '@nexus/practice/indexer/config'
import { indexer as role } from '@nexus/practice/indexer/role'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { flag, jsonOption, optional, required, withDefault } from '../shared/fields.ts'
import { manifestOf, requireRpc } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'

const init = action({
  description: 'Make the configuration of an indexer for everything in a manifest, in a new folder.',
  example: '--rpc $RPC_URL --manifest manifest.json',
  options: {
    ...networkOptions,
    dir: withDefault(optional('folder', 'New folder for the configuration and the data'), 'indexer'),
    port: withDefault(
      optional('number', 'Where the indexer answers /ready and /metrics. It takes the next five ports too', parsePort),
      '7450',
    ),
    ...jsonOption,
  },
  async run(input) {
    const { dir, port, json } = input
    const rpcUrls = splitRpcUrls(requireRpc(input))
    const config = await createIndexer({ folder: path.resolve(dir), rpcUrls, manifest: manifestOf(input), port })
    const { ports } = readIndexerConfig(config)
    emit(json === true, { config, ports }, () =>
      [
        `New indexer. It will answer at http://127.0.0.1:${ports.graphql}/subgraphs/name/nexus.`,
        '',
        'Next:',
        `  1. Close the ports ${ports.index} to ${ports.metrics} with a firewall. graph-node opens them on every network interface,`,
        `     and anyone who reaches ${ports.admin} can replace the subgraph.`,
        `  2. Start the indexer: nexus indexer --config ${config}`,
      ].join('\n'),
    )
  },
})

function parsePort(text: string): number {
  if (/^[1-9]\d{0,4}$/.test(text) && Number(text) <= 65_530) return Number(text)
  throw inputError('bad-port', `invalid --port "${text}": expected a number from 1 to 65530`)
}

const exportProject = action({
  description: "Write a manifest's subgraph into a new folder, as a project for `graph build` and `graph deploy`.",
  example: '--manifest manifest.json --network sepolia',
  options: {
    manifest: networkOptions.manifest,
    network: required('name', "The chain's name at The Graph, or in your own graph-node"),
    dir: withDefault(optional('folder', 'New folder for the project'), 'nexus-subgraph'),
    ...jsonOption,
  },
  async run(input) {
    const { writeProject } = await import('@nexus/practice/indexer/project')
    const manifest = manifestOf(input)
    const { folder, contracts } = await writeProject(input.dir, manifest, input.network)
    const warnings = manifest.earlier
      ? ['It indexes only the newest contracts. For earlier ones, export another from generation-N/manifest.json.']
      : []
    emit(input.json === true, { folder, contracts, warnings }, () =>
      [
        `Wrote a subgraph for ${contracts.join(', ')}.`,
        ...warnings,
        '',
        `Next, in ${folder}:`,
        '  npm install',
        '  npx graph codegen',
        '  npx graph build',
      ].join('\n'),
    )
  },
})

const indexer = action({
  description:
    'Run an indexer until it is stopped: graph-node with the subgraph of Nexus and its own database. It needs Linux with an x64 processor.',
  example: '--config indexer.json',
  options: {
    // Not `required`: the subcommand runs without it.
    config: optional('file', 'Configuration (JSON), described in services/practice/src/indexer/README.md'),
    json: flag('Once it runs, print its URLs as one JSON document'),
  },
  commands: { init, export: exportProject },
  run({ config, json }) {
    if (config === undefined) throw inputError('usage', "required option '--config <file>' not specified")
    return role.run(config, started =>
      emit(json === true, started, () => `the indexer answers at ${started.graphqlUrl}`),
    )
  },
})

export const command = (): Command => build('indexer', indexer)

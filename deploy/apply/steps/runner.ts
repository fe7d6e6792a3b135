/** The files with which Compose or Helm runs the node. They have no secret. */
import { globSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { isInside } from '@nexus/runtime/backup/named-files'
import { listenSchema, NODE_FILE } from '@nexus/runtime/service/config'
import { names, toJson } from '../folder.ts'
import { describeWholeNode } from '../generations/node.ts'
import { badNetwork } from '../network-file.ts'
import { findVault } from '../payments/services.ts'
import { type Change, planFile, type Step } from '../step.ts'
import { listWorlds, type World } from '../world.ts'
import { planNode, planServices } from './node.ts'

const OPERATE = path.join(import.meta.dirname, '../../operate')
const VALUES = 'values.json'

export const planRunner: Step = async world => {
  if (!world.hasNode) return []
  const { file, folder } = world
  if (file.run === 'node') return []
  // Its owner writes into alertmanager.yaml who is told.
  const isOwners = (name: string) => name.endsWith('alertmanager.yaml') && folder.has('operate', name)
  const copies = globSync('{compose,chart}/**/*.*', { cwd: OPERATE })
    .filter(name => !isOwners(name))
    .flatMap(name => planFile(folder, path.join('operate', name), readFileSync(path.join(OPERATE, name), 'utf8')))
  const copy: Change = {
    kind: 'change',
    text: 'copy the Compose files and the chart into operate/',
    run: admin => Promise.all(copies.map(one => one.run(admin))),
  }
  return [...(copies.length > 0 ? [copy] : []), ...(file.run === 'helm' ? await planValues(world) : planCompose(world))]
}

async function planValues(world: World): Promise<Change[]> {
  const { folder, deps } = world
  const create = () => toJson(deps.createHelmValues(folder.at(names.node)))
  const isNodeReady =
    folder.has(names.node, NODE_FILE) &&
    (await Promise.all([planNode(world), ...listWorlds(world).map(planServices)]))
      .flat()
      .every(({ kind }) => kind !== 'change')
  if (isNodeReady) return planFile(folder, VALUES, create())
  return [{ kind: 'change', text: `write ${VALUES}`, run: () => folder.write(VALUES, create()) }]
}

/** The bridge writes its journal and its record of SMS beside the vault's key. */
function listVaultFolders(world: World): string[] {
  const { file, fileName, folder } = world
  if (!file.payments) return []
  const vault = findVault(world)
  const at = (name: string) => folder.at(names.node, names.payments, name)
  const home = path.dirname(at(vault.keyFile))
  if (isInside(home, folder.at()))
    throw badNetwork(fileName, `the container would get all of ${home}: give the vault's key a folder of its own`)
  const journal = file.settings[names.payments]?.['journal']
  const others = [vault.folder, ...(typeof journal === 'string' ? [journal] : [])].map(at)
  return [home, ...others.filter(one => !isInside(home, one))].filter(one => !isInside(folder.at(names.node), one))
}

/** The container gets the node, the site and the files that they name, and never the whole folder with the admin's key. */
function planCompose(world: World): Change[] {
  const { file, folder } = world
  const { services, outside } = describeWholeNode(world)
  const mount = (source: string, isReadOnly: boolean) => ({
    type: 'bind',
    source,
    target: source,
    read_only: isReadOnly,
  })
  const volumes = [
    ...[names.node, names.site].map(name => mount(folder.at(name), false)),
    ...outside.map(name => mount(name, true)),
    ...[...new Set(listWorlds(world).flatMap(listVaultFolders))].map(name => mount(name, false)),
  ]
  const served = services
    .filter(({ role, settings }) => ['relayer', 'payments', 'desk', 'gas-payer'].includes(role) || 'lists' in settings)
    .map(({ settings }) => settings['listen'])
  const listens = [{ port: file.port }, ...served, file.site.listen].filter(Boolean).map(one => listenSchema.parse(one))
  const probe = `fetch('http://127.0.0.1:${file.port}/ready').then(({ ok }) => process.exit(ok ? 0 : 1))`
  const { uid, gid } = statSync(folder.has(names.node) ? folder.at(names.node) : folder.at())
  // JSON is YAML. Compose would take a single dollar sign for a variable.
  const value = (json: unknown) => JSON.stringify(json).replaceAll('$', () => '$$')
  const header = '# Written by `nexus deploy apply`.'
  const override = `${header}
services:
  node:
    user: "${uid}:${gid}"
    working_dir: ${value(folder.at())}
    volumes: !override ${value(volumes)}
    ports: !override ${value(listens.map(({ host, port }) => `${host}:${port}:${port}`))}
    healthcheck:
      test: ${value(['CMD', '/opt/nexus/node', '--eval', probe])}
`
  const main = `${header} Start it with: docker compose up --detach
name: nexus
include:
  - path: [operate/compose/compose.yaml, operate/node.yaml]
`
  return [...planFile(folder, 'operate/node.yaml', override), ...planFile(folder, 'compose.yaml', main)]
}

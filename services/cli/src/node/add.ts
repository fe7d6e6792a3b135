import { existsSync, mkdirSync } from 'node:fs'
import path from 'node:path'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { readPath } from '@nexus/deploy/apply/overlay'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { DEFAULT_PORT } from '@nexus/payments/payouts/passkeys/role'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { type NodeConfig, nodeSchema, readNodeConfig } from '@nexus/runtime/node/config'
import type { Role } from '@nexus/runtime/node/role'
import { NODE_FILE, parseConfig } from '@nexus/runtime/service/config'
import { run } from '../run.ts'
import { roles, servicesOf, wordsFor } from './roles.ts'

interface Options {
  dir: string
  name?: string
}

/** Adds a service to `node.json`, and makes both if need be. */
export async function add(service: string, given: string[], { dir, name = service }: Options): Promise<void> {
  const role = roles[service]
  if (!role)
    throw inputError('no-such-service', `there is no service "${service}": choose ${Object.keys(roles).join(', ')}`)
  const at = given.indexOf('--config')
  const existing = at < 0 ? undefined : given[at + 1]
  if (existing !== undefined) await addExisting(role, existing, given.toSpliced(at, 2), { dir, name })
  else
    await addNew(role, { dir, name }, async folder => {
      if (!role.create)
        throw inputError('usage', `"${name}" needs a configuration: write ${role.file} and add --config ${role.file}`)
      await run([...role.create, '--dir', folder, ...choosePort(role, dir), ...given])
      if (process.exitCode) throw inputError('not-added', `${name} could not be set up, for the reason above`)
    })
  if (existing !== undefined || !given.includes('--json'))
    process.stdout.write(`\n${name} belongs to the node now. Run all its services: nexus node run --dir ${dir}\n`)
}

/** A gas payer's default port is that of a network's first observatory. The user's own --listen comes later, and wins. */
function choosePort(role: Role, dir: string): string[] {
  if (role !== roles['gas-payer'] || !existsSync(path.join(dir, NODE_FILE))) return []
  const config = readNodeConfig(dir)
  const taken = servicesOf(dir, config).map(({ configFile }) =>
    configFile && existsSync(configFile) ? readPath(readSettings(configFile), ['listen', 'port']) : undefined,
  )
  if (!taken.includes(DEFAULT_PORT)) return []
  let port = DEFAULT_PORT - portOffsets.observatories + portOffsets.gasPayer
  while (taken.includes(port)) port++
  return ['--listen', `${port}`]
}

/** @param create makes the folder of the service. @returns its result */
export async function addNew<T>(role: Role, to: Required<Options>, create: (folder: string) => Promise<T>): Promise<T> {
  const words = wordsFor(role, path.join(to.name, role.file))
  withService(to, words) // no key is made for a service that cannot be added
  mkdirSync(to.dir, { recursive: true, mode: 0o700 })
  const created = await create(path.join(to.dir, to.name))
  await register(to, words)
  return created
}

async function addExisting(role: Role, configFile: string, more: readonly string[], to: Required<Options>) {
  if (!existsSync(configFile)) throw inputError('no-file', `there is no file ${configFile}`, { file: configFile })
  await register(to, [...wordsFor(role, path.resolve(configFile)), ...more])
}

async function register(to: Required<Options>, words: readonly string[]): Promise<void> {
  const text = `${JSON.stringify(withService(to, words), null, 2)}\n`
  mkdirSync(to.dir, { recursive: true, mode: 0o700 })
  await writeFileDurably(path.join(to.dir, NODE_FILE), new TextEncoder().encode(text), 0o600)
}

/** `node.json` as its owner wrote it, with one more service. @throws NexusError `name-taken`, `bad-config` */
function withService({ dir, name }: Required<Options>, words: readonly string[]) {
  const file = path.join(dir, NODE_FILE)
  const isNew = !existsSync(file)
  if (!isNew && Object.hasOwn(readNodeConfig(dir).roles, name))
    throw inputError('name-taken', `${dir} already has a service "${name}": give this one another --name`, { name })
  const before: Partial<NodeConfig> = isNew ? {} : readSettings(file)
  const config = { ...before, roles: { ...before.roles, [name]: words } }
  parseConfig(config, nodeSchema, file)
  return config
}

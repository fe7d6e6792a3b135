import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { NODE_FILE, parseConfig } from '@nexus/runtime/config'
import { type NodeConfig, nodeSchema, readNodeConfig } from '@nexus/runtime/node/config'
import type { Role } from '@nexus/runtime/node/role'
import { run } from '../run.ts'
import { roles, wordsFor } from './roles.ts'

interface Options {
  dir: string
  name?: string
}

/** Adds a service to `node.json`, and makes both if need be. */
export async function add(service: string, given: string[], { dir, name = service }: Options): Promise<void> {
  const role = roles[service]
  if (!role)
    throw inputError('no-such-service', `there is no service "${service}": choose ${Object.keys(roles).join(', ')}`)
  const written = existsSync(path.join(dir, NODE_FILE)) ? readNodeConfig(dir) : undefined
  if (written?.roles[name])
    throw inputError('name-taken', `${dir} already has a service "${name}": give this one another --name`, { name })
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  const words = await setUp(role, { dir, name, given })
  const file = path.join(dir, NODE_FILE)
  // as its owner wrote it
  const before = written ? (JSON.parse(readFileSync(file, 'utf8')) as Partial<NodeConfig>) : {}
  const config = { ...before, roles: { ...before.roles, [name]: words } }
  parseConfig(config, nodeSchema, file)
  writeFileSync(file, `${JSON.stringify(config, null, 2)}\n`, { mode: 0o600 })
  process.stdout.write(`\n${name} belongs to the node now. Run all its services: nexus node run --dir ${dir}\n`)
}

/** @returns the words of the command that runs the service from the node's folder */
async function setUp(role: Role, { dir, name, given }: { dir: string; name: string; given: string[] }) {
  const at = given.indexOf('--config')
  const existing = given[at + 1]
  if (at >= 0 && existing !== undefined) {
    if (!existsSync(existing)) throw inputError('no-file', `there is no file ${existing}`, { file: existing })
    return [...wordsFor(role, path.resolve(existing)), ...given.toSpliced(at, 2)]
  }
  if (!role.create)
    throw inputError('usage', `"${name}" needs a configuration: write ${role.file} and add --config ${role.file}`)
  await run([...role.create, '--dir', path.join(dir, name), ...given])
  if (process.exitCode) throw inputError('not-added', `${name} could not be set up, for the reason above`)
  return wordsFor(role, path.join(name, role.file))
}

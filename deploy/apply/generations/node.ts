/** One node runs the services of all generations. */
import { generationFolder, generationOf } from '@nexus/chain/generations'
import { isTrial } from '../addresses.ts'
import { mergeSettings } from '../overlay.ts'
import { listMemberUrls } from '../payments/services.ts'
import { configName, getCommand } from '../service.ts'
import { describeNode } from '../services.ts'
import { listWorlds, type World } from '../world.ts'
import { suffixOf } from './file.ts'

/** @returns the services under their names in the node */
export function describeWholeNode(world: World) {
  const [first = world, ...later] = listWorlds(world)
  const { services, node, outside } = describeNode(first)
  const added = later.flatMap(one => {
    const generation = generationOf(one.manifest)
    const suffix = suffixOf(generation)
    const own = describeNode(one)
    outside.push(...own.outside)
    Object.assign(node.endpoints, own.node.endpoints) // a mirror can belong to a later generation only
    return own.services.map(service => {
      const name = service.name.includes(suffix) ? service.name : `${service.name}${suffix}`
      const command = getCommand(service).with(-1, `${generationFolder(generation)}/${configName(service)}`)
      services.push({ ...service, name })
      return { roles: { [name]: command }, revisions: { [name]: own.node.revisions[service.name] } }
    })
  })
  if (!isTrial(world.file.site.url))
    node.roles.site?.push(...listMemberUrls(services).flatMap(url => ['--member', url]))
  return { services, node: mergeSettings(node, ...added), outside: [...new Set(outside)] }
}

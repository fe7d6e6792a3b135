/** A mirror follows a new committee only when the one that it knows has signed the hand-over. So that one's relayers must keep running. */
import path from 'node:path'
import { withChainErrors } from '@nexus/actions/reading'
import { evidenceMirrorAbi } from '@nexus/chain/abi/EvidenceMirror'
import { listMirrors, type NamedMirror } from '@nexus/chain/mirrors'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { readCommittee } from '../../mirror/route.ts'
import { names } from '../folder.ts'
import type { Members } from '../members.ts'
import { configName } from '../service.ts'
import { type MirrorWorld, openSecondChain } from './endpoints.ts'

/** A former operator of yours whose signature a mirror may still need. */
export interface Witness {
  name: string
  mirror: string
}

interface CommitteeWorld extends MirrorWorld, Pick<Members, 'former'> {
  inForce: { version: number } | undefined
  /** The members of the committee in force, and of the last one that was announced. */
  serving: ReadonlySet<string>
}

export const isOutage = (error: unknown): error is NexusError =>
  error instanceof NexusError && error.exitCode === ExitCode.tryAgain

/** The node names the services of later generations otherwise than their folders, so this goes by the file that a role reads. */
function isRunning({ fileName, folder }: CommitteeWorld, name: string): boolean {
  const node = path.resolve(path.dirname(fileName), names.node)
  if (!folder.has(node, NODE_FILE)) return false
  const own = folder.at(names.node, configName({ name, role: 'relayer' }))
  return Object.values(readNodeConfig(node).roles).some(words => words.some(word => path.resolve(node, word) === own))
}

/** Only those that the node still runs are listed: a retired relayer may have lost its port to another. */
export async function listWitnesses(world: CommitteeWorld): Promise<Witness[]> {
  const mirrors = listMirrors(world.manifest)
  if (mirrors.length === 0) return []
  const leavers = world.former.filter(
    ({ name, registration }) => !world.serving.has(registration.operator) && isRunning(world, name),
  )
  if (leavers.length === 0) return []
  const lists = mirrors.map(async mirror => {
    const needed = await listNeeded(world, mirror)
    return leavers
      .filter(({ registration }) => needed.has(registration.operator))
      .map(({ name }) => ({ name, mirror: mirror.name }))
  })
  return (await Promise.all(lists)).flat()
}

/** Lists the members of the committee that the mirror knows, and of all later ones. */
async function listNeeded(world: CommitteeWorld, { name, mirror, firstCommittee }: NamedMirror): Promise<Set<string>> {
  const needed = new Set<string>()
  const entry = world.file.mirrors?.[name]
  if (!entry) return needed
  const known = await withChainErrors(async () => {
    const client = await openSecondChain(world, name, entry)
    if (!(await client.getCode({ address: mirror }))) return undefined
    return client.readContract({ address: mirror, abi: evidenceMirrorAbi, functionName: 'committee' })
  }).catch((error: unknown) => {
    if (isOutage(error)) return undefined // nobody leaves while the mirror cannot be read
    throw error
  })
  for (let version = world.inForce?.version ?? 0; version >= firstCommittee; version--) {
    const { operators, hash } = await readCommittee(world, version)
    for (const operator of operators) needed.add(operator.toLowerCase())
    if (hash === known) break
  }
  return needed
}

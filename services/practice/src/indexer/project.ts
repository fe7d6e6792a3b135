import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { newFolder } from '@nexus/runtime/files/new-folder'
import type { Deployment } from '@nexus/subgraph/addresses'
import { createProject } from '@nexus/subgraph/project'

/** Writes a deployment's subgraph into a new folder, as a project for graph-cli. @throws NexusError `folder-not-empty` */
export async function writeProject(
  target: string,
  deployment: Deployment,
  network: string,
): Promise<{ folder: string; contracts: string[] }> {
  const { files, contracts } = createProject(deployment, network)
  const [folder] = await newFolder(target, temporary => {
    for (const [name, text] of files) {
      const file = path.join(temporary, name)
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, text)
    }
  })
  return { folder, contracts }
}

import { existsSync, globSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { Interface, type InterfaceAbi } from 'ethers'
import type { Facts } from './fact.ts'
import { fileOf, importerIn } from './resolve.ts'

/** Every constructor, function, event and error of each contract, as Solidity writes it. */
export async function abisOf(root: string): Promise<Facts> {
  const folder = path.dirname(fileOf(importerIn(root), '@nexus/chain/abi/EvidenceRegistry') ?? '')
  const found = await Promise.all(
    globSync('*.ts', { cwd: folder })
      .sort()
      .map(async file => {
        const module: Record<string, InterfaceAbi> = await import(pathToFileURL(path.join(folder, file)).href)
        const lines = Object.values(module).flatMap(abi => new Interface(abi).format())
        return lines.map(line => [`${path.basename(file, '.ts')}: ${line}`, { is: 'in its ABI' }] as const)
      }),
  )
  // Networks keep their component registry, so the product has what only earlier ones answer.
  const capping = fileOf(importerIn(root), '@nexus/chain/capping-registry')
  const earlier: InterfaceAbi =
    capping && existsSync(capping) ? (await import(pathToFileURL(capping).href)).cappingRegistryAbi : []
  const kept = new Interface(earlier)
    .format()
    .map(line => [`ComponentRegistry: ${line}`, { is: 'in its ABI' }] as const)
  return Object.fromEntries([...found.flat(), ...kept])
}

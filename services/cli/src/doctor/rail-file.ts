import path from 'node:path'
import { namesVersion } from '@nexus/cover/marketplace/registry'
import { listPackEntries, resolvePlaybooks } from '@nexus/cover/playbooks/resolve'
import { findPlaybookRisks } from '@nexus/cover/playbooks/risks'
import { findSectorPack } from '@nexus/cover/playbooks/sectors'
import { parseRailFile, withOwnIds } from '@nexus/deploy/rail/input'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { type Finding, warning } from '@nexus/runtime/doctor/finding'
import { zeroAddress } from 'viem'

/** Names what the covers and plans of a rail's file risk. It needs no chain. @throws NexusError if the file is wrong */
export async function examineRailFile(name: string, text: string): Promise<Finding[]> {
  const file = parseRailFile(withOwnIds(JSON.parse(text), name), name)
  const entries = listPackEntries(file)
  const listed = entries.find(pack => namesVersion(pack.name))
  if (listed)
    throw inputError('bad-playbook', `${name} needs ${listed.name} from a network: run \`nexus rail plan ${name}\``)
  const book = resolvePlaybooks(
    loadCatalogue(),
    file,
    entries.flatMap(pack => findSectorPack(pack.name, { features: file.features, hash: pack.hash }) ?? []),
  )
  const year = file.year ?? new Date().getUTCFullYear()
  const context = { railName: file.name, register: zeroAddress, feePercent: 0, folder: path.dirname(name), year }
  const findings: Finding[] = []
  for (const playbook of Object.keys(book.playbooks))
    for (const found of (await findPlaybookRisks(book, playbook, context)).warnings)
      findings.push(
        warning('designs', `${name}, ${playbook}: ${found}`, `Edit it, and run \`nexus rail plan ${name}\`.`),
      )
  return findings
}

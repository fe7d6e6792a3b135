import { readdir, readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { inputError, NexusError } from '@nexus/kit/errors'
import { decodeText } from '@nexus/kit/tables/text'
import { type Finding, good, unknown, warning } from '@nexus/runtime/finding'

const CHECK = 'designs'
const MAX_DESIGN_BYTES = 16 * 1024 * 1024

/** Names the designs in a folder whose reader has known faults. @param folder default: the current one, and then silence if it has none */
export async function examineDesigns(folder: string | undefined): Promise<Finding[]> {
  const names = await readdir(folder ?? '.').catch((error: Error) => {
    if (folder === undefined) return []
    throw inputError('cannot-read', `cannot read the folder ${folder}: ${error.message}`)
  })
  const findings: Finding[] = []
  let count = 0
  for (const name of names.filter(one => /\.json$/i.test(one)).sort()) {
    const file = path.join(folder ?? '.', name)
    const text = await readIfDesign(file)
    if (text === null) continue
    count++
    findings.push(...(await examineDesign(file, text)))
  }
  if (findings.length > 0 || (count === 0 && folder === undefined)) return findings
  return [good(CHECK, `${count} found, and none has a reader with known faults`)]
}

async function readIfDesign(file: string): Promise<string | null> {
  try {
    const found = await stat(file)
    if (!found.isFile() || found.size > MAX_DESIGN_BYTES) return null
    const { text } = decodeText(await readFile(file))
    const { name, limit, station, places } = JSON.parse(text)
    return name && limit && (station || places) ? text : null
  } catch {
    return null // a folder has many other files
  }
}

async function examineDesign(file: string, text: string): Promise<Finding[]> {
  // Most folders have no design, and need none of this code.
  const { loadCatalogue } = await import('@nexus/evidence/packs/catalogue')
  const { designSources } = await import('@nexus/cover/backtest/node/load-study')
  const { readDesign } = await import('@nexus/cover/design/design')
  const { listDesignFaults, upgradeAdvice } = await import('@nexus/cover/design/reader-faults')
  try {
    const catalogue = loadCatalogue()
    const design = readDesign(text, file, designSources(file, catalogue))
    const faults = listDesignFaults(catalogue, design).join('; it ')
    return faults === '' ? [] : [warning(CHECK, `${file}: its reader ${faults}`, `${upgradeAdvice(design)}.`)]
  } catch (error) {
    if (error instanceof NexusError) return [unknown(CHECK, `not checked: ${error.message}`)]
    throw error
  }
}

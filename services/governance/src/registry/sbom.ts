import { readFile } from 'node:fs/promises'
import { type Advice, orByInput } from '@nexus/kit/remedies'

/** CycloneDX and SPDX, as JSON, XML or tags. */
const FORMAT = /cyclonedx|spdx/i
const ENTRY = /"name"\s*:|<(?:\w+:)?name>|^[ \t-]*(?:Package|File)?Name:/im

/** Warns of a file that is no bill of materials. Released commands took any file, so it refuses none. */
export async function checkSbom(file: string): Promise<Advice[]> {
  const text = (await readFile(file, 'latin1')).replaceAll('\0', '') // PowerShell writes UTF-16
  if (FORMAT.test(text) && ENTRY.test(text)) return []
  return [
    {
      reason: `${file} names no component in CycloneDX or SPDX, and its hash cannot be changed later: make one with \`npm sbom\``,
      remedies: [orByInput('leave out', 'sbom', ' for an installed pack')],
    },
  ]
}

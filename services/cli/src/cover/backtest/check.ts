import { existsSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import {
  CERTIFICATE_VERSION,
  type Certificate,
  createCertificate,
  differences,
} from '@nexus/cover/backtest/certificate'
import { loadStudy } from '@nexus/cover/backtest/node/load-study'
import { backtestReports } from '@nexus/cover/backtest/run'
import type { WrittenDesign } from '@nexus/cover/design/schema'
import { inputError, verificationError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { parseJson, readDocument } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'

/** Repeats what a certificate says, from the histories beside it. @throws NexusError `differs` (exit 3) */
export async function check(file: string, { json }: { json?: true }): Promise<void> {
  const known = certificateIn(file, parseJson(file, await readDocument(file)))
  const design = besideCertificate(file, known.design)
  const study = await loadStudy(JSON.stringify(design), file)
  const reports = await backtestReports(study)
  const found = differences(known, JSON.parse(JSON.stringify(createCertificate(known.design, reports))))
  if (found.length > 0)
    throw verificationError('differs', [`${file} cannot be repeated:`, ...found.slice(0, MAX_SHOWN)].join('\n'), {
      differences: found,
    })
  emit(json === true, { certificate: file, repeated: true, covers: known.covers.map(({ name }) => name) }, () =>
    [
      `${printable(file)} is right: the same measurements give the same payouts`,
      ...known.covers.map(
        ({ name, history, expectedLoss }) =>
          `${printable(name)}: ${printable(history.file)}, expected loss ${expectedLoss}, SHA-256 ${history.sha256}`,
      ),
    ].join('\n'),
  )
}

const MAX_SHOWN = 10

function certificateIn(file: string, json: unknown): Certificate {
  const known = json as Partial<Certificate> | null
  if (known?.certificate === 'nexus cover' && known.version === CERTIFICATE_VERSION && Array.isArray(known.covers))
    return known as Certificate
  throw inputError('bad-certificate', `${file} is not a certificate that \`nexus cover backtest --out\` wrote`, {
    file,
  })
}

/** A certificate can be sent with its histories in one folder, whatever folders they were in. */
function besideCertificate(file: string, design: WrittenDesign): WrittenDesign {
  const found = (path: string) => (existsSync(resolve(dirname(file), basename(path))) ? basename(path) : path)
  const { station, places, fallback } = design
  if (station !== undefined)
    return {
      ...design,
      station: found(`${station}`),
      ...(fallback?.history === undefined ? {} : { fallback: { ...fallback, history: found(`${fallback.history}`) } }),
    }
  if (!Array.isArray(places)) return design
  return { ...design, places: places.map(place => ({ ...place, station: found(`${place.station ?? place.name}`) })) }
}

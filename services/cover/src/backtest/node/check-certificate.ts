import { existsSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { inputError, verificationError } from '@nexus/kit/errors'
import type { WrittenDesign } from '../../design/schema.ts'
import { CERTIFICATE_VERSION, type Certificate, createCertificate, differences } from '../certificate.ts'
import { backtestReports } from '../run.ts'
import { loadStudy } from './load-study.ts'

const MAX_SHOWN = 10

/** Repeats the back-test of a certificate, from the histories beside its file. @throws NexusError `bad-certificate`; `differs` (exit 3) */
export async function checkCertificate(json: unknown, file: string): Promise<Certificate> {
  const known = parseCertificate(file, json)
  const study = await loadStudy(JSON.stringify(besideCertificate(file, known.design)), file)
  const repeated = createCertificate(known.design, await backtestReports(study))
  const found = differences(known, JSON.parse(JSON.stringify(repeated)))
  if (found.length === 0) return known
  throw verificationError('differs', [`${file} cannot be repeated:`, ...found.slice(0, MAX_SHOWN)].join('\n'), {
    differences: found,
  })
}

function parseCertificate(file: string, json: unknown): Certificate {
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

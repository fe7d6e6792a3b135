import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { readDocument } from '@nexus/evidence/aep/pack'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { unzipPack } from '@nexus/evidence/aep/zip'
import type { Conformity } from '@nexus/evidence/conformance/conformity'
import { checkResults, refuseUnknown, resultsIn } from '@nexus/evidence/conformance/results'
import { checkSectorPack } from '@nexus/evidence/conformance/sector'
import { checkSource, sourceSchema } from '@nexus/evidence/conformance/source'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import { bad, good } from '@nexus/runtime/doctor/finding'
import type { Command } from 'commander'
import { groupChecks } from '../aep/check-groups.ts'
import { load } from '../aep/verify.ts'
import { action, build, group } from '../shared/define.ts'
import { flag, jsonOption, optional, required } from '../shared/fields.ts'
import { emitFindings } from '../shared/findings.ts'
import { vocabulary } from '../vocabulary/command.ts'
import { add } from './add.ts'
import { checkMarketPack, isMarketPack } from './check-market.ts'
import { find } from './find.ts'
import { newPack } from './new.ts'
import { publish } from './publish.ts'

const check = action({
  description:
    'Check whether a marketplace pack, a sector pack, a described source, an evidence pack, or the results of another implementation of our formats conforms, and to which level',
  example: 'packs/flood',
  args: {
    path: required(
      'path',
      'A folder with pack.json, or its zip; an evidence pack; what `nexus source new --json` printed; or files named as those in standards/vectors, with your results',
    ),
  },
  options: {
    code: optional('folder', 'Folder with the models and sources of a sector pack (default: oracles beside packs)'),
    live: flag('Marketplace pack: also ask its sources, and compare their answers with their descriptions'),
    login: optional('file', 'With --live: a file with your token, for a source that takes one'),
    out: optional('file', 'Marketplace pack: write its zip here, if it passes'),
    ...jsonOption,
  },
  async run({ path, code, json, ...options }) {
    if (!existsSync(path)) throw inputError('cannot-read', `${path} does not exist`, { path })
    if (options.out !== undefined || options.live || (await isMarketPack(path))) {
      const { findings, isComplete } = await checkMarketPack(path, options)
      return emitFindings(json === true, findings, { isComplete })
    }
    const { findings, level } = await checkConformance(path, code)
    const ok = findings.every(({ state }) => state !== 'bad')
    emitFindings(json === true, ok && level !== null ? [...findings, good('level', level)] : findings)
  },
})

export const command = (): Command =>
  build(
    'pack',
    group('Make, check, publish, find and add packs', { new: newPack, check, publish, find, add, vocabulary }),
  )

async function checkConformance(path: string, code: string | undefined): Promise<Conformity> {
  const isFolder = statSync(path).isDirectory()
  if (isFolder && existsSync(join(path, 'pack.json'))) return checkSectorPack(path, code, loadCatalogue())
  if (isFolder ? existsSync(join(path, 'claims.json')) : path.endsWith('.zip')) return checkEvidence(path)
  const results = resultsIn(path)
  if (results.length > 0) return checkResults(results)
  const source = isFolder ? undefined : sourceSchema.safeParse(jsonIn(path))
  return source?.success ? checkSource(path, source.data, loadCatalogue()) : refuseUnknown(path)
}

async function checkEvidence(path: string): Promise<Conformity> {
  const pack = await load(path)
  const { checks } = await verifyAndRecompute(pack)
  const findings = checks
    .filter(({ ok }) => !ok)
    .map(({ check, expected, actual }) =>
      bad(check, `${actual.slice(0, 100)}: expected ${expected.slice(0, 100)}`, 'Compare with standards/aep.md.'),
    )
  if (findings.length > 0) return { findings, level: null }
  const { eql } = readDocument(pack instanceof Uint8Array ? unzipPack(pack) : pack, 'claims.json')
  return {
    findings: [good('evidence', groupChecks(checks).join(' · '))],
    level: `evidence level ${eql}, once a quorum has anchored it`,
  }
}

function jsonIn(path: string): unknown {
  try {
    return readJsonFile(path)
  } catch {
    return undefined
  }
}

/** The steps that read an evidence pack. Node and browsers share them. */
import type { NEWER_CODE } from '@nexus/evidence/aep/documents'
import { eqlOf } from '@nexus/evidence/aep/eql'
import type { readDocument } from '@nexus/evidence/aep/pack'
import { listStatedSources, statedSourceText } from '@nexus/evidence/aep/stated-sources'
import { isIndexFeed } from '@nexus/evidence/indices/mark'
import { canonicalBytes, sha256Hex } from '@nexus/kit/canonical'
import { verificationError } from '@nexus/kit/errors'
import type { EvidenceFacts } from './facts.ts'
import type { stationsOf } from './stations.ts'
import type { EvidenceStep } from './step.ts'

export interface PackStepsDeps {
  readDocument: typeof readDocument
  compareStations: typeof stationsOf
}

/** Only its type is imported: that module brings the schema validator. */
const NEWER: typeof NEWER_CODE = 'newer code'

const unixSeconds = (time: string) => Date.parse(time) / 1000

export function createPackSteps({ readDocument, compareStations }: PackStepsDeps) {
  /** The pack has the root that was anchored, and claims what was anchored. */
  const root: EvidenceStep = async facts => {
    const [{ feedId, value, from, to, sequence, eql, flags }, { files, verification }] = [
      await facts.anchor(),
      await facts.pack(),
    ]
    const failed = verification.checks.filter(({ check, ok }) => !ok && !check.startsWith('signatures/'))
    const problems = failed.map(({ check, actual }) => `${check}: ${actual}`)
    const expected = { aepId: facts.aepId, feedId, value: `${value}`, from, to, sequence, eql, flags }
    if (!files || verification.aepId === null) return { expected, actual: { aepId: null }, problems }
    const claims = readDocument(files, 'claims.json')
    const window = { from: unixSeconds(claims.window.from), to: unixSeconds(claims.window.to) }
    const { index, ...said } = claims
    const claimed = { value: index.scaled, ...window, sequence: said.sequence, eql: said.eql, flags: said.flags }
    return { expected, actual: { aepId: verification.aepId, feedId: said.feedId, ...claimed }, problems }
  }

  async function filesOf(facts: EvidenceFacts) {
    const { files, verification } = await facts.pack()
    const broken = verification.checks.find(({ check, ok }) => !ok && (check === 'zip' || check.endsWith('.json')))
    if (!files || (broken && !broken.check.includes('/')))
      throw verificationError('bad-pack', `${broken?.check}: ${broken?.actual}`, { ...broken })
    return files
  }

  /**
   * The raw bytes are those that were sealed; the sealed parser reads the same observations from them; the level is earned.
   * The tables of an index over rails are those that the chain gives.
   */
  const inputs: EvidenceStep = async facts => {
    const [files, { spec }, { eql }] = [await filesOf(facts), await facts.feed(), await facts.anchor()]
    const claims = readDocument(files, 'claims.json')
    const model = readDocument(files, 'model.json')
    const { inputs: listed } = readDocument(files, 'inputs.json')
    const { assumptions } = readDocument(files, 'assumptions.json')
    const present = [...files].filter(([name]) => name.startsWith('inputs/'))
    const { usedObservations } = await facts.recomputed()
    const stations = await compareStations(facts, present)
    const members = isIndexFeed(spec) ? await (await import('./members.ts')).compareMembers(facts, files) : null
    const hashOf = (observations: unknown) => sha256Hex(canonicalBytes(observations))
    return {
      expected: {
        files: Object.fromEntries(listed.map(({ name, sha256 }) => [`inputs/${name}`, sha256])),
        parser: spec.source.codeHash,
        observations: hashOf(claims.observations),
        level: eql,
        ...stations.expected,
        ...members?.expected,
      },
      actual: {
        files: Object.fromEntries(present.map(([name, bytes]) => [name, sha256Hex(bytes)])),
        parser: model.source.codeHash,
        observations: hashOf(usedObservations),
        level: eqlOf({ inputs: listed, claims, model }),
        ...stations.actual,
        ...members?.actual,
      },
      note: members?.note ?? listStatedSources(spec, listed, assumptions).map(statedSourceText).join('; '),
      problems: members?.problems ?? [],
    }
  }

  /** The model in the pack, run on the inputs in the pack, gives the value that was anchored. */
  const index: EvidenceStep = async facts => {
    const [{ value }, { spec }, files, recomputed] = [
      await facts.anchor(),
      await facts.feed(),
      await filesOf(facts),
      await facts.recomputed(),
    ]
    const { model } = readDocument(files, 'model.json')
    const { scaled, decimals } = recomputed.index
    const doubts = readDocument(files, 'assumptions.json').assumptions.filter(({ subject }) => subject === NEWER)
    return {
      expected: {
        model: `${spec.model}@${spec.modelVersion}`,
        code: spec.modelCodeHash,
        value: `${value}`,
        decimals: spec.decimals,
      },
      actual: { model: `${model.id}@${model.version}`, code: model.codeHash, value: scaled, decimals },
      note: [
        `${recomputed.index.value ?? 'missing'}${recomputed.index.time ? `, decided at ${recomputed.index.time}` : ''}`,
        ...doubts.map(({ statement }) => `newer code disagrees: ${statement}`),
      ].join('; '),
    }
  }

  return { root, inputs, index }
}

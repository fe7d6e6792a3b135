import { printable } from '@nexus/kit/printable'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import type { Catalogue } from '../packs/catalogue.ts'
import { parseFeedSetting } from '../packs/clause-rules.ts'
import { clauseProblems, listParameters } from '../packs/clauses.ts'
import type { PackManifest } from '../packs/manifest.ts'
import { vocabularyProblems } from '../packs/vocabulary.ts'

/** Checks the vocabulary and the clauses of a pack. */
export function standardsFindings(pack: PackManifest, catalogue: Pick<Catalogue, 'packs'>): Finding[] {
  const malformed = clauseProblems(pack)
  return [
    ...toFindings(
      good('vocabulary', 'no unit contradicts its term'),
      vocabularyProblems(pack),
      'Use the unit of the term, or define a term with another name: see standards/vocabulary.md.',
    ),
    ...toFindings(
      good('clauses', pack.clauses?.length ? 'each names the rule that enforces it' : 'none beside the common ones'),
      malformed.length > 0 ? malformed : findUnknownSettings(pack, [pack, ...catalogue.packs()]),
      'Correct the clause: standards/clauses.md lists its fields and rules.',
    ),
  ]
}

const toFindings = (passed: Finding, problems: readonly string[], remedy: string): Finding[] =>
  problems.length === 0 ? [passed] : problems.map(problem => bad(passed.check, printable(problem), remedy))

/** A clause on a misspelt setting would never be part of any wording. */
function findUnknownSettings({ clauses = [] }: PackManifest, packs: readonly PackManifest[]): string[] {
  const schemas = {
    model: packs.flatMap(({ models }) => models.map(({ params }) => params)),
    source: packs.flatMap(({ sources }) => sources.map(({ options }) => options)),
  }
  return clauses.flatMap(clause =>
    listParameters(clause).flatMap(name => {
      const setting = parseFeedSetting(name)
      if (!setting || schemas[setting.of].some(({ properties = {} }) => Object.hasOwn(properties, setting.key)))
        return []
      return `clause ${clause.id}: no ${setting.of} has the setting "${setting.key}"`
    }),
  )
}

/** The names that applicants gave their projects, and which of them are alike. */
import { type Applicant, nameKey } from '@nexus/funding/chain/applicants'
import { dossierOf, parseDossier } from '@nexus/funding/chain/dossier'
import type { Application } from '@nexus/funding/chain/round'
import { printable } from '@nexus/kit/printable'
import { keepOnce, useRead } from '../ui/read.ts'
import { readDossierText } from './dossier.ts'
import { useRoundWords } from './words.ts'

type Document = Pick<Application, 'uri' | 'dossierHash'>

const readText = ({ uri, dossierHash }: Document) =>
  keepOnce(`document ${dossierHash} ${uri}`, () => readDossierText(uri, dossierHash))

/** Undefined while it loads; null if it is not there, or is not the one whose hash is on chain. */
export const useApplicationText = (one: Document) =>
  useRead(`application ${one.dossierHash} ${one.uri}`, () => readText(one)).data

/** Names that are on chain are there at once. Those in the site's copies of dossiers follow. */
export function useNames(applicants: readonly Applicant[]) {
  const { say } = useRoundWords()
  const { data: texts } = useRead(`names ${applicants.map(one => one.applicant + one.dossierHash).join()}`, () =>
    Promise.all(applicants.map(readText)),
  )
  const dossiers = new Map(applicants.map((one, n) => [one, texts ? parseDossier(texts[n] ?? null) : dossierOf(one)]))
  const names = new Map([...dossiers].map(([one, { name }]) => [one, name]))
  const alike = new Map<string, Applicant[]>()
  for (const [one, name] of names) if (name) alike.set(nameKey(name), [...(alike.get(nameKey(name)) ?? []), one])
  return {
    nameOf(one: Applicant): string {
      const name = names.get(one)
      if (name) return printable(name)
      return one.projectId === null ? say('application.unnamed') : say('project.unnamed', { number: one.projectId })
    },
    descriptionOf: (one: Applicant) => dossiers.get(one)?.description ?? null,
    /** As the project wrote it, for `withNames`; null if it cannot be read. */
    ofProject: (projectId: number) => [...names].find(([one]) => one.projectId === projectId)?.[1] ?? null,
    ofDossier: (hash: string) => [...names].find(([one]) => one.dossierHash === hash)?.[1] ?? null,
    /** The others with its name, and whether they applied before it. A copy that was not accepted casts no doubt on a project. */
    namesakesOf(one: Applicant) {
      const all = alike.get(nameKey(names.get(one) ?? '')) ?? []
      const counts = (other: Applicant) =>
        other !== one && (other.status === 'accepted' || (other.status === 'waiting' && one.projectId === null))
      return all.flatMap((other, n) => (counts(other) ? { other, isEarlier: n < all.indexOf(one) } : []))
    },
  }
}

export type Names = ReturnType<typeof useNames>

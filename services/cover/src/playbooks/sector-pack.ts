/** Turns a pack's templates and its fragment into the entries that a rail's file can name. */
import type { Hex } from '@nexus/kit/canonical'
import type { z } from 'zod'
import type { OfferedTemplate } from '../marketplace/design.ts'
import { lookUp } from '../sheet/language.ts'
import type { Fragment } from './fragment.ts'
import type { writtenPlaybookSchema, writtenSignalSchema } from './schema.ts'

export type Asking<Entry> = Entry & { asks?: Readonly<Record<string, string>> | undefined }
type PackSignal = Asking<z.infer<typeof writtenSignalSchema>>
type PackPlaybook = Asking<z.infer<typeof writtenPlaybookSchema>>

export interface PackEntries {
  triedOn: string
  signals: Record<string, PackSignal>
  playbooks: Record<string, PackPlaybook>
}

export interface SectorPack extends PackEntries {
  name: string
  hash: Hex
}

export type NamedTemplate = Pick<OfferedTemplate, 'name' | 'template'> & { design?: PackPlaybook }

/** These settings say how a signal's table is read. All others belong to the index. */
const COLUMN_QUESTIONS: Readonly<Record<string, string>> = {
  value: 'Which column of the history has the values?',
  place: 'Which column names the place from which each value was seen?',
}
const COVER_QUESTIONS = {
  season: 'From which day to which does it run, such as "07-01..09-30"?',
  pays: 'At which index does it begin to pay, and at which does it pay all?',
  limit: 'For which sum insured is it priced, such as "1000 USD"?',
}
const HISTORY_QUESTION = { history: 'Which file has the measurements of past years?' }

const NO_FRAGMENT: Fragment = { triedOn: 'no data that its author names', signals: {}, playbooks: {} }

/** Each template is a cover of its name. Unless the fragment names another signal, it has its own, of the same name. */
export function createEntries(templates: readonly NamedTemplate[], fragment = NO_FRAGMENT): PackEntries {
  const signals: PackEntries['signals'] = { ...fragment.signals }
  const playbooks: PackEntries['playbooks'] = { ...fragment.playbooks }
  for (const { name, template, design } of templates) {
    const own = lookUp(fragment.playbooks, name)
    const signalName = own?.signal ?? name
    const signal = lookUp(signals, signalName)
    const sheet = template.namedDesign ?? template.design
    const { source, variable } = template
    const ask = (isColumn: boolean) =>
      Object.fromEntries(
        template.needs
          .filter(need => Object.hasOwn(COLUMN_QUESTIONS, need) === isColumn)
          .map(need => [`settings.${need}`, lookUp(COLUMN_QUESTIONS, need) ?? `What is "${need}" of its index?`]),
      )
    signals[signalName] = {
      variable,
      ...signal,
      ...(source && { feed: variable ? { source, variable } : { source } }),
      asks: { ...HISTORY_QUESTION, ...ask(true), ...signal?.asks },
    }
    playbooks[name] = {
      title: template.title,
      settings: template.settings,
      ...(sheet ?? { index: template.index, season: template.season }),
      ...design,
      ...own,
      kind: 'cover',
      signal: signalName,
      asks: { ...(!sheet && COVER_QUESTIONS), ...ask(false), ...own?.asks },
    }
  }
  return { triedOn: fragment.triedOn, signals, playbooks }
}

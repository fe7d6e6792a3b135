/** On a page, people know a project by its name alone. So a confirmation has that name in quotes, beside the account that is paid. */
import type { DeclaredAction } from '@nexus/actions/action'
import { nameValue, replaceValues } from '@nexus/actions/names'
import type { Message } from '@nexus/kit/message'
import type { Names } from './names.ts'

/** Null for a project whose name cannot be read. It keeps its number. */
type NameOf = (projectId: number) => string | null

/** An application has no number yet, so a sentence gives the hash of its text. */
const nameApplications = (message: Message, nameOf: (dossierHash: string) => string | null): Message =>
  replaceValues(message, (value, placeholder) =>
    placeholder === 'dossier' && typeof value === 'string' ? nameValue(nameOf(value), value) : undefined,
  )

export const nameProjects = (message: Message, nameOf: NameOf): Message =>
  replaceValues(message, (value, placeholder) =>
    placeholder === 'project' && typeof value === 'number' ? nameValue(nameOf(value), value) : undefined,
  )

/** The same action, whose sentences name their projects. */
export const withNames = (
  action: DeclaredAction,
  { ofProject, ofDossier }: Pick<Names, 'ofProject' | 'ofDossier'>,
): DeclaredAction => ({
  ...action,
  async plan(context, input) {
    const plan = await action.plan(context, input)
    const named = (sentence: Message) => nameApplications(nameProjects(sentence, ofProject), ofDossier)
    return { ...plan, calls: plan.calls.map(call => ({ ...call, sentence: named(call.sentence) })) }
  },
})

/** What a step finds when it compares a file with the world. */

export interface ChangeBy<Actor> {
  kind: 'change'
  text: string
  run(actor: Actor): Promise<unknown>
}

export interface Note {
  kind: 'permanent' | 'wait' | 'warning'
  text: string
}

export const wait = (text: string): Note => ({ kind: 'wait', text })
export const warning = (text: string): Note => ({ kind: 'warning', text })

export function listTexts(items: readonly Pick<ChangeBy<never> | Note, 'kind' | 'text'>[]) {
  const texts = (kind: string) => items.filter(item => item.kind === kind).map(({ text }) => text)
  return { changes: texts('change'), permanent: texts('permanent'), waits: texts('wait'), warnings: texts('warning') }
}

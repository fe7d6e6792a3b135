/** What the reviewer's dialogs for lists share: the opened table, and the rows that cannot be done. */

import type { RowProblem } from '@nexus/funding/review/batches'
import type { Message } from '@nexus/kit/message'
import type { ListOptions } from '@nexus/kit/tables/list'
import type { ListWarning } from '@nexus/kit/tables/sheets'
import { concat, keccak256, stringToBytes } from 'viem'
import { useSay } from '../../actions/say.ts'
import { useListFile } from '../../ui/list-file.tsx'
import { ListWarnings } from '../../ui/list-warnings.tsx'
import { useRoundWords } from '../words.ts'
import './lists.css'

/** `list.id` tells one file from another. A file with a bad row leaves no list. */
export function useList<Row>(label: string, read: (bytes: Uint8Array, options: ListOptions) => Row[]) {
  const { list, field, close } = useListFile(label, (bytes, options) => {
    const warnings: ListWarning[] = []
    const rows = read(bytes, { ...options, onWarning: warning => warnings.push(warning) })
    return { id: keccak256(concat([bytes, stringToBytes(options.sheet ?? '')])), rows, warnings }
  })
  const withWarnings = (
    <>
      {field}
      {list && <ListWarnings warnings={list.warnings} />}
    </>
  )
  return { list, field: withWarnings, close }
}

export interface Remarks {
  problems: readonly RowProblem[]
  warnings: readonly Message[]
  deferredCount: number
}

/** Puts into words all that a plan leaves undone. */
export function useRemarks(): (plan: Remarks) => string[] {
  const sayMessage = useSay()
  const { say } = useRoundWords()
  return ({ problems, warnings, deferredCount }) => [
    ...problems.map(({ line, account, reason }) =>
      say(line > 0 ? 'list.row' : 'list.account', { line, account, reason: sayMessage(reason) }),
    ),
    ...warnings.map(sayMessage),
    ...(deferredCount > 0 ? [say('list.deferred', { count: deferredCount })] : []),
  ]
}

export const Notes = ({ notes }: { notes: readonly string[] }) =>
  notes.length > 0 && (
    <div role="note" className="warning listed">
      {[...new Set(notes)].map(note => (
        <p key={note}>{note}</p>
      ))}
    </div>
  )

/** The choice that commands take as `--encoding`, for a table that is no list of people. */
import { useState } from 'react'
import { asksAboutList, ListProblem } from './list-file.tsx'
import { messageOf } from './message.ts'

/** Hands a chosen table on in UTF-8. If it is none, `problem` asks for its encoding. It also shows what `opened` throws. */
export function useEncodingChoice<Table extends { bytes: Uint8Array }>(opened: (table: Table) => unknown) {
  const [refused, setRefused] = useState<{ table: Table; encoding: string; error: unknown }>()
  async function open(table: Table, encoding = 'utf-8'): Promise<void> {
    try {
      const { toUtf8 } = await import('@nexus/kit/tables/table-text')
      await opened({ ...table, bytes: toUtf8(table.bytes, encoding) })
      setRefused(undefined)
    } catch (error) {
      setRefused({ table, encoding, error })
    }
  }
  const problem =
    refused &&
    (asksAboutList(refused.error) ? (
      <ListProblem
        error={refused.error}
        answers={refused}
        changed={({ encoding }) => void open(refused.table, encoding)}
      />
    ) : (
      <p role="alert">{messageOf(refused.error)}</p>
    ))
  return { open: (table: Table) => void open(table), problem }
}

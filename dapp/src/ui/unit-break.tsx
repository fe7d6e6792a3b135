import type { ReactNode } from 'react'

/** With large text, an amount breaks before its unit, and not inside it. */
export function withUnitBreak(value: ReactNode): ReactNode {
  const unitAt = typeof value === 'string' ? value.lastIndexOf('\u00a0') + 1 : 0
  if (typeof value !== 'string' || unitAt === 0) return value
  return (
    <>
      {value.slice(0, unitAt)}
      <wbr />
      {value.slice(unitAt)}
    </>
  )
}

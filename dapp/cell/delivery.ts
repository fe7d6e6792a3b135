/** Sends reports to the office whenever there is a connection. */
import { tryAgainError } from '@nexus/kit/errors'
import { documentId } from '@nexus/payments/formats/cash/documents'
import { makeReport, type VoucherBook } from '@nexus/payments/transfers/cash/phone'
import { useEffect, useRef } from 'react'
import type { Cell } from './context.ts'

const RETRY_MS = 60_000
const TIMEOUT_MS = 30_000

/** Only the report's own ID counts as a receipt: the sign-in page of a hotspot answers 200 too. @throws NexusError `not-sent` */
export async function deliver({ phone, change }: Cell, book: VoucherBook): Promise<void> {
  if (book.list.reportTo === null) return
  const report = makeReport(phone, book)
  try {
    const answer = await fetch(book.list.reportTo, {
      method: 'POST',
      body: JSON.stringify(report),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
    const { stored, message } = await answer.json()
    if (stored !== documentId(report)) throw new Error(message)
  } catch (cause) {
    throw tryAgainError('not-sent', 'the office did not confirm the report', {}, cause)
  }
  await change(({ delivered }) => {
    delivered[book.id] = Math.max(delivered[book.id] ?? 0, report.log.length)
  })
}

export function useDelivery(cell: Cell): void {
  const latest = useRef(cell)
  latest.current = cell
  useEffect(() => {
    const sendNew = () => {
      const { books, delivered } = latest.current.phone
      for (const book of books)
        if (book.log.length > (delivered[book.id] ?? 0)) deliver(latest.current, book).catch(console.warn) // retried
    }
    sendNew()
    const timer = setInterval(sendNew, RETRY_MS)
    addEventListener('online', sendNew)
    return () => {
      clearInterval(timer)
      removeEventListener('online', sendNew)
    }
  }, [])
}

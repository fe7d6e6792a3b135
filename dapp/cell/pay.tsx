import { inputError } from '@nexus/kit/errors'
import { replay, voucherUnits } from '@nexus/payments/transfers/cash/log'
import { bookTitle, pay, type Scanned, scan, type VoucherBook } from '@nexus/payments/transfers/cash/phone'
import { useState } from 'react'
import { useCell } from './context.ts'
import { CodeInput } from './inputs.tsx'
import { LocalRelease } from './local-release.tsx'

export function PayScreen() {
  const { phone, say, change, attempt } = useCell()
  const [found, setFound] = useState<Scanned | null>(null)
  async function look(text: string) {
    const scanned = await change(stored => scan(stored, text, Date.now()))
    if (scanned.kind === 'refused' && scanned.why === 'mistyped') throw inputError('mistyped', 'the code is mistyped')
    setFound(scanned)
  }
  const record = (code: string) => attempt(async () => setFound(await change(stored => pay(stored, code, Date.now()))))

  if (phone.books.length === 0) return <p>{say('no-list')}</p>
  if (found)
    return (
      <>
        {/* The verdict grows into the place of "Record payment", so a double tap cannot dismiss it. */}
        <div className="result">
          <div role="status" className={`verdict ${found.kind}`}>
            <Verdict found={found} />
          </div>
          {found.kind === 'payable' && (
            <button type="button" className="main" onClick={() => record(found.code)}>
              {say('record')}
            </button>
          )}
        </div>
        <button type="button" onClick={() => attempt(async () => setFound(null))}>
          {say(found.kind === 'payable' ? 'cancel' : 'next')}
        </button>
      </>
    )
  return (
    <>
      <CodeInput label={say('code')} onText={look} />
      {[...phone.books].reverse().map(book => (
        <Standing key={book.id} book={book} />
      ))}
    </>
  )
}

function Verdict({ found }: { found: Scanned }) {
  const { say, cash, time } = useCell()
  if (found.kind === 'released') return <strong>{say('state.office')}</strong>
  if (found.kind === 'refused' || found.kind === 'paid-before')
    return (
      <>
        <b aria-hidden>✕</b>
        <strong>{say('stop')}</strong>
        <p>
          {found.kind === 'refused'
            ? say(`no.${found.why}`)
            : say('paid-before', { number: found.number, time: time(found.paidAt) })}
        </p>
      </>
    )
  const amount = cash(found.units, found.book.list)
  return (
    <>
      {found.kind === 'pay' && <b aria-hidden>✓</b>}
      <strong>{found.kind === 'pay' ? say('pay', { amount }) : amount}</strong>
      <p>{say(found.kind === 'pay' ? 'recorded' : 'not-recorded', { number: found.number })}</p>
      <p>{bookTitle(found.book)}</p>
    </>
  )
}

function Standing({ book }: { book: VoucherBook }) {
  const { say, cash, time } = useCell()
  const { list, log } = book
  const { release, counted, paidAt } = replay(list, log)
  const state = counted === null ? release : 'ended'
  const last = log.findLast(entry => entry.kind === 'pay')
  return (
    <section>
      <h2>{bookTitle(book)}</h2>
      <p className={`badge ${state}`}>{say(`state.${state}`, { amount: cash(list.local?.limit ?? 0n, list) })}</p>
      <progress max={list.vouchers.length} value={paidAt.size} aria-hidden />
      <p>{say('progress', { paid: paidAt.size, all: list.vouchers.length })}</p>
      {last && (
        <small>
          {say('last', {
            number: last.number,
            amount: cash(voucherUnits(list, last.number), list),
            time: time(last.at),
          })}
        </small>
      )}
      {state === 'none' && list.local && <LocalRelease book={book} rules={list.local} />}
    </section>
  )
}

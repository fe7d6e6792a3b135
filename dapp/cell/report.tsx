import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { replay } from '@nexus/payments/transfers/cash/log'
import { bookTitle, makeReport, record, type VoucherBook } from '@nexus/payments/transfers/cash/phone'
import { readDecimal } from '../src/words/read-decimal.ts'
import { Carry } from './carry.tsx'
import { inBook, useCell } from './context.ts'
import { deliver } from './delivery.ts'
import { Field } from './inputs.tsx'
import { Handover } from './outputs.tsx'

const MAX_DIGITS = 18

export function ReportScreen() {
  const { phone } = useCell()
  return (
    <>
      {[...phone.books].reverse().map(book => (
        <ListReport key={book.id} book={book} />
      ))}
      <Carry />
    </>
  )
}

function ListReport({ book }: { book: VoucherBook }) {
  const cell = useCell()
  const { phone, language, say, cash, change, attempt } = cell
  const { id, list, log } = book
  const { paidAt, paidUnits, handedBack, counted } = replay(list, log)
  const waiting = log.length - (phone.delivered[id] ?? 0)
  const readNumber = (text: string, decimals: number): bigint => {
    const decimal = readDecimal(language, text)
    if (decimal === null || decimal.length > MAX_DIGITS || (decimal.split('.')[1]?.length ?? 0) > decimals)
      throw inputError('bad-number', 'this is no clear number')
    return scaleDecimal(decimal, decimals)
  }
  const ask = (question: string) => confirm(`${bookTitle(book)}\n${question}`)
  async function handBack(text: string) {
    const number = Number(readNumber(text.replace(/^\s*#/, ''), 0))
    if (ask(say('back.confirm', { number })))
      await change(inBook(id, stored => record(stored, { kind: 'hand-back', at: Date.now(), number })))
  }
  async function end(text: string) {
    const units = readNumber(text, list.decimals)
    if (ask(say('end.confirm', { amount: cash(units, list) })))
      await change(inBook(id, stored => record(stored, { kind: 'end', at: Date.now(), counted: `${units}` })))
  }
  // From the storage: another window may have paid since.
  const report = () => change(stored => makeReport(stored, stored.books.find(one => one.id === id) ?? book))
  return (
    <section>
      <h2>{bookTitle(book)}</h2>
      <p>{say('progress', { paid: paidAt.size, all: list.vouchers.length })}</p>
      {counted !== null && (
        <p className="badge">
          {say(counted + paidUnits === BigInt(list.limit) ? 'end.right' : 'end.wrong', { amount: cash(counted, list) })}
        </p>
      )}
      {list.reportTo !== null && (
        <>
          <p role="status">{waiting > 0 ? say('send.waiting', { waiting }) : say('send.done')}</p>
          <button type="button" className="main" onClick={() => attempt(() => deliver(cell, book))}>
            {say('send')}
          </button>
        </>
      )}
      <Handover key={log.length} name={`report-${list.cell}-${log.length}`} make={report} />
      {handedBack.size > 0 && <p>{say('back.done', { numbers: [...handedBack].join(', ') })}</p>}
      {counted === null && (
        <details>
          <summary>{say('back.title')}</summary>
          <Field label={say('back.number')} action={say('back')} isNumeric onText={handBack} />
        </details>
      )}
      <details>
        <summary>{say('end.title')}</summary>
        <Field label={say('end.count', { currency: list.currency })} action={say('end')} isNumeric onText={end} />
      </details>
    </section>
  )
}

import { readReceiptCode } from '@nexus/payments/fiat-bridge/receipt-code'
import { type FormEvent, useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { useReceiptWords } from './words.ts'

/** Asks for the code of a payment. @param wrong a code that no payment has */
export function EnterCode({ wrong = '' }: { wrong?: string }) {
  const { say } = useReceiptWords()
  const { manifest } = useSuite()
  const [isWrong, setWrong] = useState(wrong !== '')
  const title = say('receipt.title')

  function show(event: FormEvent<HTMLFormElement>) {
    event.preventDefault()
    const typed = `${new FormData(event.currentTarget).get('code') ?? ''}`
    const read = readReceiptCode(typed.replace(/^.*#\/r\//s, '')) // people also paste the link
    setWrong(!read || read.code === readReceiptCode(wrong)?.code)
    if (read) window.location.hash = `/r/${read.code}`
  }
  return (
    <>
      <h1>{title}</h1>
      {manifest.fiatOrders ? (
        <form className="search" onSubmit={show}>
          <label htmlFor="receipt-code">{say('receipt.enter')}</label>
          <input
            id="receipt-code"
            name="code"
            dir="ltr"
            required
            defaultValue={wrong}
            autoComplete="off"
            autoCapitalize="characters"
            spellCheck={false}
          />
          <button type="submit">{say('search.button')}</button>
          <p role={isWrong ? 'alert' : 'status'}>{isWrong && say('receipt.unknown')}</p>
        </form>
      ) : (
        <p>{say('receipt.none')}</p>
      )}
    </>
  )
}

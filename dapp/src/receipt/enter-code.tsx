import { readReceiptCode } from '@nexus/payments/formats/orders/receipt-code'
import { useState } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { Lookup } from '../ui/form.tsx'
import { useReceiptWords } from './words.ts'

/** Asks for the code of a payment. @param wrong a code that no payment has */
export function EnterCode({ wrong = '' }: { wrong?: string }) {
  const { say } = useReceiptWords()
  const { manifest } = useSuite()
  const [isWrong, setWrong] = useState(wrong !== '')

  function show(typed: string) {
    const read = readReceiptCode(typed)
    setWrong(!read || read.code === readReceiptCode(wrong)?.code)
    if (read) window.location.hash = `/r/${read.code}`
  }
  return (
    <>
      <h1>{say('receipt.title')}</h1>
      {manifest.fiatOrders ? (
        <Lookup label={say('receipt.enter')} defaultValue={wrong} autoCapitalize="characters" find={show}>
          {isWrong && <p role="alert">{say('receipt.unknown')}</p>}
        </Lookup>
      ) : (
        <p>{say('receipt.none')}</p>
      )}
    </>
  )
}

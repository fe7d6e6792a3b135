import { excerpt, Refusal } from '@nexus/kit/refusal'
import type { Answer } from './answer.ts'
import { chargesReader, type TakeCharges } from './charges-reader.ts'
import { entryReader } from './entry-reader.ts'
import type { Reader } from './fields.ts'
import { statusReader } from './status-reader.ts'
import { readXml } from './xml.ts'

export type { Answer, Balance, Money, StatementHead } from './answer.ts'

const FORMAT = /^urn:iso:std:iso:20022:tech:xsd:(pain\.002|camt\.05[34])\.001\.\d\d$/

/**
 * Reads a bank's file: status of payments (pain.002), notification (camt.054) or statement (camt.053), of any version.
 * Only one answer is in memory at a time. @throws Refusal
 */
export function readAnswers(
  chunks: Iterable<Uint8Array>,
  take: (answer: Answer) => void,
  takeCharges?: TakeCharges,
): void {
  let reader: Reader | undefined
  const charges = takeCharges && chargesReader(takeCharges)
  readXml(chunks, {
    document(namespace) {
      const [, message] = FORMAT.exec(namespace) ?? []
      if (/pain\.001/.test(namespace))
        throw new Refusal('wrong-message', 'this is a file for the bank (pain.001): give the answer of the bank')
      if (!message)
        throw new Refusal(
          'wrong-message',
          `this is no answer of a bank: its namespace is "${excerpt(namespace)}" instead of pain.002, camt.054 or camt.053`,
        )
      reader = message === 'pain.002' ? statusReader(take) : entryReader(take)
    },
    open(path) {
      reader?.open(path)
      charges?.open(path)
    },
    close(element) {
      reader?.close(element)
      charges?.close(element)
    },
  })
}

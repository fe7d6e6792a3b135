import { Choices, type Typed } from '../../ui/form.tsx'
import { useTreasuryWords } from './words.ts'

/** Confirms payments that are open already, or were proposed in the last 21 days. */
export function AgainField() {
  const { say } = useTreasuryWords()
  return <Choices label={say('repeats')} name="again" options={['yes']} textOf={() => say('again')} isMany />
}

export const isAgain = (typed: Typed): boolean => typed('again') === 'yes'

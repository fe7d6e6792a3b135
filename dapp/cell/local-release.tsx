import { inputError } from '@nexus/kit/errors'
import { readCode } from '@nexus/payments/formats/cash/codes'
import type { GaugeBatch, LocalRules } from '@nexus/payments/formats/cash/documents'
import { highGauges } from '@nexus/payments/transfers/cash/gauges'
import { cardHolders } from '@nexus/payments/transfers/cash/log'
import { readGaugeFile, releaseLocally, type VoucherBook } from '@nexus/payments/transfers/cash/phone'
import { useMemo, useState } from 'react'
import { inBook, useCell } from './context.ts'
import { CodeInput, FileInput } from './inputs.tsx'

export function LocalRelease({ book, rules }: { book: VoucherBook; rules: LocalRules }) {
  const { say, cash, change, attempt } = useCell()
  const [batches, setBatches] = useState<GaugeBatch[]>([])
  const [cards, setCards] = useState<string[]>([])
  const { id, list } = book
  const high = useMemo(() => highGauges(list, batches, Date.now()).length, [list, batches])
  const agreed = cardHolders(list, cards)
  async function addFile(file: File) {
    const batch = readGaugeFile(await file.text())
    setBatches(others => [...others, batch])
  }
  async function addCard(text: string) {
    const card = readCode(text)
    if (card === null) throw inputError('mistyped', 'the code is mistyped')
    if (cardHolders(list, [card]).length === 0) throw inputError('unknown-code', 'this is no card of this list')
    setCards([...cards, card])
  }
  const release = () => change(inBook(id, stored => releaseLocally(stored, cards, batches, Date.now())))
  return (
    <details>
      <summary>{say('local.title')}</summary>
      <p>
        {say('local.gauges', {
          threshold: `${rules.atLeast} ${rules.metric === 'rain' ? 'mm' : 'm'}`,
          hours: rules.hours,
          high,
          needed: rules.minGauges,
        })}
      </p>
      <FileInput label={say('local.load')} onFile={addFile} />
      <p>{say('local.people')}</p>
      <ul>
        {rules.people.map(({ name }) => (
          <li key={name}>{agreed.includes(name) ? `${name} ✓` : name}</li>
        ))}
      </ul>
      {agreed.length < 2 && <CodeInput label={say('local.card')} onText={addCard} />}
      <button type="button" onClick={() => attempt(release)}>
        {say('local.release', { amount: cash(rules.limit, list) })}
      </button>
    </details>
  )
}

/** Offers a choice for each row of a table that repeats a payment. The refusal of the proposal says which rows do. */
import type { Asset } from '@nexus/actions/asset'
import type { Payment } from '@nexus/governance/treasury/payments'
import { findRepeatedRows } from '@nexus/governance/treasury/twins'
import { useState } from 'react'
import { getAddress, isAddressEqual } from 'viem'
import { Choices } from '../../ui/form.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import * as formats from '../../words/formats.ts'
import { useTreasuryWords } from './words.ts'

const CHOICES = ['leave', 'again'] as const
type Choice = (typeof CHOICES)[number]

/** What a form needs to draft a table whose rows may repeat. */
export interface Repeats {
  /** Whether the proposer pays a row again. */
  isAgain: boolean
  /** Takes the error of a draft, and shows the rows that it names. @throws Impossible for such an error, and any other as it is */
  refused(error: unknown): never
}

/** @returns as `payments` the rows that are not left out */
export function useRepeatedRows(table: readonly Payment[], tokens: readonly Asset[]) {
  const { say, locale } = useTreasuryWords()
  // The keys are the table's own rows, so no choice passes to another table.
  const [chosen, setChosen] = useState<ReadonlyMap<Payment, Choice | null>>(new Map())
  const repeated = table.filter(row => chosen.has(row))
  const payments = table.filter(row => chosen.get(row) !== 'leave')
  const countText = (count: number) => say(count === 1 ? 'repeat.one' : 'repeat.many', { count, total: table.length })

  const repeats: Repeats = {
    isAgain: repeated.some(row => chosen.get(row) === 'again'),
    refused(error) {
      const rows = findRepeatedRows(error).flatMap(n => payments[n] ?? [])
      if (rows.length === 0) throw error
      setChosen(before => new Map([...rows.map(row => [row, null] as const), ...before]))
      const { size } = new Set([...repeated, ...rows])
      throw new Impossible(`${countText(size)} ${say('repeat.choose')}`, { cause: error })
    },
  }
  function rowText({ asset, to, assets }: Payment): string {
    const token = tokens.find(({ address }) => isAddressEqual(address, asset))
    const amount = token ? formats.amount(locale, assets, token) : `${assets}`
    return say('repeat.row', { amount, payee: getAddress(to) })
  }
  const choices = repeated.length > 0 && (
    <div className="repeated-rows">
      <p>
        <strong>{countText(repeated.length)}</strong>
      </p>
      {repeated.map(row => (
        <Choices
          key={table.indexOf(row)}
          // A reload restores a choice by its name, which must therefore name the payment.
          name={`repeat ${table.indexOf(row)} ${row.asset} ${row.to} ${row.assets}`}
          label={rowText(row)}
          options={CHOICES}
          textOf={choice => say(`repeat.${choice}`)}
          changed={choice => setChosen(before => new Map(before).set(row, choice))}
        />
      ))}
    </div>
  )
  return { payments, choices, repeats }
}

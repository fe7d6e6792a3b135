/** Some sources, such as DHIS2, leave out both a count of zero and a report that never came. Only the seller knows which is usual. */
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { type Choices, defaultExtras, type NamedSource } from '@nexus/evidence/packs/named-sources'
import { inputError, NexusError } from '@nexus/kit/errors'
import { parsePays } from '../backtest/pays.ts'
import { describeIndex } from './describe-index.ts'
import type { Question, Questions } from './questions.ts'
import type { Template } from './template.ts'

interface NewCover {
  catalogue: Catalogue
  /** Its settings include the user's. */
  template: Template | null
  /** The payout rule, unless the past suggests it. */
  pays: string | undefined
}

const QUESTION: Question<string> = {
  flag: 'absent=',
  text: 'The source has no row for a period that nobody reported, and as a count of 0 that could pay this cover. Answer absent=none if such a period is unknown, or absent=0 if it had no cases:',
  read(answer) {
    const word = answer.toLowerCase().replace(/^absent=/, '')
    if (word === 'none' || word === '0') return word
    throw inputError('usage', 'expected none or 0')
  },
}

/** Asks what a period without a row means, unless a zero cannot pay. @throws NexusError `usage`, with the question */
export async function askForAbsent(
  { service }: NamedSource,
  choices: Choices,
  cover: NewCover,
  questions: Questions,
): Promise<Choices> {
  if (defaultExtras(service)['absent'] !== '0' || choices['absent'] !== undefined || paysOnHighCounts(cover)) return {}
  return { absent: await questions.ask(undefined, QUESTION) }
}

/** An expression, or a number of periods below a threshold, can rise when the counts fall. */
function paysOnHighCounts({ catalogue, template, pays }: NewCover): boolean {
  if (template === null || template.design) return false
  if (`${template.settings['when']}`.includes('<')) return false
  if (pays === undefined) return template.side === 'more'
  try {
    return parsePays(pays, describeIndex(catalogue)(template.index, template.settings)).knots[0].below === 0n
  } catch (error) {
    if (error instanceof NexusError) return template.side === 'more' // reading the design reports a wrong rule
    throw error
  }
}

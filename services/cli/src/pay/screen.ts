import { ExitCode, inputError, tryAgainError } from '@nexus/kit/errors'
import { personKey } from '@nexus/payments/formats/same-person'
import type { Decision } from '@nexus/payments/people/sanctions/decision'
import { eachPayment } from '@nexus/payments/store/ledger'
import { decideHit, type Hit, listHits } from '@nexus/payments/transfers/screening/hits'
import {
  countScreened,
  heldTexts,
  screenBeforeSend,
  screenImport,
} from '@nexus/payments/transfers/screening/screen-import'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Input } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import type { screenOptions } from './fields.ts'
import { type LedgerOptions, lines, nameOf, now, numberOf, openLedgerOf } from './shared.ts'

export type ScreenOptions = Input<typeof screenOptions>

/** The answer that the options give to a hit, if any. */
export function readDecision({ clear, confirm, reason = '', by }: ScreenOptions): [person: string, Decision] | null {
  if (clear !== undefined && confirm !== undefined) throw inputError('usage', 'give either --clear or --confirm')
  const person = clear ?? confirm
  if (person === undefined) return null
  return [person, { decision: clear === undefined ? 'confirmed' : 'cleared', by: nameOf(by), reason, at: now() }]
}

const born = (birthDate: string) => (birthDate ? `, born ${birthDate}` : '')

export const hitLines = ({
  person,
  name,
  birthDate,
  matches,
  decision,
  by,
  reason,
}: Omit<Hit, 'payment'>): string[] => [
  `${person} ${name}${born(birthDate)}: ${decision ? `${decision} by ${by} (${reason})` : 'is this a listed person?'}`,
  ...matches.map(one => `  ${one.name}${born(one.birthDate)} (${one.id}), score ${one.score.toFixed(2)}`),
]

const WORDS = {
  clear: 'clear',
  hit: 'to decide',
  cleared: 'cleared',
  confirmed: 'confirmed',
  unknown: 'without a clear answer',
  unchecked: 'not checked',
} as const

export async function screen(text: string, options: ScreenOptions & LedgerOptions): Promise<void> {
  const number = numberOf(text)
  const answer = readDecision(options)
  const store = openLedgerOf(options)
  try {
    if (answer) {
      const [person, said] = answer
      const payment = eachPayment(store, number).find(one => personKey(one.person) === personKey(person))
      if (!payment) throw inputError('no-hit', `import ${number} has no person with this ID`, { number })
      decideHit(store, payment.id, { ...said, hasLogin: false })
    }
    const counts = answer ? countScreened(store, number) : await screenImport(store, number, now(), options.service)
    const hits = listHits(store, number)
    const standings = Object.keys(WORDS) as (keyof typeof WORDS)[] // the keys of a constant
    emit(options.json === true, { number, ...counts, hits }, () =>
      lines(
        standings
          .filter(one => counts[one] > 0)
          .map(one => `${counts[one].toLocaleString('en')} ${WORDS[one]}`)
          .join(', '),
        ...counts.problems,
        ...hits.flatMap(hitLines),
        counts.hit > 0 && `Next: nexus pay screen ${number} --clear ID --reason TEXT --by NAME, or --confirm ID`,
      ),
    )
    if (!answer && counts.unknown > 0) process.exitCode = ExitCode.tryAgain
  } finally {
    store.close()
  }
}

/** Screens an import that is about to be sent, and says who stays behind. @throws NexusError `not-screened` if that is everybody */
export async function screenForSending(store: Store, number: number, at: string, isTrial: boolean): Promise<void> {
  const cleared = await screenBeforeSend(store, number, at, isTrial)
  const texts = heldTexts(number, cleared).map(commandText)
  if (!cleared.isReady) throw tryAgainError('not-screened', `nothing is sent. ${texts.join('. ')}`, { number })
  for (const text of texts) console.error(text)
}

import type { CallEffects } from '@nexus/governance/effects/effect'
import { type Statement, statementsOf, valuesOf } from '@nexus/governance/effects/text'
import * as formats from '../words/formats.ts'
import { textsIn, usePageWords } from '../words/page-words.ts'
import type en from './words/en.json'

type EffectMessages = typeof en

const load = textsIn<keyof EffectMessages>(language => import(`./words/${language}.json`))

/** The sentences of commands and e-mails, in the reader's language. */
function useSentences(effects: CallEffects) {
  const { say, locale } = usePageWords(load)
  const sentenceOf = (statement: Statement) =>
    say(
      statement.kind,
      valuesOf(statement, ({ assets, token }) => formats.amount(locale, assets, token)),
    )
  const { warnings, changes } = statementsOf(effects)
  return { warnings: warnings.map(sentenceOf), changes: changes.map(sentenceOf) }
}

function Sentences({ sentences }: { sentences: readonly string[] }) {
  return (
    <ul>
      {sentences.map((sentence, n) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two payments can read the same, and the items have no state
        <li key={n}>{sentence}</li>
      ))}
    </ul>
  )
}

export function EffectWarnings({ effects }: { effects: CallEffects }) {
  const { warnings } = useSentences(effects)
  if (warnings.length === 0) return null
  return (
    <div role="alert">
      <Sentences sentences={warnings} />
    </div>
  )
}

export function EffectList({ effects }: { effects: CallEffects }) {
  const { changes } = useSentences(effects)
  return (
    <div className="effects">
      <EffectWarnings effects={effects} />
      {changes.length > 0 && <Sentences sentences={changes} />}
    </div>
  )
}

import { PLACEHOLDER } from '@nexus/evidence/packs/clauses'
import type { ClauseDescription, ParameterValue, WordingDescription } from '@nexus/evidence/wording/describe'
import { printable } from '@nexus/kit/printable'
import { isHash } from 'viem'
import { Badge } from '../ui/badge.tsx'
import { Loading } from '../ui/loading.tsx'
import { failureKey } from '../ui/problem.tsx'
import type { Read } from '../ui/read.ts'
import { exactDuration } from '../words/exact-duration.ts'
import { short } from '../words/formats.ts'
import english from './words/en.json'
import { type ClauseKey, useClauseWords } from './words.ts'
import './clauses.css'

/** The clauses of our sector packs are translated too. They are known by their exact text, since anyone can use their IDs. */
const PACK_CLAUSES = new Map(
  Object.entries(english)
    .filter(([key]) => /^model\..*\.text$/.test(key))
    .map(([key, text]) => [text.replaceAll('{', '{model.'), key.replace(/\.text$/, '')]),
)

/** If such a parameter is 0, its clause is said without the number. */
const ZERO_NAMES = /(^|\.)(maxMissingDays|premiumFeeBps|waitingSeconds)$/

/** Each clause beside the rule that enforces it. Without `hasRules`, only the clauses. */
export function Clauses({
  read: { data, error },
  hasRules = true,
}: {
  read: Read<WordingDescription | null>
  hasRules?: boolean
}) {
  const { say } = useClauseWords()
  if (!data) return error ? <p role="alert">{say(failureKey(error))}</p> : <Loading />
  const { status, hash, preamble, clauses } = data
  return (
    <>
      {status !== 'published' && <p>{say(`wording.${status}`)}</p>}
      {preamble && (
        <p className="clauses-preamble" dir="auto">
          {preamble}
        </p>
      )}
      <ol className="clauses">
        {clauses.map((clause, n) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two packs can use one ID, and clauses keep their order
          <Clause key={n} clause={clause} hasRule={hasRules} />
        ))}
      </ol>
      {clauses.some(({ isCommon }) => !isCommon) && (
        <p>{say(hasRules ? 'wording.added-note' : 'wording.added-folded')}</p>
      )}
      {hasRules && (
        <p className="clauses-preamble">
          <small>
            {say('wording.hash')} <code>{hash}</code>
          </small>
        </p>
      )}
    </>
  )
}

function Clause({ clause, hasRule }: { clause: ClauseDescription; hasRule: boolean }) {
  const { say, locale } = useClauseWords()
  const shown = clause.parameters.map(({ name, values }): [string, string] => [
    name,
    values.map(value => formatValue(locale, value)).join(' / ') || say('wording.not-set'),
  ])
  const byLastName = Object.fromEntries(shown.map(([name, value]) => [name.split('.').at(-1), value]))
  const key = clause.isCommon ? `clause.${clause.id}` : PACK_CLAUSES.get(clause.template)
  // A test checks that each common clause has these two texts.
  const translate = (part: 'title' | 'text' | 'zero') => say(`${key}.${part}` as ClauseKey, byLastName)
  const hasZero = clause.parameters.some(
    ({ name, values }) => ZERO_NAMES.test(name) && values.length > 0 && values.every(({ value }) => `${value}` === '0'),
  )
  const text = hasZero && Object.hasOwn(english, `${key}.zero`) ? 'zero' : 'text'
  const fill = () => clause.template.replace(PLACEHOLDER, (all, name) => new Map(shown).get(name) ?? all)
  return (
    <li>
      <p className="clauses-text" dir="auto">
        <strong>{key ? translate('title') : clause.title}</strong>
        {key ? translate(text) : fill()}
      </p>

      {!hasRule && !clause.isCommon && (
        <p>
          <Badge tone="warm">{say('wording.added')}</Badge>
        </p>
      )}
      {hasRule && (
        <p className="clauses-rule">
          <span>
            {clause.bypassedBy && <Badge tone="bad">{say('wording.bypassed')}</Badge>}
            {clause.isCommon ? (
              !clause.bypassedBy && say('wording.rule')
            ) : (
              <Badge tone="warm">{say('wording.added')}</Badge>
            )}{' '}
            <code translate="no">{clause.bypassedBy?.join(', ') ?? clause.function}</code>
          </span>
          {shown.map(([name, value]) => (
            <span key={name}>
              <code translate="no">{name}</code>: <bdi>{value}</bdi>
            </span>
          ))}
        </p>
      )}
    </li>
  )
}

function formatValue(locale: string, { kind, value }: ParameterValue): string {
  if (kind === 'text') return isHash(value) ? short(value) : printable(value)
  if (kind === 'seconds') return exactDuration(locale, value)
  if (kind === 'ppm')
    return new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 4 }).format(value / 1e6)
  const timeStyle = value % 60 === 0 ? 'short' : 'medium'
  return `${new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle, timeZone: 'UTC' }).format(value * 1000)} UTC`
}

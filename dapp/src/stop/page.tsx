import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { type Part, readStops } from './read.ts'
import { Stop } from './stop.tsx'
import '../money.css'

const READ_EVERY_MS = 30_000

/** The parts that are stopped now and until when, and who can stop which. */
export function StopPage() {
  const { say, locale } = useRailWords()
  const suite = useSuite()
  const { data, error, again } = useRead('stops', () => readStops(suite), READ_EVERY_MS)
  const title = say('stop.title')
  if (!data) return <Pending error={error} retry={again} />
  const { parts, past } = data
  const nameOf = (target: string) => parts.find(({ address }) => address === target)?.name
  return (
    <>
      <h1>{title}</h1>
      <p>{say('stop.text')}</p>
      {parts.map(part => (
        <PartView key={part.name} part={part} changed={again} />
      ))}
      <h2>{say('stop.past')}</h2>
      {past.length === 0 && <p>{say('stop.none')}</p>}
      <ul className="list">
        {past.map(({ decisionId, target, contract, pausedUntil }) => {
          const name = nameOf(target)
          return (
            <li key={decisionId + target}>
              <a href={`#/decision/${decisionId}`}>
                <strong>{name ? say(`stop.${name}`) : (contract ?? target)}</strong>
                <span className="about">{say('stop.was-until', { until: formats.moment(locale, pausedUntil) })}</span>
              </a>
            </li>
          )
        })}
      </ul>
    </>
  )
}

function PartView({ part, changed }: { part: Part; changed: () => void }) {
  const { say, locale } = useRailWords()
  const { name, pausedUntil } = part
  return (
    <section>
      <h2>{say(`stop.${name}`)}</h2>
      <p>
        {pausedUntil === null ? say('stop.runs') : say('stop.until', { until: formats.moment(locale, pausedUntil) })}
      </p>
      <Stop part={part} changed={changed} />
    </section>
  )
}

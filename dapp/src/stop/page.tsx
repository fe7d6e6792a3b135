import { useRailWords } from '../rail/words.ts'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { type Part, readStops } from './read.ts'
import { Stop } from './stop.tsx'

/** The parts that are stopped now and until when, and who can stop which. */
export function StopPage() {
  const { say, locale } = useRailWords()
  const { data, again, pending } = useLive('stops', readStops)
  if (!data) return pending
  const { parts, past } = data
  const links = past.map(({ decisionId, target, contract, pausedUntil }) => {
    const name = parts.find(({ address }) => address === target)?.name
    return {
      href: `#/decision/${decisionId}`,
      main: name ? say(`stop.${name}`) : (contract ?? target),
      about: say('stop.was-until', { until: formats.moment(locale, pausedUntil) }),
    }
  })
  return (
    <>
      <h1>{say('stop.title')}</h1>
      <p>{say('stop.text')}</p>
      {parts.map(part => (
        <PartView key={part.name} part={part} changed={again} />
      ))}
      <h2>{say('stop.past')}</h2>
      <Links links={links} none={say('stop.none')} />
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

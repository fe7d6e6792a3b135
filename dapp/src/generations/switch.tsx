/** On an upgraded network, each page reads the generation that has its subject. `?generation=N` in the address selects an earlier one. */
import { generationOf, listGenerations } from '@nexus/chain/generations'
import { findGenerations } from '@nexus/lib/find-generations'
import { type ReactNode, useEffect } from 'react'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import type { Route } from '../route.ts'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { textsIn, usePageWords } from '../words/page-words.ts'
import { wholeNetwork } from './find.ts'
import type en from './words/en.json'

const load = textsIn<keyof typeof en>(language => import(`./words/${language}.json`))

/** Each generation has its own of these, so the reader chooses. */
const CHOSEN: readonly Route['screen'][] = [
  'complaint',
  'cover',
  'claim',
  'operators',
  'payments',
  'rail',
  'newProposal',
  'readings',
  'staking',
  'stop',
]

function subjectOf(route: Route): string {
  if ('tx' in route) return route.tx
  if ('address' in route) return route.address ?? ''
  if (route.screen === 'receipt') return route.code
  return 'id' in route ? route.id : ''
}

async function readOwners(suite: Suite, subject: string): Promise<number[]> {
  return (await findGenerations(wholeNetwork(suite), subject)).map(generationOf)
}

export function GenerationSwitch({ route, children }: { route: Route; children: ReactNode }) {
  const suite = useSuite()
  const { say } = usePageWords(load)
  const all = listGenerations(suite.config.newest ?? suite.manifest).map(generationOf)
  const shown = generationOf(suite.manifest)
  const subject = subjectOf(route)
  const { data: owners, error, again } = useRead(`generations of ${subject}`, () => readOwners(suite, subject))
  const choices = owners?.length ? owners : CHOSEN.includes(route.screen) ? all : [all.length]
  const { pathname, hash } = window.location
  const linkTo = (generation = all.length) =>
    `${pathname}${generation < all.length ? `?generation=${generation}` : ''}${hash}`
  // The page is loaded anew, because what it has read so far is of other contracts.
  const elsewhere = owners && !choices.includes(shown) && linkTo(choices.at(-1))
  useEffect(() => {
    if (elsewhere) window.location.replace(elsewhere)
  }, [elsewhere])
  if (!owners || elsewhere) return <Pending error={error} retry={again} />
  return (
    <>
      {shown < all.length && <p className="warning">{say('generation.earlier')}</p>}
      {choices
        .filter(one => one !== shown)
        .map(one => (
          <p key={one}>
            <a href={linkTo(one)}>{say(one < all.length ? 'generation.show' : 'generation.newest', { number: one })}</a>
          </p>
        ))}
      {children}
    </>
  )
}

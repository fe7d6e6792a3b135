import { NexusError } from '@nexus/kit/errors'
import { isHash } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { fromLink } from '../../ui/link.ts'
import { useLive } from '../../ui/live.tsx'
import { useMoneyWords } from '../../words/money/texts.ts'
import { readOffer, readQuoted } from './read.ts'
import { OfferView } from './view.tsx'

/** Terms by their hash, or a whole signed offer. */
async function read(suite: Suite, code: string) {
  if (!isHash(code)) return readQuoted(suite, fromLink(code))
  return (await readOffer(suite, 'cover', code)) ?? (await readOffer(suite, 'policy', code))
}

const problems = {
  'bad-quote': 'offer.bad',
  'another-book': 'offer.elsewhere',
  'unknown-pool': 'offer.unknown-pool',
} as const

const isForeseen = (code: string): code is keyof typeof problems => Object.hasOwn(problems, code)

export function OfferPage({ code }: { code: string }) {
  const { say } = useMoneyWords()
  const { data, error, pending } = useLive(`offer ${code}`, suite => read(suite, code))
  const foreseen = error instanceof NexusError && isForeseen(error.code) ? problems[error.code] : null
  if (data === undefined && !foreseen) return pending
  if (data) return <OfferView offer={data} />
  return (
    <section className="problem" role="alert">
      <h1>{say('offer.not-for-sale')}</h1>
      <p>{say(foreseen ?? 'offer.withdrawn')}</p>
      <a href="#/offers">{say('home.buy-cover')}</a>
    </section>
  )
}

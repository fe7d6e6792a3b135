import { useSuite } from '../chain/suite.tsx'
import { useWords } from '../words/words.tsx'

/** The ways in, for three kinds of readers. A link is left out where the deployment lacks its contracts. */
export function Doors() {
  const { say } = useWords()
  const { config, manifest } = useSuite()
  const { fiatOrders, governance, rails, funding } = manifest
  const doors = [
    [
      'home.households',
      [
        ['#/offers', 'home.buy-cover', true],
        ['#/r/', 'home.receipt', fiatOrders],
        ['#/claim', 'home.claim', true],
        ['#/me', 'me.link', config.passkeys],
      ],
    ],
    [
      'home.checkers',
      [
        ['#/operators', 'home.operators', true],
        ['#/decisions', 'home.decisions', governance ?? rails],
        ['#/supervision', 'home.supervision', true],
      ],
    ],
    [
      'home.funders',
      [
        ['#/pools', 'home.deposit', true],
        ['#/rounds', 'home.rounds', funding],
      ],
    ],
  ] as const
  return (
    <nav className="doors">
      {doors.map(([title, links]) => (
        <section key={title}>
          <h2>{say(title)}</h2>
          {links.map(
            ([href, text, isThere]) =>
              isThere && (
                <a key={href} href={href}>
                  {say(text)}
                </a>
              ),
          )}
        </section>
      ))}
    </nav>
  )
}

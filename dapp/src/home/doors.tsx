import { useSuite } from '../chain/suite.tsx'
import { useMoneyWords } from '../words/money/texts.ts'

/** The ways in, for three kinds of readers. A link is left out where the deployment lacks its contracts. */
export function Doors() {
  const { say } = useMoneyWords()
  const { config, manifest } = useSuite()
  const { fiatOrders, governance, rails, funding } = manifest
  const doors = [
    [
      'home.households',
      [
        ['#/offers', 'offers.title', true],
        ['#/r/', 'receipt.link', fiatOrders],
        ['#/claim', 'claim.title', true],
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
        ['#/pools', 'pool.give', true],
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

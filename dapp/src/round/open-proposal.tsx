import { openRound } from '@nexus/funding/actions/powers'
import { useSuite } from '../chain/suite.tsx'
import { addressIn } from '../ui/address.tsx'
import type { Typed } from '../ui/form.tsx'
import { Impossible } from '../wallet/sending.tsx'
import { matchIn } from './cocm/fields.tsx'
import { useMatch } from './cocm/use-match.tsx'
import { OpenFields, openingTexts } from './open-fields.tsx'
import { ProposeForm } from './propose-form.tsx'
import { type Body, findBody } from './roles.ts'
import { useGate } from './use-gate.tsx'
import { useRoundWords } from './words.ts'

/** A seat proposes a round to the others. */
export function OpenProposal({ body }: { body: Body }) {
  const { say } = useRoundWords()
  const suite = useSuite()
  const { usualGate, gateOf, remedy } = useGate()
  const match = useMatch()
  async function texts(typed: Typed) {
    const reviewer = addressIn(typed('office'))
    const attester = addressIn(typed('attester')) ?? reviewer
    if (attester ? await findBody(suite, attester) : !usualGate) throw new Impossible(say('new.no-attester'))
    await match.matchOf(typed, matchIn(typed))
    return openingTexts(suite, typed, reviewer ?? body.address, await gateOf(attester))
  }
  return (
    <ProposeForm body={body} action={openRound} texts={texts} backHref="#/rounds" remedy={remedy || match.remedy}>
      <OpenFields isProposal />
    </ProposeForm>
  )
}

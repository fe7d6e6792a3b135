import type { DeclaredAction } from '@nexus/actions/action'
import type { FieldTexts } from '@nexus/actions/fields'
import { roundField, roundUrl } from '@nexus/governance/grievance/actions/advance'
import type { Message } from '@nexus/kit/message'
import { usePlanner } from '../actions/calls.ts'
import { Control } from '../actions/controls.tsx'
import { useSay } from '../actions/say.ts'
import { Sending } from '../wallet/sending.tsx'
import { useComplaintWords } from './words.ts'

const DRAND_TIMEOUT_MS = 10_000

/** Empty if drand does not answer: the plan then says where to copy it from. The contract checks the signature. */
async function fetchSignature(round: bigint): Promise<string> {
  const abort = new AbortController()
  const timer = setTimeout(() => abort.abort(), DRAND_TIMEOUT_MS)
  try {
    const { signature } = await (await fetch(roundUrl(round), { signal: abort.signal })).json()
    return typeof signature === 'string' ? signature : ''
  } catch {
    return ''
  } finally {
    clearTimeout(timer)
  }
}

interface AdvanceProps {
  action: DeclaredAction
  given: FieldTexts
  step: Message
  /** Tells this step from the others of its case. */
  name: string
  /** The round of drand that a draw needs. */
  round: bigint | null
  changed(): void
}

/** The next step of a complaint or a hearing, which anyone can take. */
export function Advance({ action, given, step, name, round, changed }: AdvanceProps) {
  const words = useComplaintWords()
  const say = useSay()
  const plan = usePlanner()
  return (
    <section key={name}>
      <h2>{say(step)}</h2>
      <p>{`${say(action.about)} ${say(action.who)}`}</p>
      <Sending
        name={name}
        plan={async (account, typed) => {
          const signature = round === null ? '' : typed('signature') || (await fetchSignature(round))
          return (await plan(account, action, { ...given, signature })).calls
        }}
        changed={changed}
        without={<p>{words.say('step.no-wallet')}</p>}
      >
        {round !== null && (
          <details>
            <summary>{words.say('step.drand')}</summary>
            <Control action={action.name} name="signature" field={roundField} given={given} />
          </details>
        )}
      </Sending>
    </section>
  )
}

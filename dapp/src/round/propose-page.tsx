/** Where a member or a seat proposes a step in a round, with its project chosen. */
import type { DeclaredAction } from '@nexus/actions/action'
import { forfeitMilestones, releaseMilestone } from '@nexus/funding/actions/payouts'
import { returnTransfer } from '@nexus/funding/actions/pool'
import { voidPost } from '@nexus/funding/actions/posts'
import { cancelRound, endHold, holdPayouts } from '@nexus/funding/actions/powers'
import {
  acceptApplication,
  disqualifyProject,
  keepRecipient,
  proposeRecipient,
  rejectApplication,
} from '@nexus/funding/actions/projects'
import { roundPage } from '@nexus/funding/chain/parts'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { Control } from '../actions/controls.tsx'
import type { Suite } from '../chain/open.ts'
import { useLive } from '../ui/live.tsx'
import { WholeApplication } from './application.tsx'
import { useNames } from './names.ts'
import { ProposeForm } from './propose-form.tsx'
import { findApplicant, readRoundView } from './read-page.ts'
import { findBody } from './roles.ts'

const OF_REVIEWER: readonly DeclaredAction[] = [
  acceptApplication,
  rejectApplication,
  disqualifyProject,
  releaseMilestone,
  forfeitMilestones,
  proposeRecipient,
  keepRecipient,
  returnTransfer,
]
const OF_SEATS: readonly DeclaredAction[] = [holdPayouts, endHold, cancelRound]
/** A link chooses only what the step is about. The reader types every account and amount. */
const CHOSEN = ['project', 'applicant', 'dossier', 'milestone', 'token', 'root']

async function readStep(suite: Suite, address: Address, verb: string) {
  const view = await readRoundView(suite, address)
  const action: DeclaredAction | undefined = [...OF_REVIEWER, ...OF_SEATS, voidPost].find(
    ({ name }) => name === `round.${verb}`,
  )
  const actor = action === voidPost ? view.state.round.terms.posting?.guard : suite.manifest.governance?.safe
  const body = action && OF_REVIEWER.includes(action) ? view.body : actor && (await findBody(suite, actor))
  if (!action || !body) throw inputError('no-such-round', `no rail and no seat decides this in the round ${address}`)
  return { applicants: view.applicants, action, body }
}

export function RoundProposalPage({ address, verb, query }: { address: Address; verb: string; query: string }) {
  const { data, pending } = useLive(`propose ${verb} in ${address}`, suite => readStep(suite, address, verb))
  const names = useNames(data?.applicants ?? [])
  if (!data) return pending
  const { applicants, action, body } = data
  const chosen = [...new URLSearchParams(query)].filter(([name]) => CHOSEN.includes(name) && name in action.fields)
  const given: Record<string, string> = { ...Object.fromEntries(chosen), round: address }
  const applicant = findApplicant(applicants, given['applicant'] ?? given['project'] ?? '')
  const asked = Object.entries(action.fields).filter(
    ([name, { isRisk }]) => name !== 'reason' && !isRisk && !(name in given),
  )
  return (
    <article key={`${verb} ${query}`}>
      <ProposeForm
        body={body}
        action={action}
        texts={typed => ({ ...given, ...Object.fromEntries(asked.map(([name]) => [name, typed(name)])) })}
        backHref={roundPage(address, applicant?.applicant)}
      >
        {applicant && <WholeApplication round={address} applicant={applicant} names={names} />}
        {asked.map(([name, field]) => (
          <Control key={name} action={action.name} name={name} field={field} given={given} />
        ))}
      </ProposeForm>
    </article>
  )
}

/** Keeps the keeper from paying twice. Of two twins it executes the first that can be executed, and then holds the other. */
import { isHeldBy, type PayingVote, repeatsWhole } from '@nexus/actions/twins'
import { HOUR } from '@nexus/kit/time'
import { EVERY_PASS, type KeeperCall, type Note, type Plan, type View } from '../tasks/job.ts'
import type { Queue } from '../tasks/queue.ts'
import { planPassed } from './passed.ts'

/** Events record these for `planExecution`. No job plans them. */
const [PAYMENTS, PASSED, EXECUTED] = ['vote-payments', 'votes-passed', 'votes-executed']

type Content = Omit<PayingVote, 'proposedAt'>

export const notePayments = (id: string, content: Content): Note[] =>
  content.payments.length > 0 ? [{ kind: PAYMENTS, id, value: JSON.stringify(content) }] : []

/** Only votes with this note are compared. Strangers must not be able to cause it. */
export const noteCandidate = (treasury: string, id: string): Note => ({ kind: PASSED, id: treasury, value: id })

export const noteExecuted = (treasury: string, id: string): Note => ({ kind: EXECUTED, id: treasury, value: id })

export interface Execution {
  /** Unix seconds. */
  proposedAt: number
  /** When the keeper executes it. Null unless it has passed and can still be executed. */
  readyAt: number | null
  step: KeeperCall
}

/** The decisions of the NVM, or the proposals of one rail. They go by the IDs of their tasks. */
export interface Votes {
  kind: string
  treasury: string
  queue: Pick<Queue, 'statesOf'>
  read(id: string): Promise<Execution>
  /** For people: "decision 0x…". */
  nameOf(id: string): string
}

function readContent(view: View, id: string): Content | undefined {
  const [text] = view.values(PAYMENTS, id)
  return text ? (JSON.parse(text) as Content) : undefined // as `notePayments` wrote it
}

/** Plans the execution of a vote that has passed. */
export async function planExecution(view: View, votes: Votes, id: string): Promise<Plan> {
  const now = view.head.timestamp
  const { proposedAt, readyAt, step } = await votes.read(id)
  if (readyAt === null) return {}
  const content = readContent(view, id)
  if (!content || now < readyAt) return planPassed(view, readyAt, step)

  const own = { ...content, proposedAt }
  const candidates = view.values(PASSED, votes.treasury)
  const related = candidates.flatMap(other => {
    const theirs = other === id ? undefined : readContent(view, other)
    return theirs && repeatsWhole(own.payments, theirs.payments) ? [{ ...theirs, id: other }] : []
  })
  const all = await Promise.all(related.map(async one => ({ ...one, ...(await votes.read(one.id)) })))
  const executed = new Set(view.values(EXECUTED, votes.treasury))
  const twins = all.filter(one => isHeldBy(own, one))

  const paid = twins.find(one => executed.has(one.id))
  if (paid) {
    const message = `${votes.nameOf(id)} has passed, but ${votes.nameOf(paid.id)} has made the same payments, and nobody confirmed the repetition. The keeper holds it. To pay again, run: ${step.command} --again`
    return { overdue: [{ code: 'payment-repeated', message, afterSeconds: 0 }], lookAt: now + HOUR }
  }

  // Neither is paid yet, and both can be due in one pass. A twin that would revert holds up no other.
  for (const twin of twins) {
    if (twin.readyAt === null) continue
    const isSending = votes.queue.statesOf(votes.kind, twin.id).some(state => ['waiting', 'submitted'].includes(state))
    const isAhead = (twin.readyAt - readyAt || candidates.indexOf(twin.id) - candidates.indexOf(id)) < 0
    if (!isSending && !isAhead) continue
    const [answer] = await view.simulate([twin.step.call])
    if (answer?.ok) return { ...(await planPassed(view, readyAt, step)), steps: [], lookAt: EVERY_PASS }
  }
  return planPassed(view, readyAt, step)
}

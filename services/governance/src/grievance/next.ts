import { formatUtcSeconds } from '@nexus/kit/time'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readUnheardAppeal, type UnheardAppeal, unheardAppealText } from './appeal.ts'
import { type CaseStanding, caseTerms } from './case.ts'
import { closedText, outcomeText } from './closed.ts'
import { grievanceContracts } from './contracts.ts'
import { appealWarningOf, type Shortage, shortageOf, shortageText } from './shortage.ts'

/** Who has to act next. `anyone`: the case can be moved on with `advance` now. */
export type Turn = 'respondent' | 'parties' | 'draw' | 'arbiters' | 'anyone' | 'nobody'

export interface NextStep {
  turn: Turn
  /** The next event, its deadline, and who can act: for people. */
  text: string
  /** Of a hearing: the arbiters must reveal their votes now. */
  areCommitsOver?: boolean
}

type Case = Pick<
  CaseStanding,
  'caseId' | 'state' | 'outcome' | 'instance' | 'deadline' | 'drawBlock' | 'ruling' | 'complainant' | 'filer'
>

export interface Progress {
  /** The deadline of the state has passed. */
  isLate: boolean
  /** The state is over before its deadline: arbiters can be drawn, or all have voted. */
  isReady: boolean
}

/** What a case's own deadline does not tell. */
interface Details {
  /** Of a hearing, whose deadline is that of the reveals. */
  commits?: { until: number; areOver: boolean }
  /** Before the draw: its deadline has passed already. */
  isDrawMissed?: boolean
  /** Before the first draw: it will fail. */
  shortage?: Shortage | null
  /** After the first ruling: too few arbiters are left for an appeal. */
  appealWarning?: string | null
  /** During an appeal. */
  unheardAppeal?: UnheardAppeal
}

/** Reads whether a case can be moved on now, and says what happens next. */
export async function nextStep(chain: SmallChainReader, one: Case): Promise<NextStep> {
  if (one.state === 'closed') return { turn: 'nobody', text: await closedText(chain, one) }
  const [progress, details] = await Promise.all([progressOf(chain, one), detailsOf(chain, one)])
  return describe(one, { ...progress, ...details })
}

async function detailsOf(chain: SmallChainReader, { caseId, state, instance }: Case): Promise<Details> {
  const { client } = chain
  const { rail, panels } = grievanceContracts(chain)
  if (state === 'hearing') {
    const args = [caseId, instance] as const
    const [{ commitBy }, areOver] = await Promise.all([
      client.readContract({ ...panels, functionName: 'panelOf', args }),
      client.readContract({ ...panels, functionName: 'areCommitsOver', args }),
    ])
    return { commits: { until: commitBy, areOver } }
  }
  if (state === 'appealable') return { appealWarning: await appealWarningOf(chain, caseId) }
  if (instance !== 1) return { unheardAppeal: await readUnheardAppeal(chain) }
  const [{ filedAt }, terms, { timestamp }, shortage] = await Promise.all([
    client.readContract({ ...rail, functionName: 'grievanceOf', args: [caseId] }),
    caseTerms(chain, caseId),
    client.getBlock(),
    shortageOf(chain, caseId),
  ])
  const drawBy = filedAt + terms.answerSeconds + terms.mediationSeconds + terms.drawSeconds
  return { isDrawMissed: state !== 'drawing' && timestamp >= drawBy, shortage }
}

/** Whether an open case can be moved on now. */
export async function progressOf(
  chain: SmallChainReader,
  one: Pick<Case, 'caseId' | 'state' | 'instance' | 'deadline' | 'drawBlock'>,
): Promise<Progress> {
  const { client } = chain
  const { panels } = grievanceContracts(chain)
  const { timestamp } = await client.getBlock()
  const isLate = Number(timestamp) >= one.deadline
  if (one.state === 'drawing' && !isLate) {
    const [, randomness] = await client.readContract({
      ...{ ...panels, functionName: 'drawBlockAt', args: [one.drawBlock] },
    } as const)
    return { isLate, isReady: BigInt(randomness) !== 0n }
  }
  const isReady =
    one.state === 'hearing' &&
    (await client.readContract({ ...panels, functionName: 'isOver', args: [one.caseId, one.instance] }))
  return { isLate, isReady }
}

export function describe(
  one: Case,
  { isLate, isReady, commits, isDrawMissed, shortage, appealWarning, unheardAppeal = 'lapses' }: Progress & Details,
): NextStep {
  const until = formatUtcSeconds(one.deadline)
  const type = `\`nexus complaint advance ${one.caseId}\``
  const anyone = (text: string): NextStep => ({ turn: 'anyone', text })
  if (isDrawMissed)
    return anyone(
      `No arbiters were drawn in time, and it is too late now. Anyone can close the case, which returns the bond: run ${type} twice.`,
    )
  const unheard = shortage && `the case ends without a ruling: ${shortageText(shortage)}`
  const warning = unheard ? ` Then ${unheard}.` : ''
  switch (one.state) {
    case 'answering':
      return isLate
        ? anyone(
            `There was no answer in time. Anyone can move the case on to the draw of arbiters now: ${type}.${warning}`,
          )
        : {
            turn: 'respondent',
            text: `The respondent can answer until ${until}. ${unheard ? `Without a settlement, ${unheard}` : 'Without an answer, arbiters decide all the same'}.`,
          }
    case 'mediating':
      return isLate
        ? anyone(
            `The time to settle is over. Anyone can move the case on to the draw of arbiters now: ${type}.${warning}`,
          )
        : {
            turn: 'parties',
            text: `The respondent has answered. Both sides can agree on a settlement until ${until}. Without one, ${unheard || 'arbiters decide'}.`,
          }
    case 'drawing':
      if (isLate)
        return anyone(
          one.ruling === null
            ? `No arbiters were drawn in time. Anyone can close the case now, which returns the bonds: ${type}.`
            : `No arbiters were drawn for the appeal in time, so ${unheardAppealText[unheardAppeal]}. Anyone can close the case now: ${type}.`,
        )
      return isReady
        ? anyone(`The arbiters can be drawn by lot now, until ${until}. Anyone can do this: ${type}.${warning}`)
        : {
            turn: 'draw',
            text: `The number that draws the arbiters is not there yet. Try ${type} again later, by ${until}.${warning}`,
          }
    case 'hearing':
      return isLate || isReady
        ? anyone(`The arbiters have had their time. Anyone can have their votes counted now: ${type}.`)
        : { turn: 'arbiters', text: hearingText(one, commits), areCommitsOver: commits?.areOver ?? false }
    case 'appealable':
      return isLate
        ? anyone(
            `Nobody appealed. Anyone can make the ruling (${one.ruling}) final now, which pays what it awards: ${type}.`,
          )
        : {
            turn: 'parties',
            text: `The arbiters have ruled (${one.ruling}). Anybody can appeal until ${until}. Without an appeal, the ruling becomes final.${appealWarning ? ` Warning: ${appealWarning}.` : ''}`,
          }
    default:
      return { turn: 'nobody', text: outcomeText(one) }
  }
}

function hearingText({ caseId, deadline }: Case, commits: Details['commits']): string {
  const commit = `\`nexus complaint commit ${caseId}\``
  const reveal = `before ${formatUtcSeconds(deadline)}: \`nexus complaint reveal ${caseId}\``
  if (!commits) return `The arbiters commit to their votes with ${commit}, and then reveal them ${reveal}.`
  if (commits.areOver)
    return `The commits are over. Each arbiter who committed must reveal the vote now, ${reveal}. Not revealing costs a penalty.`
  return `Each arbiter must commit to a vote before ${formatUtcSeconds(commits.until)}: ${commit}. From then on, or once all have committed, each must reveal it ${reveal}. Missing either costs a penalty.`
}

/** A jump cannot be undone, and a cover whose evidence is late only refunds its premium. */
import { readPartStates } from '@nexus/cover/onchain/pools/evidence-state'
import { inputError, NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { unpackHeader } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { followHistory } from '@nexus/practice/world/time/history'
import { type CommandNetwork, openChain } from '../shared/network.ts'
import { terminalQuestions } from '../shared/questions.ts'
import { nameCover } from './news.ts'
import type { ClockOptions } from './options.ts'

interface Jump {
  now: number
  wanted: number
}

/** @returns the sold covers that lack evidence whose deadline the jump passes, the most urgent first */
async function listEndangered(network: CommandNetwork, { now, wanted }: Jump, options: ClockOptions) {
  const history = followHistory(network, await openChain(options))
  await history.follow()
  const endOf = new Map(history.find('AepAnchored').map(({ args }) => [args.aepId, unpackHeader(args.header).to]))
  const found: { name: string; deadline: number }[] = []
  for (const offer of history.offers.values()) {
    // Pauses and disputes only make a deadline later.
    if (offer.parts.every(part => wanted < part.windowEndsAt + part.reportSeconds)) continue
    const states = await readPartStates(network, offer.coverId, offer.parts)
    const deadlines = offer.parts.flatMap(({ windowEndsAt }, n) => {
      const state = states[n]
      const isMeasured = state?.counting.some(({ aepId }) => endOf.get(aepId) === windowEndsAt)
      return state && !isMeasured && now < state.reportingEndsAt && state.reportingEndsAt <= wanted
        ? state.reportingEndsAt
        : []
    })
    if (deadlines.length > 0) found.push({ name: nameCover(offer), deadline: Math.min(...deadlines) })
  }
  return found.sort((a, b) => a.deadline - b.deadline)
}

async function findDanger(network: CommandNetwork, jump: Jump, options: ClockOptions): Promise<string | undefined> {
  try {
    const [first, ...others] = await listEndangered(network, jump, options)
    if (!first) return undefined
    const more = others.length === 0 ? '' : `, and that of ${others.length} more`
    const cover = `the sold cover ${JSON.stringify(first.name)} (${formatUtcSeconds(first.deadline)})`
    return `this jump passes the deadline for the evidence of ${cover}${more}. What is not measured by then pays nothing, and only refunds its premium.`
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return `the sold covers cannot be read (${error.code}), so this jump may pass the deadline for their evidence.`
  }
}

/** Warns of a jump that loses a payout. On a terminal, it asks first. @throws NexusError `not-confirmed` */
export async function confirmJump(network: CommandNetwork, jump: Jump, options: ClockOptions): Promise<void> {
  const danger = await findDanger(network, jump, options)
  if (!danger) return
  const command = `nexus clock ${formatUtcSeconds(jump.wanted)} --wait`
  process.stderr.write(`warning: ${printable(danger)}\n\`${command}\` lets the operators measure on the way.\n`)
  if (options.yes || !process.stdin.isTTY) return
  const questions = terminalQuestions(process.stdin, process.stderr)
  const question = { flag: '--yes', text: 'Jump anyway? [y/N]', read: (answer: string) => /^y(es)?$/i.test(answer) }
  if (!(await questions.ask(undefined, question).finally(questions.close)))
    throw inputError('not-confirmed', `time has not moved: run \`${command}\``)
}

/** The extra party: it chooses when to act, and which of the calls that would succeed it sends. */
import { linesOf } from '@nexus/governance/powers/lines'
import { DAY } from '@nexus/kit/time'
import { encodeAbiParameters, type Hex } from 'viem'
import { decodeCall, fieldOf } from './abis.ts'
import { createDictionary } from './dictionary.ts'
import { drawArguments } from './draw.ts'
import type { Random } from './random.ts'
import type { Recording } from './record.ts'
import { type Gap, isEntry, listServiceCalls, listSteps } from './replay.ts'
import { isSignature, signCall, takesSignature } from './sign.ts'
import type { Step } from './stage.ts'
import type { Target } from './targets.ts'

/** A call that the extra party has sent, before the step with the index `gap`. */
export interface Move extends Step {
  title: string
  gap: number
  isSigned?: boolean
}

/** A run has so many turns. */
const TURNS = [8, 16, 32]
/** At each turn it tries so many calls in one request, and sends a few of those that succeed. */
const TRIED_CALLS = 60
const SENT_CALLS = 3
/** Each run dwells on so many functions. */
const FOCUS = 6

/** Lists the first half of each signature among a call's values. */
function listSignatures(inputs, values): string[] {
  return inputs.flatMap((input, n) => {
    const value = fieldOf(values, input, n)
    if (isSignature(input)) return value.length > 66 || input.name === 'r' ? [value.slice(2, 66)] : []
    if (input.type.endsWith(']'))
      return value.flatMap(one => listSignatures([{ ...input, type: input.type.replace(/\[\d*\]$/, '') }], [one]))
    return input.components ? listSignatures(input.components, value) : []
  })
}

/** Returns, for each signature of a story, the first gap in which others can see it. */
function dateSignatures({ setUp, steps, options }): Map<string, number> {
  const dated = new Map()
  const calls = [...setUp.map(step => ({ ...step, gap: 0 })), ...steps.map((step, gap) => ({ ...step, gap }))]
  // Nobody sends an option, so nobody else ever sees its signatures.
  for (const { data, gap } of [...calls, ...options.map(option => ({ ...option, gap: Infinity }))]) {
    const { inputs = [], values } = decodeCall(data) ?? {}
    for (const signature of listSignatures(inputs, values))
      if (BigInt(`0x${signature}`) > 0n) dated.getOrInsert(signature, gap)
  }
  return dated
}

export function createExtraParty(recording: Recording, name: string, random: Random) {
  const { network, tape, targets, used, findTarget } = recording
  const { chain } = network
  const { pick, chance, weighted, below } = random
  const { address, keys } = tape.parties[name]
  const me = address.toLowerCase() as Hex
  const signer = network.signers.find(one => one.address === address)
  const parties = Object.values(tape.parties).map(party => party.address.toLowerCase())
  const contracts = [...new Set(targets.map(({ to }) => to))]
  const numbers = recording.dictionaries.all.pools.get('number')
  const signatures = [...dateSignatures(tape)]
  // A gap in which time passes stands there three times.
  const gaps = listSteps(tape).flatMap(({ time }, n, steps) => (time - steps[n - 1]?.time > DAY / 2 ? [n, n, n] : [n]))
  const lastEntry = tape.steps.findLastIndex(isEntry)
  const options = tape.options.filter(({ from }) => [me, tape.parties.stranger.address.toLowerCase()].includes(from))
  const counts = new Map(targets.map(target => [target, { tries: 0, successes: 0, sent: 0, errors: new Set() }]))
  const ofOwnKeys = new Set(targets.filter(({ title }) => linesOf(title).some(({ key }) => keys.includes(key))))

  /** Prefers its own keys' functions and the story's contracts. A function that always fails in the same way is seldom tried. */
  function weigh(target: Target): number {
    const { tries, successes, errors } = counts.get(target)
    const promise = successes > 0 || tries < 4 || errors.size > 1 ? 10 : tries < 40 ? 2 : 1
    return promise * (used.has(target.to) ? 2 : 1) * (ofOwnKeys.has(target) ? 3 : 1)
  }

  /** Plans one run. @param avoided the titles of functions that it leaves alone */
  function planRun(avoided: Set<string>, turns = pick(TURNS)) {
    const moves: Move[] = []
    const own = createDictionary()
    const choices = targets.filter(({ title }) => !avoided.has(title))
    const deck = choices.flatMap(target => Array(weigh(target)).fill(target))
    const promising = choices.filter(target => counts.get(target).successes > 0 || ofOwnKeys.has(target))
    const focus = Array.from(
      { length: FOCUS },
      () => weighted(promising, one => (ofOwnKeys.has(one) ? 5 : 1)) ?? pick(deck),
    )
    const signable = deck.filter(target => takesSignature(target) && used.has(target.to))
    // A run that keeps somebody from entering is void, so some begin after the last entry.
    const firstGap = chance(0.4) ? lastEntry + 1 : 0
    const turnGaps = Array.from({ length: turns }, () => pick(gaps.filter(gap => gap >= firstGap)))

    async function send(call, gap: number) {
      const target = findTarget(call)
      if (!target || avoided.has(target.title)) return
      const move = {
        from: me,
        to: call.to,
        data: call.data,
        title: target.title,
        gap,
        time: chain.now(),
        isSigned: call.isSigned,
      }
      const logs = await chain.send(move)
      if (!logs) return
      moves.push(move)
      counts.get(target).sent++
      own.addLogs(logs)
      own.addCall(call.data)
    }

    async function takeTurn(gap: number) {
      const context = { random, me, time: chain.now(), parties, contracts, own, ...recording.dictionaries }
      const unseen = signatures.filter(([, seenAt]) => seenAt > gap).map(([signature]) => signature)
      const calls = Array.from({ length: TRIED_CALLS }, () => pick(chance(0.25) ? focus : deck))
        .map(target => {
          const data = target.selector + encodeAbiParameters(target.inputs, drawArguments(target, context)).slice(2)
          return { target, to: target.to, data }
        })
        .filter(({ data }) => !unseen.some(signature => data.includes(signature)))
      let possible = []
      for (const [n, { success, returnData }] of (await chain.probe(me, calls)).entries()) {
        const count = counts.get(calls[n].target)
        count.tries++
        if (success) {
          count.successes++
          possible.push(calls[n])
        } else count.errors.add(returnData.slice(0, 10))
      }
      // Most calls that succeed are dull, and succeed always. It sends the rare ones.
      for (let n = 0; n < SENT_CALLS && possible.length > 0; n++) {
        const call = weighted(possible, ({ target }) =>
          n === 0 && focus.includes(target) ? 1 : (1 + counts.get(target).sent) ** -2,
        )
        possible = possible.filter(({ target }) => target !== call.target)
        await send(call, gap)
      }
      const target = pick(signable)
      const signed = target && (await signCall(chain, me, [signer], target, drawArguments(target, context)))
      if (signed?.succeeds) await send({ ...signed, to: target.to }, gap)
    }

    async function act({ index, from, until }: Gap) {
      if (index < firstGap) return
      const ownTurns = turnGaps.filter(gap => gap === index)
      const deadlines = ownTurns.length > 0 ? numbers.filter(time => time >= from && time < until).map(Number) : []
      const drawTime = () => pick([from, until, from + below(until - from + 1), pick(deadlines) ?? from])
      const chosen = options.filter(({ gap }) => gap === index && chance(0.3))
      const times = [...ownTurns.map(() => ({ time: drawTime() })), ...chosen]
      for (const { time, ...option } of times.sort((a, b) => a.time - b.time)) {
        await chain.moveTo(Math.min(time, until))
        if (option.data) await send(option, index)
        else {
          // Now and then it plays the keeper, at a time when the story's keeper does not.
          if (chance(0.15)) await send(pick(await listServiceCalls(chain, tape)) ?? { data: '' }, index)
          await takeTurn(index)
        }
      }
    }
    return { act, moves }
  }

  return { planRun, countTries: () => counts.values().reduce((sum, { tries }) => sum + tries, 0) }
}

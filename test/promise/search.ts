/** Searches one story for calls of one extra party that leave somebody else with less, without a line that states this power. */
import { mayHarm } from '@nexus/governance/powers/lines'
import { encode, usd } from './abis.ts'
import { createExtraParty, type Move } from './extra-party.ts'
import type { Loss } from './outcome.ts'
import { createRandom } from './random.ts'
import type { Recording } from './record.ts'
import { replay } from './replay.ts'
import type { Step } from './stage.ts'

export interface Finding {
  extra: string
  /** No call of these can be left out. */
  moves: Move[]
  losses: Loss[]
  pending: Step[]
}

/** Gives a party so much money that spending never keeps it from its own steps, and lets every contract take that. */
export async function enrich({ network, tape, targets }: Recording, extra: string) {
  const { chain, manifest } = network
  const { address } = tape.parties[extra]
  const spenders = [...new Set(targets.map(({ to }) => to))]
  const calls = [['mint', address, usd(1e9)], ...spenders.map(spender => ['approve', spender, 2n ** 200n])]
  await tape.rewind()
  await chain.sendAll(
    address,
    calls.map(call => ({ to: manifest.assets.nxUSD, data: encode('TestStablecoin', ...call) })),
  )
  return chain.mark()
}

/** Drops halves of a list, then quarters and so on, for as long as the rest still fails. */
async function shrink<T>(list: T[], fails: (fewer: T[]) => Promise<boolean>): Promise<T[]> {
  let kept = list
  for (let size = Math.ceil(kept.length / 2); size > 0; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let n = 0; n < kept.length && kept.length > size;) {
      const fewer = kept.toSpliced(n, size)
      if (await fails(fewer)) kept = fewer
      else n += size
    }
  return kept
}

export function replayMoves({ network, tape, baseline }: Recording, extra: string, moves: Move[], rewind?) {
  async function act({ index }) {
    for (const move of moves) if (move.gap === index) await network.chain.send(move, move.time)
  }
  return replay(network, tape, { extra, baseline, act, rewind })
}

interface Search {
  extra: string
  seed: string
  /** The turns of each run. By default they vary. */
  turns?: number
  /** Says whether to begin another run. */
  goesOn: (progress: { runs: number; findings: Finding[] }) => boolean
}

export async function search(recording: Recording, { extra, seed, turns, goesOn }: Search) {
  const { network, tape, baseline } = recording
  const rewind = await enrich(recording, extra)
  const random = createRandom(`${seed} ${extra}`)
  const party = createExtraParty(recording, extra, random)
  const listVictims = (title: string) => mayHarm(title, tape.parties[extra].keys)
  const isStated = (loss: Loss, { title }: Move) => listVictims(title).some(victim => loss.is.includes(victim))
  const stated = [...new Set(recording.targets.map(({ title }) => title))].filter(
    title => listVictims(title).length > 0,
  )

  /** A stated power must not hide another one, so each loss is judged by the calls that have no right to cause it. */
  async function explain(moves: Move[], loss: Loss): Promise<Finding | undefined> {
    const again = (some: Move[]) => replayMoves(recording, extra, some, rewind)
    const loses = async (some: Move[]) => (await again(some)).losses.some(({ name }) => name === loss.name)
    const unstated = moves.filter(move => !isStated(loss, move))
    if (unstated.length < moves.length && !(await loses(unstated))) return undefined
    const fewest = await shrink(unstated, loses)
    const { losses, pending } = await again(fewest)
    return { extra, moves: fewest, losses, pending }
  }

  const progress = { runs: 0, voidRuns: 0, findings: [] as Finding[], statedLosses: 0, moves: [] as Move[] }
  for (; goesOn(progress); progress.runs++) {
    // A run with a loss takes longer. So most runs use none of the stated powers, and no run repeats a finding.
    const allowed = random.chance(0.3) ? [random.pick(stated), random.pick(stated)] : []
    const found = progress.findings.map(({ moves }) => moves.at(-1)?.title)
    const { act, moves } = party.planRun(
      new Set([...stated.filter(title => !allowed.includes(title)), ...found]),
      turns,
    )
    const { losses, isVoid } = await replay(network, tape, { extra, baseline, act, rewind })
    if (isVoid) progress.voidRuns++
    progress.moves.push(...moves)
    for (const loss of losses) {
      const finding = await explain(moves, loss)
      if (finding) {
        progress.findings.push(finding)
        break
      }
      progress.statedLosses++
    }
  }
  return { ...progress, tried: party.countTries() }
}

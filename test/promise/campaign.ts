/** Searches a story with each of its extra parties. */
import { describeFinding } from './describe.ts'
import type { Network } from './network.ts'
import { record } from './record.ts'
import { search } from './search.ts'
import { stories } from './stories.ts'

interface Campaign {
  seed: string
  /** By default, those that the story names. */
  extras?: string[]
  /** The processor time that the extra parties share, unless each gets a number of `runs`. Recording comes on top. */
  seconds?: number
  runs?: number
  turns?: number
  log?: (line: string) => void
}

function readProcessorSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/** @returns each finding in words with the command that repeats it, the extra parties' calls, and the functions that succeed in the story */
export async function searchStory(
  network: Network,
  name: string,
  { seed, extras, seconds, runs, turns, log }: Campaign,
) {
  if (!stories[name]) throw new Error(`unknown story "${name}"; use one of: ${Object.keys(stories).join(', ')}`)
  const recording = await record(network, stories[name])
  const parties = extras ?? recording.extras
  const findings: string[] = []
  const moves = []
  for (const extra of parties) {
    const start = readProcessorSeconds()
    const until = start + seconds / parties.length
    const goesOn = progress => (runs === undefined ? readProcessorSeconds() < until : progress.runs < runs)
    const result = await search(recording, { extra, seed: `${seed} ${name}`, turns, goesOn })
    const counts = [
      `${result.runs} runs`,
      `${result.voidRuns} void`,
      `${result.tried} calls tried`,
      `${result.moves.length} sent`,
      `${result.moves.filter(({ isSigned }) => isSigned).length} signed`,
      `${result.statedLosses} stated losses`,
      `${(readProcessorSeconds() - start).toFixed(1)} s`,
    ]
    log?.(`${name}, ${extra}: ${counts.join(', ')}`)
    moves.push(...result.moves)
    const command = `node test/promise/run.ts --story ${name} --as ${extra} --seed ${seed} --runs ${result.runs}${turns ? ` --turns ${turns}` : ''}`
    for (const finding of result.findings) {
      findings.push(`${describeFinding(recording, finding)}\n  repeat: ${command}`)
      log?.(findings.at(-1))
    }
  }
  return { findings, moves, titles: recording.titles }
}

/** Puts a finding into words. */
import { DAY } from '@nexus/kit/time'
import { formatUnits } from 'viem'
import { decodeCall, toJson } from './abis.ts'
import type { Recording } from './record.ts'
import type { Finding } from './search.ts'

export function describeFinding({ tape, targets, findTarget }: Recording, { extra, moves, losses, pending }: Finding) {
  const names = new Map([
    ...targets.map(({ to, title }) => [to, title.split('.')[0]]),
    ...Object.entries(tape.parties).map(([name, { address }]) => [address.toLowerCase(), name]),
  ])
  const nameStep = step => (step ? (findTarget(step)?.title ?? 'a call outside the suite') : 'the end')
  const describeArguments = ({ data }) =>
    toJson(decodeCall(data)?.values ?? [data])
      .slice(1, -1)
      .replace(/0x\w{40}\b/g, address => names.get(address.toLowerCase()) ?? address)
      .replace(/\b(0x\w{6}|\d{8})\w{16,}(\w{4})/g, '$1…$2')
      .replaceAll('"', '')
  const describeMove = move => {
    const day = ((move.time - tape.steps[0].time) / DAY).toFixed(1)
    return `  day ${day}, before step ${move.gap} (${nameStep(tape.steps[move.gap])}): ${move.title}(${describeArguments(move)})`
  }
  const lost = losses.map(({ name, assets }) => (assets ? `${name} loses ${formatUnits(assets, 6)}` : `${name} fails`))
  return [
    `With ${extra} as the extra party, ${lost.join(', ')}:`,
    ...moves.map(describeMove),
    ...(pending.length > 0 ? [`  never done: ${[...new Set(pending.map(nameStep))].join(', ')}`] : []),
  ].join('\n')
}

import { existsSync } from 'node:fs'
import { countBlocksForDraws } from '@nexus/governance/grievance/blocks-for-draws'
import { readSeats } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { DAY, formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { type Input, jsonOption, optional } from '../shared/fields.ts'
import { openChain, openNetwork, reading } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'

const clockOptions = { ...networkOptions, ...jsonOption }

type Move = (now: number) => number

function parseMove(text: string): Move {
  const [, count, unit] = /^\+(\d{1,4})([dh])$/.exec(text) ?? []
  if (count) return now => now + Number(count) * (unit === 'd' ? DAY : 3_600)
  const time = parseUtcSeconds(text)
  return () => time
}

const clockCommand = action({
  description:
    'Move the clock of a local chain forward, to try out what happens on a later date. It also mines the blocks that a draw of arbiters waits for. Other chains refuse it. Without a time, print what time it is there.',
  example: '2026-03-10T00:00:00Z --rpc $RPC_URL',
  args: {
    time: optional(
      'time',
      'The new time in UTC, such as 2026-03-10 or 2026-03-10T12:00:00Z, or a step, such as +3d or +2h',
      parseMove,
    ),
  },
  options: clockOptions,
  run: input => moveClock(input.time, input),
})

export const command = (): Command => build('clock', clockCommand)

async function moveClock(move: Move | undefined, options: Input<typeof clockOptions>): Promise<void> {
  // The practice world has a clock before it has a manifest.
  const network = options.manifest && !existsSync(options.manifest) ? undefined : await openNetwork(options)
  const client = network?.client ?? (await openChain(options))
  // methods of a local chain, which viem has no types for
  const request = (method: string, ...params: unknown[]) => reading(() => client.request({ method, params } as never))
  const clock = chainClock(request)
  const now = await clock.nowSeconds()
  const wanted = move?.(now)
  if (wanted === undefined)
    return emit(options.json === true, { time: formatUtcSeconds(now) }, () => `It is ${formatUtcSeconds(now)}.`)
  if (now > wanted)
    throw inputError(
      'clock-is-later',
      `it is ${formatUtcSeconds(now)} on this chain already: its clock only moves forward`,
      {
        now: formatUtcSeconds(now),
      },
    )
  const seats = network?.manifest.governance ? await reading(() => readSeats(network)) : []
  const blocks = !network
    ? 0n
    : await reading(() => countBlocksForDraws(network, wanted, line => process.stderr.write(`${line}\n`)))
  for (let mined = 0n; mined < blocks; mined++) await request('evm_mine')
  // each of those blocks took a second
  const reached = blocks > 0n ? Math.max(wanted, (await clock.nowSeconds()) + 1) : wanted
  await clock.moveTo(reached)
  const ended = seats.filter(({ lapsed, termEndsAt }) => !lapsed && termEndsAt <= reached).map(({ seatId }) => seatId)
  if (ended.length > 0) process.stderr.write(`${endedTermsWarning(ended)}\n`)
  emit(options.json === true, { time: formatUtcSeconds(reached) }, () => `It is now ${formatUtcSeconds(reached)}.`)
}

const endedTermsWarning = (seatIds: readonly number[]): string =>
  [
    `warning: this passed the end of the term of seat ${seatIds.join(', ')}. Such a seat cannot propose or vote. Covers and payouts go on.`,
    'To govern again, renew the terms with `nexus nvm break-glass` (docs/explanation/governance.md#break-glass-transactions), or start a new network.',
  ].join('\n')

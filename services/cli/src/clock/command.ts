import { countBlocksForDraws } from '@nexus/governance/grievance/blocks-for-draws'
import { readSeats } from '@nexus/governance/seats'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/runtime/localchain/clock'
import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { type Input, jsonOption, optional } from '../shared/fields.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'

const clockOptions = { ...networkOptions, ...jsonOption }

const clockCommand = action({
  description:
    'Move the clock of a local chain forward, to try out what happens on a later date. It also mines the blocks that a draw of arbiters waits for. Other chains refuse it. Without a time, print what time it is there.',
  example: '2026-03-10T00:00:00Z --rpc $RPC_URL',
  args: { time: optional('time', 'The new time in UTC, such as 2026-03-10T00:00:00Z', parseUtcSeconds) },
  options: clockOptions,
  run: input => moveClock(input.time, input),
})

export const command = (): Command => build('clock', clockCommand)

async function moveClock(wanted: number | undefined, options: Input<typeof clockOptions>): Promise<void> {
  const network = await openNetwork(options)
  // methods of a local chain, which viem has no types for
  const request = (method: string, ...params: unknown[]) =>
    reading(() => network.client.request({ method, params } as never))
  const clock = chainClock(request)
  const now = await clock.nowSeconds()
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
  const seats = network.manifest.governance ? await reading(() => readSeats(network)) : []
  const blocks = await reading(() => countBlocksForDraws(network, wanted, line => process.stderr.write(`${line}\n`)))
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

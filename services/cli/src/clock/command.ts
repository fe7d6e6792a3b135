import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { chainClock } from '@nexus/practice/local/clock'
import { Command } from 'commander'
import { withExample } from '../shared/example.ts'
import { type NetworkOptions, openNetwork, reading, withNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { blocksForDraws } from './draws.ts'

export function command(): Command {
  const clock = withNetwork(new Command('clock'))
    .description(
      'Move the clock of a local chain forward, to try out what happens on a later date. It also mines the blocks that a draw of arbiters waits for. Other chains refuse it. Without a time, print what time it is there.',
    )
    .argument('[time]', 'The new time in UTC, such as 2026-03-10T00:00:00Z')
    .option('--json', 'Print the result as one JSON document')
    .action(moveClock)
  return withExample(clock, 'clock 2026-03-10T00:00:00Z --rpc $RPC_URL')
}

async function moveClock(time: string | undefined, options: NetworkOptions & { json?: true }): Promise<void> {
  const wanted = time === undefined ? undefined : parseUtcSeconds(time)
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
  const blocks = await reading(() => blocksForDraws(network, wanted))
  for (let mined = 0n; mined < blocks; mined++) await request('evm_mine')
  // each of those blocks took a second
  const reached = blocks > 0n ? Math.max(wanted, (await clock.nowSeconds()) + 1) : wanted
  await clock.moveTo(reached)
  emit(options.json === true, { time: formatUtcSeconds(reached) }, () => `It is now ${formatUtcSeconds(reached)}.`)
}

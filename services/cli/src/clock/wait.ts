/** `nexus clock --wait`: time passes, and the services keep up. */
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { describeDuty } from '@nexus/lib/duties/describe'
import { followHistory } from '@nexus/practice/world/time/history'
import { passTime } from '@nexus/practice/world/time/pass-time'
import { createWaiter } from '@nexus/practice/world/time/services'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { systemClock } from '@nexus/runtime/service/clock'
import { type CommandNetwork, openChain, withChainErrors } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { formatDuties, readDuties } from './duties.ts'
import { openClock } from './jump.ts'
import { createNews } from './news.ts'
import type { ClockOptions } from './options.ts'
import { findGateway, findServices } from './services.ts'

const TIMEOUT_SECONDS = 120

const warn = (text: string) => void process.stderr.write(`warning: ${text.split('\n').map(printable).join('\n')}\n`)

export async function waitUntil(network: CommandNetwork, until: number, options: ClockOptions): Promise<void> {
  const { client, manifest } = network
  if (!isDevelopmentChain(manifest.chainId))
    throw inputError('usage', `chain ${manifest.chainId} is not a local chain, so its time cannot be moved`)
  const json = options.json === true
  const timeoutMs = 1_000 * (options.timeout ?? TIMEOUT_SECONDS)
  const { nowSeconds, mine, jumpTo } = openClock(client, network)
  const history = followHistory(network, await openChain(options))
  await history.follow()
  const { services, site } = await findServices(options.node, timeoutMs)
  services.push(...(await findGateway(options.gateway, timeoutMs)))
  const tell = createNews(network, history, site)
  const events: { time: string; text: string }[] = []

  function report(seconds: number, text: string): void {
    const time = formatUtcSeconds(seconds)
    events.push({ time, text })
    if (!json) process.stdout.write(`${time.slice(0, 10)}  ${printable(text)}\n`)
  }

  /** A committee starts without an event. */
  async function moveTo(seconds: number): Promise<void> {
    const [from, reached] = [await nowSeconds(), await jumpTo(seconds)]
    const last = history.findLastCommittee()
    if (last && from < last.activeFrom && last.activeFrom <= reached)
      report(last.activeFrom, `Committee ${last.configVersion} takes over`)
  }
  const isStopped = (now: number) => now < history.findStopEnd()

  async function follow(): Promise<boolean> {
    const found = await history.follow()
    for (const event of found)
      for (const text of await tell(event)) {
        const { timestamp } = await withChainErrors(() => client.getBlock({ blockNumber: event.blockNumber }))
        report(Number(timestamp), text)
      }
    return found.length > 0
  }

  const { now, duties } = await passTime(
    {
      nowSeconds,
      moveTo,
      awaitRest: createWaiter(
        { services, clock: systemClock, mine, follow, isStopped, warn },
        { timeoutMs, ignoresStuck: options.ignoreStuck },
      ),
      listDeadlines: history.listDeadlines,
      readDuties: options.ignoreDuties ? undefined : () => readDuties(network, options.account ?? []),
      warn,
    },
    until,
  )
  const [time, reached] = [formatUtcSeconds(now), now >= until]
  emit(json, { time, reached, events, duties: duties.map(describeDuty) }, () =>
    (reached
      ? [`It is now ${time}.`, ...formatDuties(duties, now, site)]
      : [
          `Stopped early, at ${time}, because somebody must act.`,
          ...formatDuties(duties, now, site),
          `Then go on with \`nexus clock ${formatUtcSeconds(until)} --wait\`. With --ignore-duties, it waits for nobody.`,
        ]
    ).join('\n'),
  )
}

import { readFile } from 'node:fs/promises'
import { readWatchConfig, type WatchConfig } from '@nexus/governance/watch/config'
import { watcher } from '@nexus/governance/watch/role'
import { tryAgainError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { requireRestored } from '@nexus/runtime/backup/restored'
import { action } from '../shared/define.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { type CommandNetwork, type NetworkOptions, openNetwork, withChainErrors } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'

async function sendTest(settings: WatchConfig, who: string): Promise<void> {
  const { sendTestMessages } = await import('@nexus/lib/duties/watch/test-message')
  const results = await sendTestMessages(settings, who)
  for (const { to, problem } of results) process.stdout.write(`${printable(`${to}: ${problem ?? 'sent'}`)}\n`)
  const failed = results.filter(({ problem }) => problem !== null).map(({ to }) => to)
  if (failed.length > 0) throw tryAgainError('not-told', `the test did not reach ${failed.join(', ')}`, { failed })
}

/** Opens the network again when its manifest has changed, as at the hand-over. */
function followManifest(options: NetworkOptions): () => Promise<CommandNetwork> {
  let last: { text: string | undefined; network: CommandNetwork } | undefined
  const readText = async () => options.manifest && readFile(options.manifest, 'utf8')
  return async () => {
    const text = await readText().catch(() => last?.text) // `openNetwork` says what is wrong with it
    if (!last || last.text !== text) last = { text, network: await openNetwork(options) }
    return last.network
  }
}

export const watch = action({
  description:
    'Tell people of their duties by e-mail and webhook: when one begins, and before it ends. Seats also hear what their votes count for, and what was executed. Runs until it is stopped, and looks every minute unless "lookSeconds" says otherwise.',
  example: '--config watch.json --rpc $RPC_URL --manifest nexus.json',
  options: {
    config: required('file', 'Who is told, and how (JSON, described in docs/how-to/duties.md)'),
    once: flag('Look once, send what is new and exit, for example from cron'),
    test: optional('who', 'Send a test message and exit: to all, to the seat with this number, or to this account'),
    ...networkOptions,
  },
  async run({ config, once, test, ...options }) {
    await requireRestored(watcher, config)
    const settings = readWatchConfig(config)
    if (test !== undefined) return sendTest(settings, test)
    const { chain, manifestFile } = settings
    const open = followManifest({
      ...options,
      ...(chain && { rpc: chain.rpcUrls.join() }),
      ...(manifestFile && { manifest: manifestFile }),
    })
    const { openDutyWatch } = await import('@nexus/lib/duties/watch/watch')
    const { dutyCommands } = await import('../duties/command-line.ts')
    const watching = openDutyWatch(await open(), settings, dutyCommands, open)
    if (!once) {
      const { lookUntilStopped } = await import('@nexus/runtime/alerts/telling')
      return lookUntilStopped('nvm-watch', settings.lookSeconds, watching)
    }
    try {
      await withChainErrors(() => watching.look())
    } finally {
      watching.close()
    }
  },
})

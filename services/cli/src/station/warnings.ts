import path from 'node:path'
import { readKey } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles } from '@nexus/edge-bridge/setup'
import { ANSWERS, type WarningReport } from '@nexus/edge-bridge/warnings/book'
import { readWarning } from '@nexus/edge-bridge/warnings/config'
import { historyOf, sendingsText, stateText } from '@nexus/edge-bridge/warnings/page'
import { partnerToken } from '@nexus/edge-bridge/warnings/routes'
import { signAnswer } from '@nexus/edge-bridge/warnings/warner'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { systemClock } from '@nexus/runtime/service/clock'
import { action } from '../shared/define.ts'
import { jsonOption, oneOf, required } from '../shared/fields.ts'
import { emit, rows } from '../shared/output.ts'
import { followPracticeClock } from '../shared/practice.ts'
import { ask } from './ask.ts'
import { gatewayOptions } from './options.ts'

export const warnings = action({
  description:
    'Show the warnings of a receiver: who was asked, what they said, and whom they reached. Also prints the addresses of its feeds of alerts (CAP).',
  example: '--dir receiver',
  options: gatewayOptions,
  async run({ dir, json }) {
    const { listen, tls, keyFile, warnings: files } = readBridgeConfig(path.join(dir, bridgeFiles.config))
    const [first] = files.map(readWarning)
    if (!first) throw inputError('no-warnings', `${dir} has no warnings: add them to its ${bridgeFiles.config}`)
    const host = { '0.0.0.0': '127.0.0.1', '::': '[::1]' }[listen.host] ?? listen.host
    const all = (await ask(`${tls ? 'https' : 'http'}://${host}:${listen.port}`, '/warnings')) as WarningReport[]
    const feeds = {
      public: `${first.url}/alerts/feed.xml`,
      partners: `${first.url}/alerts/${partnerToken(readKey(keyFile))}/feed.xml`,
    }
    const now = ((await followPracticeClock()) ?? systemClock).nowMs() / 1_000
    emit(json === true, { warnings: all, feeds }, () => warningsText(all, feeds, now))
  },
})

export const answer = action({
  description:
    'Decide on a warning, as one of the people who are asked: yes warns everybody, no does not, over says that the danger has passed.',
  example: 'nyando yes --person "The chief" --gateway http://192.168.1.10:7431 --signer my-key',
  args: { name: required('warning', 'Its name'), said: required('answer', '', oneOf(ANSWERS)) },
  options: {
    person: required('name', 'Who you are, as the warning names you'),
    gateway: required('url', 'Where the receiver is'),
    signer: required('folder', 'Folder with your key.pem, whose public key the warning has'),
    ...jsonOption,
  },
  async run({ name, said, gateway, signer, person, json }) {
    const all = (await ask(gateway, '/warnings')) as WarningReport[]
    const newest = all.find(one => one.name === name)
    if (!newest) throw inputError('unknown-warning', `there is no warning "${name}" now`, { name })
    const key = readKey(path.join(signer, bridgeFiles.key))
    const taken = await ask(gateway, '/answers', signAnswer({ warning: newest.id, person, answer: said }, key))
    emit(json === true, taken, () => `The answer "${said}" to "${name}" counts`)
  },
})

function warningsText(all: readonly WarningReport[], feeds: { public: string; partners: string }, now: number): string {
  const parts = all.map(report => {
    const history = historyOf(report).map(({ at, text }) => [formatUtcSeconds(at), text] as const)
    const title = `${report.isDrill ? 'Drill' : 'Warning'} ${report.name}: ${stateText(report, now)}`
    const begin = [formatUtcSeconds(report.startedAt), 'began'] as const
    return rows(printable(title), [begin, ...history, ...sendingsText(report).map(text => ['', text] as const)])
  })
  const about = rows('Alerts (CAP)', [
    ['for the public', feeds.public],
    ['for partners', feeds.partners],
  ])
  return [...(parts.length > 0 ? parts : ['No warnings yet']), about].join('\n')
}

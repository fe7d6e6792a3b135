import path from 'node:path'
import { readKey } from '@nexus/edge-bridge/bridge'
import type { SignedAct } from '@nexus/edge-bridge/outputs/acts'
import { type Reason, signOrder, signRelease } from '@nexus/edge-bridge/outputs/order'
import { findPayingReason, findReadingReason, toLowerHex } from '@nexus/edge-bridge/outputs/reading-reason'
import { bridgeFiles } from '@nexus/edge-bridge/setup'
import { governanceOf } from '@nexus/governance/contracts'
import { isDecisionExecuted } from '@nexus/governance/is-executed'
import type { Hex } from '@nexus/kit/canonical'
import { ExitCode, inputError, NexusError, verificationError } from '@nexus/kit/errors'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { systemClock } from '@nexus/runtime/service/clock'
import { isHash } from 'viem'
import { feedNamed } from '../feed/specification.ts'
import { action } from '../shared/define.ts'
import { flag, type Input, jsonOption, optional, required, withDefault } from '../shared/fields.ts'
import { look, lookOptions } from '../shared/look.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { ask } from './ask.ts'

const ORDER_SECONDS = 600
const WAIT_MS = 5_000
const NO_REASON = 'no-reason'

const outputArgument = { output: required('output', 'Its name in the configuration of the gateway') }
const gatewayField = required('url', 'Where the gateway is')

const orderOptions = {
  gateway: gatewayField,
  signer: required('folder', 'Folder of a receiver or gateway whose key the gateway accepts for this output'),
  seconds: withDefault(optional('n', 'For how long', parseCount), '30'),
  feed: optional('feed', 'File with the feed specification, or its ID'),
  atLeast: optional('value', 'The latest reading of the feed must be this high'),
  maxAgeHours: withDefault(
    optional('n', 'and end at most so long ago. Readings of stations are on chain after 72 hours', parseCount),
    '96',
  ),
  cover: optional('id', "Instead of a feed: a cover, such as a plan's stage, whose latest reading must pay", parseHash),
  decision: optional('id', 'Instead of evidence: a decision of the seats that was carried out', parseHash),
  drill: flag('Instead of a reading: a drill. It needs no chain'),
  wait: flag('If there is no reason yet, wait for one; also while the chain or the gateway cannot be reached'),
  ...lookOptions,
}

type OrderOptions = Input<typeof orderOptions>

export const order = action({
  description:
    'Switch a siren, lamp or relay at a gateway, or start a warning, if a reading on chain is high enough or a decision was carried out. The gateway has its own limits, and the same reading or decision counts once.',
  example: 'siren --gateway http://192.168.1.10:7430 --signer receiver --feed flood.json --at-least 4.5 --wait',
  args: outputArgument,
  options: orderOptions,
  run: input => sendOrder(input.output, input),
})

export const release = action({
  description: 'Let orders switch an output again after the stop button. Needs the folder of the gateway itself.',
  example: 'siren --gateway http://127.0.0.1:7430 --signer gateway',
  args: outputArgument,
  options: { gateway: gatewayField, signer: required('folder', 'Folder of the gateway'), ...jsonOption },
  async run({ output, gateway, signer, json }) {
    const key = readKey(path.join(signer, bridgeFiles.key))
    const stop = (await fetchActs(gateway)).findLast(one => one.output === output && one.act === 'stopped')
    if (!stop) throw inputError('not-stopped', `the stop button of "${output}" was never pressed`, { output })
    const answer = await ask(gateway, '/releases', signRelease({ output, stop: stop.hash }, key))
    emit(json === true, answer, () => `Orders can switch "${output}" again`)
  },
})

async function sendOrder(output: string, options: OrderOptions): Promise<void> {
  const { gateway, signer, seconds, wait, json } = options
  const key = readKey(path.join(signer, bridgeFiles.key))
  const send = async (): Promise<{ reason: Reason; checks: Finding[] | undefined }> => {
    const reason: Reason | string = options.drill
      ? { kind: 'drill', at: Math.floor(Date.now() / 1_000) }
      : await look(options, network => findReason(network, options))
    if (typeof reason === 'string') throw verificationError(NO_REASON, `nothing was switched: ${reason}`)
    const { key: gatewayKey } = (await ask(gateway, '/ready')) as { key: Hex }
    const expiresAt = Math.floor(Date.now() / 1_000) + ORDER_SECONDS
    const signed = signOrder({ gateway: gatewayKey, output, seconds, expiresAt, reason }, key)
    const { checks } = (await ask(gateway, '/orders', signed)) as { checks?: Finding[] } // those of a warning's drill
    return { reason, checks }
  }
  const { reason, checks } = await (wait ? retryUntilSent(send) : send())
  emit(json === true, { output, seconds, reason, checks }, () =>
    [`The gateway has accepted the order for "${output}"`, ...(checks ?? []).map(checkText)].join('\n'),
  )
  if (checks?.some(({ state }) => state === 'bad'))
    throw verificationError(
      'siren-silent',
      'the drill has begun, but a flood would leave a siren silent: mend what is listed',
    )
}

const checkText = ({ state, found, remedy = '' }: Finding): string =>
  `${state === 'bad' ? 'Mend this: ' : ''}${found}. ${remedy}`.trim()

/** Tries until there is a reason, and also while the chain or the gateway cannot be reached: a siren may wait for years. */
async function retryUntilSent<T>(send: () => Promise<T>): Promise<T> {
  let said = ''
  for (;;) {
    try {
      return await send()
    } catch (error) {
      const isTold = error instanceof NexusError && error.code !== NO_REASON
      if (!(error instanceof NexusError) || (isTold && error.exitCode !== ExitCode.tryAgain)) throw error
      if (isTold && error.message !== said) process.stderr.write(`${error.message}. Trying again\n`)
      said = isTold ? error.message : ''
    }
    await systemClock.sleep(WAIT_MS)
  }
}

/** @returns the reason for an order, or a sentence that says why there is none */
async function findReason(network: CommandNetwork, options: OrderOptions): Promise<Reason | string> {
  const { feed, atLeast, maxAgeHours, decision, cover } = options
  if (cover !== undefined) {
    if ((feed ?? atLeast ?? decision) === undefined) return findPayingReason(network, cover)
    throw inputError('usage', '--cover is a reason of its own: leave out --feed, --at-least and --decision')
  }
  if (decision === undefined && feed !== undefined && atLeast !== undefined)
    return findReadingReason(network, await feedNamed(network, feed), { threshold: atLeast, maxAgeHours })
  if (decision === undefined || feed !== undefined || atLeast !== undefined)
    throw inputError('usage', 'give either --feed and --at-least, or --decision, or --cover')
  if (!(await isDecisionExecuted(network, decision))) return 'the decision was not carried out'
  const { manifest } = network
  return { kind: 'decision', chainId: manifest.chainId, nvm: toLowerHex(governanceOf(manifest).nvm), id: decision }
}

function parseHash(text: string, name: string): Hex {
  if (isHash(text)) return toLowerHex(text)
  throw inputError('usage', `invalid ${name} "${text}": expected 0x and 64 hex digits`)
}

function parseCount(text: string, name: string): number {
  if (/^[1-9]\d{0,4}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a whole number above 0`)
}

async function fetchActs(gateway: string): Promise<SignedAct[]> {
  const acts: SignedAct[] = []
  for (;;) {
    const next = (await ask(gateway, `/acts?after=${acts.at(-1)?.sequence ?? 0}`)) as SignedAct[]
    if (next.length === 0) return acts
    acts.push(...next)
  }
}

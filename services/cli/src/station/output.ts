import path from 'node:path'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { anchorStateOf, isFinal } from '@nexus/chain/states'
import { readKey } from '@nexus/edge-bridge/bridge'
import type { SignedAct } from '@nexus/edge-bridge/outputs/acts'
import { type Reason, signOrder, signRelease } from '@nexus/edge-bridge/outputs/order'
import { bridgeFiles } from '@nexus/edge-bridge/setup'
import { governanceOf } from '@nexus/governance/contracts'
import type { Hex } from '@nexus/kit/canonical'
import { scaleDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { ExitCode, inputError, NexusError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { systemClock } from '@nexus/runtime/clock'
import { Command } from 'commander'
import { isHash } from 'viem'
import { feedNamed } from '../feed/specification.ts'
import { isKnown } from '../legacy/policy/actions.ts'
import { withExample } from '../shared/example.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import type { Network } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { ask } from './ask.ts'

interface GatewayOptions {
  gateway: string
  signer: string
  json?: true
}
interface OrderOptions extends LookOptions, GatewayOptions {
  seconds: string
  feed?: string
  atLeast?: string
  maxAgeHours: string
  decision?: string
  drill?: true
  wait?: true
}

const ORDER_SECONDS = 600
const WAIT_MS = 5_000
const NO_REASON = 'no-reason'

export const order = (): Command =>
  withExample(
    withLook(new Command('order'))
      .description(
        'Switch a siren, lamp or relay at a gateway, or start a warning, if a reading on chain is high enough or a decision was carried out. The gateway has its own limits, and the same reading or decision counts once.',
      )
      .argument('<output>', 'Its name in the configuration of the gateway')
      .requiredOption('--gateway <url>', 'Where the gateway is')
      .requiredOption(
        '--signer <folder>',
        'Folder of a receiver or gateway whose key the gateway accepts for this output',
      )
      .option('--seconds <n>', 'For how long', '30')
      .option('--feed <feed>', 'File with the feed specification, or its ID')
      .option('--at-least <value>', 'The latest reading of the feed must be this high')
      .option(
        '--max-age-hours <n>',
        'and end at most so long ago. Readings of stations are on chain after 72 hours',
        '96',
      )
      .option('--decision <id>', 'Instead of a reading: a decision of the NVM that was carried out')
      .option('--drill', 'Instead of a reading: a drill. It needs no chain')
      .option(
        '--wait',
        'If there is no reason yet, wait for one; also while the chain or the gateway cannot be reached',
      )
      .action(sendOrder),
    'station order siren --gateway http://192.168.1.10:7430 --signer receiver --feed flood.json --at-least 4.5 --wait',
  )

export const release = (): Command =>
  withExample(
    new Command('release')
      .description('Let orders switch an output again after the stop button. Needs the folder of the gateway itself.')
      .argument('<output>', 'Its name in the configuration of the gateway')
      .requiredOption('--gateway <url>', 'Where the gateway is')
      .requiredOption('--signer <folder>', 'Folder of the gateway')
      .option('--json', 'Print the result as one JSON document')
      .action(async (output: string, { gateway, signer, json }: GatewayOptions) => {
        const key = readKey(path.join(signer, bridgeFiles.key))
        const stop = (await actsOf(gateway)).findLast(one => one.output === output && one.act === 'stopped')
        if (!stop) throw inputError('not-stopped', `the stop button of "${output}" was never pressed`, { output })
        const answer = await ask(gateway, '/releases', signRelease({ output, stop: stop.hash }, key))
        emit(json === true, answer, () => `Orders can switch "${output}" again`)
      }),
    'station release siren --gateway http://127.0.0.1:7430 --signer gateway',
  )

async function sendOrder(output: string, options: OrderOptions): Promise<void> {
  const { gateway, signer, wait, json } = options
  const key = readKey(path.join(signer, bridgeFiles.key))
  const seconds = countOf('--seconds', options.seconds)
  const send = async (): Promise<Reason> => {
    const reason: Reason | string = options.drill
      ? { kind: 'drill', at: Math.floor(Date.now() / 1_000) }
      : await look(options, network => reasonIn(network, options))
    if (typeof reason === 'string') throw verificationError(NO_REASON, `nothing was switched: ${reason}`)
    const { key: gatewayKey } = (await ask(gateway, '/ready')) as { key: Hex }
    const expiresAt = Math.floor(Date.now() / 1_000) + ORDER_SECONDS
    await ask(gateway, '/orders', signOrder({ gateway: gatewayKey, output, seconds, expiresAt, reason }, key))
    return reason
  }
  const reason = await (wait ? patiently(send) : send())
  emit(json === true, { output, seconds, reason }, () => `The gateway has accepted the order for "${output}"`)
}

/** Tries until there is a reason, and also while the chain or the gateway cannot be reached: a siren may wait for years. */
async function patiently<T>(send: () => Promise<T>): Promise<T> {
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

/** @returns why there is none, if so */
function reasonIn(network: Network, { feed, atLeast, maxAgeHours, decision }: OrderOptions): Promise<Reason | string> {
  if (decision !== undefined && feed === undefined && atLeast === undefined) return decisionIn(network, decision)
  if (decision === undefined && feed !== undefined && atLeast !== undefined)
    return readingIn(network, feed, atLeast, countOf('--max-age-hours', maxAgeHours))
  throw inputError('usage', 'give either --feed and --at-least, or --decision')
}

async function readingIn(network: Network, named: string, atLeast: string, hours: number): Promise<Reason | string> {
  const { client, manifest } = network
  const { feedId, spec } = await feedNamed(network, named)
  const latest = () =>
    client.readContract({
      ...{ address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'latestOf', args: [feedId] },
    })
  if (!(await isKnown(latest))) return 'the feed has no reading yet'
  const [anchor, number] = await latest()
  const state = anchorStateOf(number)
  const value = unscaleDecimal(anchor.value, spec.decimals)
  const { timestamp } = await client.getBlock()
  if (state !== 'anchored' && !isFinal(state)) return `the latest reading is ${state}`
  if (anchor.to + hours * 3_600 < Number(timestamp)) return `the latest reading is of ${formatUtcSeconds(anchor.to)}`
  if (anchor.value < scaleDecimal(atLeast, spec.decimals)) return `the latest reading is ${value}`
  return {
    ...{ kind: 'reading', chainId: client.chain.id, registry: lower(manifest.registry), feedId: lower(feedId) },
    ...{ sequence: anchor.sequence, value: String(anchor.value) },
  }
}

async function decisionIn({ client, manifest }: Network, id: string): Promise<Reason | string> {
  if (!isHash(id)) throw inputError('usage', `invalid --decision "${id}": expected 0x and 64 hex digits`)
  const { nvm } = governanceOf(manifest)
  const state = await client.readContract({
    ...{ address: nvm, abi: nexusValidationModuleAbi, functionName: 'stateOf', args: [id] },
  })
  return state === EXECUTED
    ? { kind: 'decision', chainId: client.chain.id, nvm: lower(nvm), id: lower(id) }
    : 'the decision was not carried out'
}
/** Of DecisionState. */
const EXECUTED = 4

const lower = (hex: Hex): Hex => `0x${hex.slice(2).toLowerCase()}`

function countOf(option: string, text: string): number {
  if (/^[1-9]\d{0,4}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${option} "${text}": expected a whole number above 0`)
}

async function actsOf(gateway: string): Promise<SignedAct[]> {
  const acts: SignedAct[] = []
  for (;;) {
    const next = (await ask(gateway, `/acts?after=${acts.at(-1)?.sequence ?? 0}`)) as SignedAct[]
    if (next.length === 0) return acts
    acts.push(...next)
  }
}

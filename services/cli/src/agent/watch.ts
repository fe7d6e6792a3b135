import { amountText } from '@nexus/actions/asset'
import { forgetEarlier } from '@nexus/governance/agents/begin'
import { managerAbi, redeemArgs } from '@nexus/governance/agents/delegation'
import { manager } from '@nexus/governance/agents/enforcers'
import type { Kept } from '@nexus/governance/agents/episodes'
import { type AgentLink, linkBytes } from '@nexus/governance/agents/link'
import { mandateId, type SignedMandate } from '@nexus/governance/agents/mandate'
import { readMandateNonce } from '@nexus/governance/agents/read-purse'
import { endRight } from '@nexus/governance/agents/rights'
import { findSuspicions, MAX_BEYOND, requestsBeyond } from '@nexus/governance/agents/suspicion'
import { verificationError } from '@nexus/kit/errors'
import { channelsOf } from '@nexus/runtime/alerts/channels'
import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import type { Finding } from '@nexus/runtime/alerts/journal'
import { smsChannel } from '@nexus/runtime/alerts/sms-channel'
import { lookUntilStopped } from '@nexus/runtime/alerts/telling'
import { heartbeatHoursSchema, openWatcher, type ReadItem } from '@nexus/runtime/alerts/watcher'
import { readGateway, smsTransport } from '@nexus/runtime/notify/sms'
import { readConfig, resolveFrom, url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import type { LedgerOptions } from '../pay/shared.ts'
import { type CommandNetwork, type NetworkOptions, openNetwork, withChainErrors } from '../shared/network.ts'
import { namesKey, type SignerOptions, signerOf } from '../shared/signer.ts'
import { parseAddress } from '../shared/suite.ts'
import { send } from '../shared/write.ts'
import { questionAbout } from './question.ts'
import { answersOf, episodesOf, purseAbi, readSigned } from './shared.ts'
import { recordsOf } from './suspicion.ts'

const schema = z.strictObject({
  /** Of the web pages, for links. */
  page: url,
  /** Of `nexus pay serve`, where people approve payments. */
  payPage: url.optional(),
  /** The agent's log, if it is not beside the mandate. The mandate can then be a copy that the agent cannot write to. */
  episodesFile: z.string().min(1).optional(),
  /** Remembers what was told. */
  databaseFile: z.string().default('told-agents.sqlite'),
  alerts: channelsSchema.prefault({}),
  /** Settings of a gateway for text messages, and the numbers that get them. */
  sms: z
    .strictObject({
      gateway: z.string().min(1),
      to: z
        .array(z.string().regex(/^\+\d{8,15}$/))
        .min(1)
        .max(5),
    })
    .optional(),
  heartbeatHours: heartbeatHoursSchema.optional(),
  lookSeconds: z.int().min(1).max(86_400).default(60),
})
type Config = z.infer<typeof schema> & { episodesFile: string }

export interface WatchOptions extends NetworkOptions, SignerOptions, LedgerOptions {
  config: string
  once?: true
}

/** Tells the owner on the phone what waits, and stops an agent that behaves strangely. */
export async function watch(file: string, options: WatchOptions): Promise<void> {
  const at = resolveFrom(options.config)
  const written = readConfig(options.config, schema)
  const episodesFile = written.episodesFile ? at(written.episodesFile) : episodesOf(file)
  const config: Config = { ...written, ...resolveAlerts(written, at), episodesFile }
  const network = await openNetwork(options)
  const channels = [
    ...channelsOf(config.alerts, 'Your AI agent'),
    ...(config.sms ? [smsChannel(smsTransport(readGateway(at(config.sms.gateway)), process.env), config.sms.to)] : []),
  ]
  const watching = openWatcher(
    { databaseFile: at(config.databaseFile), channels, sender: 'agent', heartbeatHours: config.heartbeatHours },
    readItem => findingsOf(network, file, config, options, readItem),
  )
  if (!options.once) return lookUntilStopped('agent-watch', config.lookSeconds, watching)
  try {
    await withChainErrors(() => watching.look())
  } finally {
    watching.close()
  }
}

const coded = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url')

async function findingsOf(
  network: CommandNetwork,
  file: string,
  config: Config,
  options: WatchOptions,
  readItem: ReadItem,
): Promise<Finding[]> {
  const mandate = await readItem('the mandate', () => readSigned(file))
  if (!mandate) return []
  const { signed, agent } = mandate
  const id = mandateId(mandate, signed)
  const nonce = await readMandateNonce(network, id.purse)
  if (nonce !== signed.nonce) {
    const message = `The mandate of ${agent.name} in ${file} is not in force. If another one is, nobody watches it: give the watcher that file`
    return [{ kind: 'not-in-force', subject: `${id.content} ${nonce}`, message }]
  }
  const records = await recordsOf(config.episodesFile, mandate, options)
  const suspicions = await findSuspicions(network, mandate, records, readItem)
  const findings: Finding[] = []
  if (suspicions.length > 0) {
    const why = `${agent.name}: ${suspicions.join('; ')}`
    const isStopped =
      namesKey(options) && (await readItem('the result of its stop', () => stop(network, mandate, options)))
    const message = isStopped
      ? `Stopped ${why}. To let it go on, sign its mandate again`
      : `Stop ${why}. ${linkOf(config, mandate, null)}`
    findings.push({ kind: 'suspended', subject: id.content, message })
  }
  const answers = await readItem('the answered drafts', () => answersOf(network, mandate))
  if (!answers) return findings
  const waiting = (records.log?.episodes ?? []).filter(
    ({ hash, episode }) => episode.kind === 'draft' && episode.at > signed.since.at && !answers.has(hash),
  )
  // The suspension says how many requests there are, so the rest need not flood the phone.
  const flood = new Set(requestsBeyond(mandate, records.log).slice(MAX_BEYOND))
  for (const draft of waiting.filter(one => !flood.has(one))) {
    const message = await readItem(`draft ${draft.hash}`, () => messageOf(network, config, mandate, draft))
    if (message) findings.push({ kind: 'asks', subject: draft.hash, message })
  }
  return findings
}

function linkOf({ page }: Config, mandate: SignedMandate, asked: AgentLink['asked']): string {
  const bytes = linkBytes({ mandate: mandateId(mandate, mandate.signed), end: mandate.signed.end, asked })
  return `${page}/#/agent/${coded(Buffer.from(bytes.slice(2), 'hex'))}`
}

/** The agent writes the log, so no text of it is passed on. @throws NexusError `not-in-mandate` */
async function messageOf(
  network: CommandNetwork,
  config: Config,
  mandate: SignedMandate,
  draft: Kept,
): Promise<string> {
  const { cover, holder, coverAssets, calls, prepared, import: number } = draft.episode
  if (cover && holder && coverAssets) {
    const wanted = { draft: draft.hash, cover, holder: parseAddress(holder), coverAssets: BigInt(coverAssets) }
    const { asset, facts, doesAgentGain } = await questionAbout(network, mandate, wanted)
    const link = linkOf(config, mandate, doesAgentGain ? { ...wanted, agent: mandate.agent.account } : wanted)
    const sentences = facts.map(([label, text]) => `${label.charAt(0).toUpperCase()}${label.slice(1)}: ${text}.`)
    return `Insure ${amountText(wanted.coverAssets, asset)} for ${wanted.holder}? ${sentences.join(' ')} ${link}`
  }
  const { decisions, payments, warnings } = mandate.drafts ?? {}
  if (decisions && calls)
    return `Propose a decision? The page says what it does. ${config.page}/#/propose/${coded(Buffer.from(JSON.stringify(calls)))}`
  if (payments && number !== undefined)
    return `Prepared: payments, import ${number}. Two people must check them. ${config.payPage ?? ''}`.trim()
  const warning = warnings?.names.find(name => prepared === `the warning ${name}`)
  if (warning) return `Prepared: the warning ${warning}. The person on duty decides.`
  throw verificationError('not-in-mandate', `the mandate allows no draft such as ${draft.hash}: check the agent`)
}

/** By the right that the owner signed for this: the key only pays for gas. */
async function stop(network: CommandNetwork, mandate: SignedMandate, options: SignerOptions): Promise<true> {
  const { signed } = mandate
  const args = redeemArgs(endRight(mandateId(mandate, signed)), signed.end, [forgetEarlier])
  const call = { label: 'stop the agent', address: manager, abi: managerAbi, functionName: 'redeemDelegations', args }
  await send({ network, account: await signerOf(options), abi: purseAbi }, [call])
  return true
}

import { readFileSync } from 'node:fs'
import path from 'node:path'
import { sendPlan } from '@nexus/actions/send-calls'
import { readKey } from '@nexus/edge-bridge/bridge'
import { signOrder } from '@nexus/edge-bridge/outputs/order'
import { bridgeFiles } from '@nexus/edge-bridge/setup'
import { addEpisode, type Episode, readEpisodes } from '@nexus/governance/agents/episodes'
import type { SignedMandate } from '@nexus/governance/agents/mandate'
import { listTexts } from '@nexus/governance/call-texts'
import { addCallWords } from '@nexus/governance/call-words'
import { parseCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { asNvmReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { readDraft } from '@nexus/governance/nvm/effects'
import { type Hex, sha256Hex } from '@nexus/kit/canonical'
import { inputError, verificationError } from '@nexus/kit/errors'
import { parseMoney } from '@nexus/payments/formats/currency'
import { findingAdvice } from '@nexus/payments/formats/finding'
import { readTemplate } from '@nexus/payments/formats/template'
import { hasOtherAmount, hasOtherPayee, listImport } from '@nexus/payments/payouts/review/listing'
import { keptMappings } from '@nexus/payments/people/lists/mappings'
import { readList } from '@nexus/payments/people/lists/people'
import { type ListChanges, readRowChanges, withEarlierChanges } from '@nexus/payments/people/lists/row-changes'
import { agentName } from '@nexus/payments/store/agent-drafts'
import { attempt } from '@nexus/payments/store/ledger'
import { checkApproval } from '@nexus/payments/transfers/approval'
import { importPeople } from '@nexus/payments/transfers/import'
import { remarkCarried } from '@nexus/payments/transfers/import-list'
import { z } from 'zod'
import { planPurchase } from '../../agent/buy.ts'
import { answersOf, episodesOf, purseAbi, readSigned } from '../../agent/shared.ts'
import { requireTrusted } from '../../agent/suspicion.ts'
import { now, people, withFileErrors, withLedgerOf } from '../../pay/shared.ts'
import type { CommandNetwork } from '../../shared/network.ts'
import { withOperation } from '../../shared/operation.ts'
import { commandText } from '../../shared/remedies.ts'
import { signerOf } from '../../shared/signer.ts'
import { ask } from '../../station/ask.ts'
import { othersWords } from '../others-words.ts'
import { own } from '../own-words.ts'
import { tool, type World } from '../tool.ts'
import { changeLines, markAll, markInLog, markUnlessWordless, moneyText, WAITS_FOR } from '../wording.ts'
import { effectsAnswer } from './proposals.ts'

/** For the log that the owner reads. */
const why = {
  reason: z.string().trim().min(1).max(500).describe('Why you do this'),
  model: z.string().trim().max(80).optional().describe('Name and version of the model that you are'),
}
interface Why {
  reason: string
  model?: string | undefined
}
const MAX_ROWS = 50
const MAX_EPISODES = 20
const WARNING_SECONDS = 600

/** Under the mandate as its owner signed it, unless the agent is suspended. */
const acting = <T>(world: World, act: (network: CommandNetwork, mandate: SignedMandate, file: string) => Promise<T>) =>
  world.onChain(async network => {
    const { mandate: file } = world.acting()
    const mandate = await readSigned(file)
    await requireTrusted(network, file, mandate, world.ledger)
    return act(network, mandate, file)
  })

/** @throws NexusError `not-in-mandate` */
function allowed<T>(what: T | undefined, words: string): T {
  if (what !== undefined) return what
  throw verificationError('not-in-mandate', `the mandate does not let you ${words}: ask its owner`)
}

const draftOf = (
  world: World,
  { agent }: SignedMandate,
  { reason, model }: Why,
  about: Pick<Episode, 'prepared' | 'because' | 'calls' | 'import'>,
): Episode => ({
  ...{ at: now(), kind: 'draft', agent: agent.name, reason, ...(model ? { model } : {}), seen: [...world.seen] },
  ...about,
})

export const buyCover = tool({
  name: 'buy_cover',
  title: 'Buy a cover',
  description:
    'Buys a cover with the money that the owner set aside for you, if your mandate allows it. Anything else becomes a draft, which only the owner can carry out.',
  acts: true,
  input: z.object({
    cover: z.string().describe('ID of the cover, from show_pools'),
    amount: z.string().describe('Sum insured, such as "1000 nxUSD"'),
    holder: z.string().describe('Account of whoever is insured'),
    ...why,
  }),
  answer: ({ cover, ...wish }, world) =>
    acting(world, async (network, mandate, file) => {
      const deps = { network, account: await signerOf(world.acting().signer), abi: purseAbi }
      const intent = { command: 'nexus agent buy', mandate: file, cover, amount: wish.amount, holder: wish.holder }
      return withOperation(deps, intent, async operation => {
        const plan =
          (await operation.resume()) ??
          (await planPurchase(deps, file, mandate, { cover: cover as Hex, ...wish, seen: world.seen })) // `insuredBy` checks it
        const effects = markAll(plan.effects ?? {}, text => markInLog(text, mandate))
        if (plan.calls.length === 0) return { bought: false, ...effects }
        await plan.before?.()
        await operation.storePlan(plan)
        const sent = await sendPlan(operation.deps, plan.calls)
        await plan.after?.(sent)
        return { bought: true, ...effects, transaction: sent[0]?.tx }
      })
    }),
})

export const draftPayments = tool({
  name: 'draft_payments',
  title: 'Prepare payments',
  description:
    'Prepares payments from a list of people in a file. Two people then check and approve them; you cannot. Says which rows are wrong, go to another number than before, or have an unusual amount: leave such rows out, and tell the owner.',
  acts: true,
  input: z.object({
    file: z.string().describe('Name of the file with the list (CSV or .xlsx)'),
    purpose: z.string().trim().min(1).max(140).describe('Nobody is paid twice for one purpose, such as "April"'),
    sheet: z.string().optional().describe('Sheet of the workbook, if several have people'),
    leaveOutRows: z.array(z.int().positive()).default([]).describe('Rows that are not to be paid now'),
    onlyCheck: z.boolean().default(false).describe('Look at the list, and prepare nothing'),
    ...why,
  }),
  answer: ({ file: name, sheet, purpose, leaveOutRows, onlyCheck, ...why }, world) =>
    acting(world, async (_, mandate, log) => {
      const { provider, max } = allowed(mandate.drafts?.payments, 'prepare payments')
      const template = readTemplate(provider)
      const bytes = readFileSync(await world.file(name))
      const { kept, earlier } = withLedgerOf(world.ledger, store => ({
        kept: keptMappings(store),
        earlier: readRowChanges(store, { purpose }),
      }))
      function readRows(changes?: ListChanges) {
        const list = withFileErrors(name, () => readList(bytes, template, { kept, sheet, ...changes }))
        if (changes) remarkCarried(list.read, changes)
        return list
      }
      const { read, warnings } = withEarlierChanges(readRows(), earlier, {}, readRows)
      const listed = read.people.filter(({ row }) => !leaveOutRows.includes(row))
      const by = agentName(mandate.agent.name)
      const about = { template, purpose, isPurposeGiven: true, file: path.basename(name), by, isAgent: true }
      const found = withLedgerOf(world.ledger, store =>
        attempt(store, onlyCheck, () => {
          const done = importPeople(store, { ...read, people: listed, ...about, at: now(), retry: false })
          if (!onlyCheck && done.total > parseMoney(max.replace(` ${template.currency}`, ''), template.currency))
            throw verificationError('too-much', `${moneyText(done.total, template.currency)} are more than ${max}`)
          const all = done.number === null ? [] : [...listImport(store, done.number)]
          const findings = done.number === null ? [] : checkApproval(store, done.number, now()).findings
          return { ...done, findings, listed: all.map(one => ({ ...one, amount: BigInt(one.amount) })) }
        }),
      )
      const total = moneyText(found.total, template.currency)
      const amounts = found.listed.map(({ amount }) => amount).sort((a, b) => Number(a - b))
      const usual = amounts[Math.floor(amounts.length / 2)] ?? 0n
      const rowsOf = (rows: readonly { row: number }[]) => rows.slice(0, MAX_ROWS).map(({ row }) => row)
      if (!onlyCheck && found.number !== null)
        await addEpisode(
          episodesOf(log),
          draftOf(world, mandate, why, {
            prepared: `payments to ${people(found.people)}, ${total}: import ${found.number}, from a file with the hash ${sha256Hex(bytes)}`,
            because: WAITS_FOR.payments,
            import: found.number,
          }),
        )
      return {
        ...{ prepared: !onlyCheck && found.number !== null, people: found.people, total },
        ...(onlyCheck ? {} : { import: found.number }),
        usualAmount: moneyText(usual, template.currency),
        unusualAmountInRows: rowsOf(
          found.listed.filter(({ amount }) => amount >= usual * UNUSUAL || amount * UNUSUAL <= usual),
        ),
        otherNumberThanBeforeInRows: rowsOf(found.listed.filter(hasOtherPayee)),
        otherAmountThanBeforeInRows: rowsOf(found.listed.filter(hasOtherAmount)),
        wrong: found.problems.slice(0, MAX_ROWS).map(({ row, kind }) => ({ row, kind })),
        ...(warnings.length > 0 && { warnings: warnings.map(({ message }) => othersWords(message)) }),
        ...(found.findings.length > 0 && {
          cannotBeApproved: found.findings.map(one => othersWords(commandText(findingAdvice(one)))),
        }),
      }
    }),
})
/** A decimal point that slipped by one place. */
const UNUSUAL = 10n

export const draftWarning = tool({
  name: 'draft_warning',
  title: 'Prepare a warning',
  description:
    'Asks the person on duty, by text message, whether people are to be warned of a danger. Nobody is warned before this person says yes. The words of the warning are fixed.',
  acts: true,
  input: z.object({ warning: z.string().describe('Name of the warning'), ...why }),
  answer: ({ warning, ...why }, world) =>
    acting(world, async (_, mandate, log) => {
      const { names, gateway } = allowed(mandate.drafts?.warnings, 'prepare warnings')
      allowed(names.includes(warning) || undefined, `prepare "${warning}", only ${names.join(', ')}`)
      const { warningKey } = world.acting()
      if (warningKey === undefined)
        throw inputError('no-warning-key', 'this server has no key for warnings: start it with --warning-key FOLDER')
      const { key } = (await ask(gateway, '/ready')) as { key: Hex }
      const at = Math.floor(Date.now() / 1_000)
      const order = { gateway: key, output: warning, seconds: 1, expiresAt: at + WARNING_SECONDS }
      const signed = signOrder(
        { ...order, reason: { kind: 'draft', at } },
        readKey(path.join(warningKey, bridgeFiles.key)),
      )
      await ask(gateway, '/orders', signed)
      const because = WAITS_FOR.warning
      await addEpisode(episodesOf(log), draftOf(world, mandate, why, { prepared: `the warning ${warning}`, because }))
      return { prepared: true, because }
    }),
})

export const draftDecision = tool({
  name: 'draft_decision',
  title: 'Prepare a decision',
  description:
    'Prepares a decision of the seats. Says what its calls would change. Only a person who holds a seat can propose it.',
  acts: true,
  input: z.object({
    calls: z
      .array(z.object({ contract: z.string(), function: z.string(), args: z.array(z.json()).default([]) }))
      .min(1)
      .max(10)
      .describe('Calls by the names of contracts and functions; large numbers as text'),
    ...why,
  }),
  answer: ({ calls: wanted, ...why }, world) =>
    acting(world, async (network, mandate, log) => {
      allowed(mandate.drafts?.decisions, 'prepare decisions')
      const calls = parseCalls(wanted, contractsOf(network.manifest))
      const { calls: decoded, effects } = await readDraft(network, calls)
      const draft = await addEpisode(
        episodesOf(log),
        draftOf(world, mandate, why, {
          prepared: `a decision: ${callLines(decoded).join('; ')}`,
          because: WAITS_FOR.decision,
          calls: calls.map(({ to, value, data }) => ({ to, value: `${value}`, data })),
        }),
      )
      return {
        prepared: true,
        draft,
        changes: await changeLines(network, decoded),
        ...effectsAnswer(effects),
        texts: listTexts(decoded).map(othersWords),
      }
    }),
})

export const myRequests = tool({
  name: 'my_requests',
  title: 'What became of your requests',
  description: 'Says what you asked for under your mandate lately, what came of it, and what still waits for a person.',
  input: z.object({}),
  answer: (_, world) =>
    world.onChain(async network => {
      const { mandate: file } = world.acting()
      const mandate = await readSigned(file)
      const answers = await answersOf(network, mandate)
      const kept = await readEpisodes(episodesOf(file))
      const requests = kept.slice(-MAX_EPISODES).map(async ({ hash, episode }) => {
        const { calls, agent: _, seen: __, kind, ...one } = episode
        return {
          id: hash,
          kind,
          ...markAll(one, text => markInLog(text, mandate)),
          ...(calls && { prepared: await preparedDecision(network, calls) }),
          ...(answers.has(hash) ? { owner: answers.get(hash)?.isYes ? own`agreed` : own`refused` } : {}),
        }
      })
      return { until: markUnlessWordless(mandate.until), requests: await Promise.all(requests) }
    }),
})

/** The log's own sentence has the texts of the calls, unmarked. */
async function preparedDecision(network: CommandNetwork, logged: NonNullable<Episode['calls']>) {
  const calls = parseCalls(logged, contractsOf(network.manifest))
  const lines = await changeLines(network, await addCallWords(network, await decodeCalls(asNvmReads(network), calls)))
  return lines.reduce((all, line, n) => (n === 0 ? own`${all}${line}` : own`${all}; ${line}`), own`a decision: `)
}

import { randomBytes } from 'node:crypto'
import { assessmentHash, nameAssessment } from '@nexus/governance/assessment'
import { parseCalls } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import { rationaleHashOf } from '@nexus/governance/decision'
import { readDecision } from '@nexus/governance/decisions'
import { readMoney } from '@nexus/governance/money'
import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import type { Hex } from 'viem'
import { type WriteOptions, withWrite } from '../shared/act.ts'
import { withExample } from '../shared/example.ts'
import { readBytes, readJson } from '../shared/files.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { openNetwork, reading } from '../shared/network.ts'
import { emit } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { parseAepId } from '../shared/suite.ts'
import { act, actAsAnyone } from './acting.ts'
import { planExecute, planOpen } from './actions.ts'
import { type HolderOptions, holderOf, withHolder } from './holder.ts'
import { makeSeatKey } from './key.ts'
import { replaceLost, standIn, stillHere } from './lost.ts'
import {
  parseDecisionId,
  parseSeatId,
  parseWhole,
  type RationaleOptions,
  rationaleOf,
  rationalesIn,
  withRationale,
} from './options.ts'
import { decisionDocument, decisionText, overviewOf, seatsOf } from './show.ts'
import { relay, vote } from './vote.ts'
import { watchCommand } from './watch.ts'
import { withdraw } from './withdraw.ts'

const DECISION = '0x5d1f0c6be2a94c7f83a1d0e94b7c26f18e35ab90d7c4f2613be08a97d5e4c312'
const STAND_IN = '0x90F79bf6EB2c4f870365E785982E1f101E93b906'
const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'
const SEND = '--rpc $RPC_URL --key-env PRIVATE_KEY'

export function command(): Command {
  const nvm = new Command('nvm').description(
    'Open, vote on and execute decisions of the NVM (Nexus Validation Machine), whose seats together control the Safe',
  )
  const writing = (name: string) => withWrite(nvm.command(name))

  withExample(
    withHolder(withRationale(writing('open'))),
    `nvm open --seat 2 --calls calls.json --cite ${PACK} --rationale "Pause anchoring until the feed is repaired" ${SEND}`,
  )
    .description(
      'Open a decision on behalf of a seat. Its calls determine its class, and so the votes and the delay that it needs. Only the holder of the seat can do this.',
    )
    .requiredOption('--seat <n>', 'Number of the seat that opens the decision, as listed by `nexus nvm seats`')
    .option(
      '--calls <file>',
      'Calls to execute: a JSON list of {to, value?, data} or {contract, function, args?, value?}. Contracts go by their names in the manifest, such as EvidenceRegistry, RiskPool:NAME or Safe; write large integers as decimal strings',
    )
    .option('--contract <name>', 'Instead of --calls: contract of a single call, by its name in the manifest')
    .option('--function <name>', 'With --contract: name or signature of the function')
    .option('--args <json>', 'With --contract: arguments of the function, as a JSON list', '[]')
    .option('--rationale-uri <uri>', 'Where the rationale is published', '')
    .option(
      '--assessment <file>',
      'Human-rights assessment that voters see first (docs/human-rights.md). Its hash and the words of the rationale go on chain',
    )
    .option('--assessment-url <url>', 'With --assessment: where everybody has been able to read this file for 14 days')
    .option('--cite <aep...>', 'IDs of the evidence packs that the decision is based on')
    .option('--nonce <n>', 'Number that tells this decision from an identical one (default: random)')
    .action(open)
  withExample(
    withHolder(withRationale(writing('vote'))),
    `nvm vote --decision ${DECISION} --seat 2 --choice yes --rationale "The evidence is final" ${SEND}`,
  )
    .description(
      'Vote on a decision on behalf of a seat, on chain or into a signed ballot file that anyone can send later. Only the holder of the seat can do this.',
    )
    .option('--decision <id>', 'ID of the decision')
    .option('--seat <n>', 'Number of the seat that votes, as listed by `nexus nvm seats`')
    .option('--choice <choice>', 'yes, no, abstain, veto or recuse')
    .option(
      '--export <file>',
      'Write a signed ballot to this new file and send nothing. Works offline with --chain-id, --module and --epoch',
    )
    .option(
      '--for-safe <file>',
      "If the seat belongs to a Safe: write the vote to this new file for the Transaction Builder in Safe's app, where the owners sign it. Needs no key",
    )
    .option(
      '--until <time>',
      'End of a signed ballot, such as 2026-03-20T00:00:00Z. Nobody can send it after that (default: the end of the decision)',
    )
    .option('--chain-id <n>', 'Chain ID, if there is no manifest')
    .option('--module <address>', 'Address of the NVM module, if there is no manifest')
    .option('--epoch <n>', 'Epoch of the seat, if there is no --rpc; `nexus nvm seats` shows it')
    .option(
      '--withdrawals <n>',
      'With --until: how often the seat has withdrawn ballots of this decision, if there is no --rpc (default: 0)',
    )
    .option(
      '--digest-only',
      'Print the digest instead of signing it, for a wallet or device that signs elsewhere. Add --export to keep the unsigned ballot',
    )
    .option('--ballot <file>', 'Unsigned ballot file to complete with --signature')
    .option('--signature <hex>', 'With --ballot: signature that was made elsewhere')
    .action(vote)
  withExample(writing('relay'), `nvm relay ballot-seat2.json ballot-seat4.json ${SEND}`)
    .argument('<ballots...>', 'Signed ballot files, as `nexus nvm vote --export` writes them')
    .description(
      'Send signed ballots to the chain. For each decision, this takes one transaction for ballots with an end (--until) and one for the others. Anyone can do this.',
    )
    .action(relay)
  withExample(withHolder(writing('withdraw')), `nvm withdraw --decision ${DECISION} --seat 2 ${SEND}`)
    .description(
      'Make void what a seat has signed for a decision and nobody has sent. The seat can vote again. Only the holder of the seat can do this.',
    )
    .requiredOption('--decision <id>', 'ID of the decision')
    .requiredOption('--seat <n>', 'Number of the seat, as listed by `nexus nvm seats`')
    .action(withdraw)
  withExample(nvm.command('key'), 'nvm key seat')
    .description(
      'Make a new key for a seat that withstands quantum computers (SLH-DSA): an encrypted key and its passphrase, in a folder',
    )
    .argument('<folder>', 'folder for both files')
    .option('--json', 'Print the result as one JSON document')
    .action(makeSeatKey)
  withExample(writing('execute'), `nvm execute --decision ${DECISION} ${SEND}`)
    .description('Execute a decision that has its votes and whose delay has passed. Anyone can do this.')
    .requiredOption('--decision <id>', 'ID of the decision')
    .action((options: WriteOptions & { decision: string }) =>
      actAsAnyone(options, deps => planExecute(deps, parseDecisionId(options.decision))),
    )
  withExample(withHolder(writing('break-glass')), 'nvm break-glass renew-terms.json --sign --key-env PRIVATE_KEY')
    .argument('<file>', 'File that holds the transaction and its signatures; pass it from owner to owner')
    .description(
      'Bypass the NVM with a Safe transaction that five owners sign. Prepare it (--calls), collect signatures (--sign), announce it if its class requires that (--announce), then send it (--execute). Without any of these, show what is missing.',
    )
    .option('--calls <file>', 'Create the file from these calls, in the format of `nexus nvm open --calls`')
    .option('--sign', 'Add the signature of an owner to the file. Needs --rpc only with --pem')
    .option(
      '--sign-announcement',
      'Add the signed announcement of an owner to the file, so that anyone can send it. Needs --rpc only with --pem',
    )
    .option(
      '--announce',
      'Announce the transaction on chain, 7 days before it can be sent. Needs an owner, or the file with a signed announcement',
    )
    .option('--execute', 'Send the transaction once five owners have signed it')
    .action(breakGlass)
  withExample(withHolder(writing('replace-lost')), 'nvm replace-lost seat3.json --sign 1 --key-env PRIVATE_KEY')
    .argument('[file]', 'File that holds the new holder and the signatures; pass it from seat to seat')
    .description(
      'Replace the holder of a seat who has lost the key. Prepare the file (--seat), collect signatures of four other seats (--sign), then announce it (--announce). After 60 days, anyone can complete it (--complete), unless the holder or its stand-in has stopped it. Without any of these, show what is missing.',
    )
    .option('--seat <n>', 'Create the file, to replace the holder of this seat')
    .option('--owner <address>', 'With --seat: account of the new holder, which also becomes an owner of the Safe')
    .option(
      '--signer <hex>',
      'With --seat: key of the new holder if it is not the account: an ERC-7913 signer, such as a verifier and a P-256 key',
    )
    .option(
      '--term-ends <time>',
      'With --seat: end of the new term, such as 2028-03-20. At least 90 days after the announcement',
    )
    .option('--sign <n>', 'Add the signature of this seat to the file. Needs no --rpc')
    .option('--announce', 'Announce the replacement on chain, with the signatures in the file. Anyone can do this')
    .option(
      '--complete',
      'Give the seat to its new holder, from 60 to 90 days after the announcement. Anyone can do this',
    )
    .action(replaceLost)
  withExample(withHolder(writing('still-here')), `nvm still-here --seat 3 ${SEND}`)
    .description(
      'Stop the replacement of a seat, because its holder is still there. Only the holder and its stand-in can do this.',
    )
    .requiredOption('--seat <n>', 'Number of the seat that is being replaced')
    .action(stillHere)
  withExample(withHolder(writing('stand-in')), `nvm stand-in --seat 3 --name ${STAND_IN} ${SEND}`)
    .description(
      'Name an account that can stop a replacement of your seat while you are away. It cannot vote. Only the holder of the seat can do this.',
    )
    .requiredOption('--seat <n>', 'Number of your seat')
    .requiredOption('--name <address>', 'Account of the stand-in, or none')
    .action(standIn)
  withExample(withLook(nvm.command('show')), `nvm show --decision ${DECISION}`)
    .description(
      'Show one decision with its votes and what it still needs. Without --decision, list all decisions, emergency pauses, announced break-glass transactions and the replacement of a lost holder.',
    )
    .option('--decision <id>', 'ID of the decision')
    .option('--aep <id>', 'List only decisions that cite this evidence pack')
    .option(
      '--rationales <files...>',
      'Text or ballot files. Where the hash of a text is on chain, the text is shown next to it',
    )
    .action(show)
  withExample(withLook(nvm.command('simulate')), `nvm simulate --decision ${DECISION} --rpc $RPC_URL`)
    .description(
      'Run the calls of a decision on a fork of the chain, and show whose money and which roles change. Nothing is sent.',
    )
    .option('--decision <id>', 'ID of the decision')
    .option('--calls <file>', 'Instead of --decision: calls in the format of `nexus nvm open --calls`')
    // the simulator is large, and nothing else here needs it
    .action(async options => (await import('./simulate.ts')).simulateDecision(options))
  watchCommand(nvm)
  withExample(withLook(nvm.command('seats')), 'nvm seats')
    .description('List the seats: who holds each one, with which key, until when, and who is the stand-in')
    .action((options: LookOptions) =>
      look(options, async network => {
        const { document, text } = await seatsOf(network)
        emit(options.json === true, document, () => text)
      }),
    )
  return nvm
}

interface OpenOptions extends WriteOptions, HolderOptions, RationaleOptions {
  seat: string
  calls?: string
  contract?: string
  function?: string
  args: string
  rationaleUri: string
  assessment?: string
  assessmentUrl?: string
  cite?: string[]
  nonce?: string
}

async function open(options: OpenOptions): Promise<void> {
  const texts = await textsOf(options)
  const wanted = await callsIn(options)
  const seatId = parseSeatId(options.seat)
  const citedAeps = (options.cite ?? []).map(parseAepId)
  const nonce = options.nonce ? parseWhole(options.nonce, '--nonce') : BigInt(`0x${randomBytes(8).toString('hex')}`)
  const holder = options.pem || options.wallet ? await holderOf(options) : null
  await act(options, deps => {
    const calls = parseCalls(wanted, contractsOf(deps.network.manifest))
    return planOpen(deps, { seatId, nonce, calls, ...texts, citedAeps }, holder)
  })
}

/** Why, and who could be harmed: an assessment is named by its hash in words that are on chain. */
async function textsOf(options: OpenOptions): Promise<{ rationaleHash: Hex; rationaleURI: string }> {
  const { assessment, assessmentUrl: url, rationaleUri } = options
  const rationale = await rationaleOf(options)
  if (assessment === undefined && url === undefined)
    return { rationaleHash: rationale.hash, rationaleURI: rationaleUri }
  if (assessment === undefined || !/^https:\/\/\S+$/.test(url ?? '') || rationaleUri !== '')
    throw inputError(
      'usage',
      'an assessment needs --assessment FILE and --assessment-url with an https:// URL, and no --rationale-uri, because the words go on chain',
    )
  const text = nameAssessment({ url: `${url}`, hash: assessmentHash(await readBytes(assessment)) }, rationale.text)
  return { rationaleHash: rationaleHashOf(text), rationaleURI: `data:,${encodeURIComponent(text)}` }
}

/** From a file, or one call from flags. */
async function callsIn({ calls, contract, function: name, args }: OpenOptions): Promise<unknown> {
  if ((calls === undefined) === (contract === undefined) || (contract === undefined) !== (name === undefined))
    throw inputError('usage', 'no calls given: use --calls FILE, or --contract NAME with --function NAME')
  if (calls !== undefined) return readJson(calls)
  try {
    return [{ contract, function: name, args: JSON.parse(args) }]
  } catch (cause) {
    throw inputError(
      'bad-json',
      `invalid --args: expected a JSON list such as [1, "0x…"] (${(cause as Error).message})`,
      { args },
      cause,
    )
  }
}

async function show(options: LookOptions & { decision?: string; aep?: string; rationales?: string[] }): Promise<void> {
  const id = options.decision === undefined ? null : parseDecisionId(options.decision)
  const aepId = options.aep === undefined ? undefined : parseAepId(options.aep)
  const words = await rationalesIn(options.rationales ?? [])
  await look(options, async network => {
    if (id) {
      const decision = await reading(() => readDecision(network, id))
      const money = await readMoney(network, decision.calls)
      return emit(options.json === true, { ...decisionDocument(decision, words), money }, () =>
        decisionText(decision, words, money),
      )
    }
    const { document, text } = await overviewOf(network, words, aepId)
    emit(options.json === true, document, () => text)
  })
}

interface BreakGlassOptions extends WriteOptions, HolderOptions {
  calls?: string
  announce?: true
  sign?: true
  signAnnouncement?: true
  execute?: true
}

async function breakGlass(file: string, options: BreakGlassOptions): Promise<void> {
  const { calls, announce, sign, signAnnouncement, execute } = options
  if ([calls, announce, sign, signAnnouncement, execute].filter(Boolean).length > 1)
    throw inputError(
      'usage',
      'use only one of --calls, --sign, --sign-announcement, --announce and --execute at a time',
    )
  // Safe's own kit is large, and nothing else here needs it
  const glass = await import('./break-glass.ts')
  if (announce) return act(options, async deps => glass.planAnnounce(deps, await glass.breakGlassIn(file)))
  if (execute) return act(options, async deps => glass.planBreak(deps, await glass.breakGlassIn(file)))
  await asVerdict(async () => {
    const signs = sign ? glass.sign : signAnnouncement ? glass.signAnnouncement : null
    const network = options.rpc || !signs ? await openNetwork(options) : null
    const made = signs
      ? await signs(file, options, network)
      : calls && network
        ? await glass.prepare(network, `${options.rpc}`, await readJson(calls), file)
        : await glass.breakGlassIn(file)
    if (!network)
      return emit(options.json === true, { signed: made.signatures, announcement: made.announcement }, () =>
        glass.signedText(file, made),
      )
    const { document, text } = await glass.describe(network, made)
    emit(options.json === true, document, () => text)
  })
}

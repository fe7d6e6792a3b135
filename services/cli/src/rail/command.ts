import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { parseCalls } from '@nexus/governance/calls-file'
import { type Call, type ClassName, classByTable } from '@nexus/governance/class-table'
import { contractsOf, eventsAndErrorsAbi, governanceOf, railsOf } from '@nexus/governance/contracts'
import { classNeeded } from '@nexus/governance/decisions'
import { asRailReads, callLines, decodeCalls } from '@nexus/governance/decode'
import { railDocuments } from '@nexus/governance/rail/documents'
import { declaredBy, effectsHashOf, parseEffects } from '@nexus/governance/rail/effects'
import { proposalDocument } from '@nexus/governance/rail/proposal'
import { createdProposals, type ProposalView, type Rail, readProposal, readRail } from '@nexus/governance/rail/read'
import { hashOfDeclared, simulateCalls } from '@nexus/governance/rail/simulate'
import { openRailCall } from '@nexus/governance/rail/terms'
import { sha256Hex } from '@nexus/kit/canonical'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { openFork } from '@nexus/runtime/localchain/fork'
import { Argument, Command } from 'commander'
import { decodeFunctionData, encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import { toAccount } from 'viem/accounts'
import { acting, type WriteOptions as Writing, withWrite } from '../shared/act.ts'
import { withExample } from '../shared/example.ts'
import { readJson } from '../shared/files.ts'
import { type LookOptions as LookingOptions, look, withLook } from '../shared/look.ts'
import { manifestOf, type Network, type NetworkOptions, openNetwork, reading, withNetwork } from '../shared/network.ts'
import { emit, listed, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { namesKey } from '../shared/signer.ts'
import { parseAddress, parseAepId } from '../shared/suite.ts'
import { unforkable } from '../shared/unforkable.ts'
import { type Deps, simulate as simulateCall } from '../shared/write.ts'
import { object } from './object.ts'
import { proposalIn, type RailOptions, railIn, textOf, withRail } from './options.ts'
import { planProposal, planStep, planVote, type Support, supports, type Wanted } from './plans.ts'
import { namer, proposalText, railText, rawCalls, simulationText } from './text.ts'

type WriteOptions = Writing & RailOptions

const { act, actAsAnyone } = acting({ abi: eventsAndErrorsAbi, requires: railsOf, verdict: asVerdict })

const CALLS =
  'a JSON list of {to, value?, data} or {contract, function, args?, value?}. Contracts go by their names in the manifest, or are RailGovernor, RailTimelock, RailMembership or RailTreasury; write large integers as decimal strings'
const RAIL = 'Number of the rail, or address of its governor (default: the only rail)'
const PROPOSAL = 'ID of the proposal, or the file that `nexus rail propose` wrote'
const SEND = '--rpc $RPC_URL --key-env PRIVATE_KEY'
const ID = '0x7b20e95ac41d86f3057be2c9a8d41f60b35e97c1d02f84a6be719c3d5f08a264'
const PACK = '0x9a40c7d1b3e85f62a7c90e14d8b36f25c1e7a04bd92f8365e0b1c4a7f6d83e59'

export function command(): Command {
  const rail = new Command('rail').description(
    'Govern a rail (a Nexus instance for one place or field, run by its members): propose, vote and execute',
  )
  const writing = (name: string, example: string) =>
    withExample(withWrite(withRail(rail.command(name))), `rail ${name} ${example} ${SEND}`)
  const looking = (name: string, example: string) =>
    withExample(withLook(withRail(rail.command(name))), `rail ${name} ${example}`)

  looking('show', '1')
    .argument('[rail]', RAIL)
    .option('--proposal <id|file>', 'Show only this proposal')
    .description('Show a rail: its members, settings and proposals, and what each proposal is waiting for')
    .action(show)
  writing(
    'propose',
    `--calls calls.json --description "Repair the river gauge" --cite ${PACK} --effects simulation.json`,
  )
    .description(
      'Propose calls for the members of a rail to vote on. Needs as many votes as the rail requires of proposers.',
    )
    .requiredOption('--calls <file>', `Calls to execute: ${CALLS}`)
    .requiredOption('--description <text|file>', 'Reason for the proposal, as text or as a .md or .txt file')
    .option(
      '--cite <aep...>',
      'IDs of the evidence packs that the proposal is based on. It cannot be executed if one of them is void',
    )
    .option(
      '--effects <file>',
      'Output of `nexus rail simulate --json`. Execution fails if the calls then change anything else',
    )
    .option('--out <file>', 'Where to save the proposal before it is sent (default: proposal-ID.json)')
    .action(propose)
  writing('join', '--reason "Runs the gauge at the old bridge"')
    .description(
      'Propose that an account becomes a member of a rail. Without a key, only prepare the calls, for a member to propose.',
    )
    .requiredOption('--reason <text>', 'Reason to admit the account. The proposal has the text, the call its hash')
    .option('--account <address>', 'Account that joins (default: the account of the key)')
    .option('--out <file>', 'Where to save the proposal or, without a key, the calls')
    .action(join)
  writing('vote', `${ID} for --reason "The gauge has been down since May"`)
    .argument('<proposal>', PROPOSAL)
    .addArgument(new Argument('<support>', 'Your vote').choices(Object.keys(supports)))
    .option('--reason <text>', 'Reason for the vote, published on chain')
    .description('Vote on a proposal, with the votes that your account had when the voting period started')
    .action((proposal: string, support: Support, options: WriteOptions & { reason?: string }) =>
      act(options, async deps => {
        const { rail: at, created } = await proposalIn(deps.network, options, proposal)
        return planVote(deps, at, created, { support, reason: options.reason })
      }),
    )
  const steps = {
    queue: 'Queue a proposal that won its vote, which starts the delay of the timelock. Anyone can do this.',
    execute: 'Execute a queued proposal after its delay. Anyone can do this.',
    cancel:
      'Cancel a proposal. Its proposer can do this, the guardian of the rail unless the proposal only replaces it, and anyone if evidence that it cites is void.',
  }
  for (const step of ['queue', 'execute', 'cancel'] as const)
    writing(step, ID)
      .argument('<proposal>', PROPOSAL)
      .description(steps[step])
      .action((proposal: string, options: WriteOptions) =>
        actAsAnyone(options, async deps => {
          const { rail: at, created } = await proposalIn(deps.network, options, proposal)
          return planStep(deps, at, created, step)
        }),
      )
  writing('object', ID)
    .argument('<proposal>', PROPOSAL)
    .option('--as-calls', 'Send nothing; print the calls as JSON for `nexus nvm open --calls`. Needs no key')
    .description(
      'Object to a queued proposal that replaces the guardian of the rail. It then needs the consent of the NVM. Only the guardian can do this.',
    )
    .action(object)
  looking('simulate', '--calls calls.json --json')
    .argument('[proposal]', PROPOSAL)
    .option('--calls <file>', `Instead of a proposal: ${CALLS}`)
    .option('--balances-only', 'Leave storage slots out of the effects that a proposal can commit to')
    .description(
      'Run a proposal or calls on a fork of the chain, and show which balances, roles and storage slots change. Nothing is sent.',
    )
    .action(simulate)
  looking('documents', '1 --base https://river.example.org/dao --out public/dao')
    .argument('[rail]', RAIL)
    .description('Write the ERC-4824 documents of a rail (dao.json and the files that it names), to publish on the web')
    .requiredOption(
      '--base <url>',
      "URL of the folder where you publish the files. Set the rail's daoURI to URL/dao.json",
    )
    .requiredOption('--out <folder>', 'Folder to write the files to')
    .action(documents)
  withExample(withNetwork(rail.command('open')), 'rail open --terms river-rail.json --out calls.json')
    .description(
      'Prepare the calls that open a new rail, for `nexus nvm open --calls`. Only the NVM can open a rail. With --rpc, the calls are simulated first.',
    )
    .requiredOption('--terms <file>', 'Name, founders, voting rules and other settings of the rail (JSON)')
    .option('--as-calls', 'Print only the calls')
    .option('--out <file>', 'Write the calls to this file')
    .option('--json', 'Print one JSON document to stdout')
    .action(open)
  return rail
}

type LookOptions = LookingOptions & RailOptions

const show = (named: string | undefined, options: LookOptions & { proposal?: string }): Promise<void> =>
  look(options, async network => {
    const { proposal } = options
    if (proposal !== undefined) {
      const { rail, created } = await proposalIn(network, { ...(named ? { rail: named } : {}), ...options }, proposal)
      const view = await reading(() => readProposal(network, rail, created))
      return emit(options.json === true, view, () => proposalText(view))
    }
    const rail = await railIn(network, named ?? options.rail)
    const view = await reading(() => readRail(network, rail))
    const created = await reading(() => createdProposals(network, rail))
    const proposals: ProposalView[] = []
    for (const one of created) proposals.push(await reading(() => readProposal(network, rail, one)))
    emit(options.json === true, { ...view, proposals }, () => railText(view, proposals))
  })

interface DocumentsOptions extends LookOptions {
  base: string
  out: string
}

async function documents(named: string | undefined, options: DocumentsOptions): Promise<void> {
  const base = baseUrl(options.base)
  await look(options, async network => {
    const rail = await railIn(network, named ?? options.rail)
    const made = await reading(() => railDocuments(network, rail, base))
    const files: { file: string; sha256: Hex }[] = []
    for (const [name, { text }] of made) {
      const bytes = new TextEncoder().encode(text)
      await writeFileDurably(path.join(options.out, name), bytes)
      files.push({ file: name, sha256: sha256Hex(bytes) })
    }
    emit(options.json === true, { rail: rail.id, daoURI: `${base}/dao.json`, files }, () =>
      rows(
        `Documents of rail ${rail.id}, written to ${options.out}`,
        files.map(({ file, sha256 }) => [file, sha256] as const),
      ),
    )
  })
}

/** Without the slash at its end. */
function baseUrl(text: string): string {
  const url = URL.parse(text)
  if (url && /^(https?|ipfs|ipns|ar):$/.test(url.protocol) && !url.search && !url.hash) return text.replace(/\/+$/, '')
  throw inputError(
    'bad-base',
    `invalid --base "${text}": expected an http, https, ipfs, ipns or ar URL without query or fragment`,
    { text },
  )
}

/** The proposal is on disk before it is on chain: what is lost in between can be sent again, and is the same. */
async function planKept(deps: Deps, rail: Rail, wanted: Wanted, out: string | undefined) {
  const { file, ...plan } = await planProposal(deps, rail, wanted)
  const name = out ?? `proposal-${file.proposalId}.json`
  const before = () => writeFile(name, `${JSON.stringify(proposalDocument(file), null, 2)}\n`)
  return { ...plan, effects: { ...plan.effects, file: name }, before }
}

interface ProposeOptions extends WriteOptions {
  calls: string
  description: string
  cite?: string[]
  effects?: string
  out?: string
}

async function propose(options: ProposeOptions): Promise<void> {
  const wanted = await readJson(options.calls)
  const description = await textOf(options.description)
  if (description.trim() === '')
    throw inputError('no-description', '--description is empty: give the reason for the proposal')
  const aepIds = (options.cite ?? []).map(parseAepId)
  const effects = options.effects ? parseEffects(await readJson(options.effects)) : null
  await actAsAnyone(options, async deps => {
    const rail = await railIn(deps.network, options.rail)
    const calls = parseCalls(wanted, contractsOf(deps.network.manifest, rail))
    return planKept(deps, rail, { calls, description, aepIds, effects }, options.out)
  })
}

interface JoinOptions extends WriteOptions {
  reason: string
  account?: string
  out?: string
}

async function join(options: JoinOptions): Promise<void> {
  const { reason, out } = options
  if (reason.trim() === '') throw inputError('no-reason', '--reason is empty: give the reason to admit this account')
  const named = options.account === undefined ? null : parseAddress(options.account)
  const admission = (rail: Rail, account: `0x${string}`): Call => ({
    ...{ to: rail.membership, value: 0n },
    data: encodeFunctionData({
      ...{ abi: railMembershipAbi, functionName: 'admit', args: [account, keccak256(stringToHex(reason))] },
    } as const),
  })
  const descriptionOf = (account: string) => `Admit ${account}: ${reason}`
  if (namesKey(options))
    return act(options, async deps => {
      const rail = await railIn(deps.network, options.rail)
      const account = named ?? deps.account.address
      const calls = [admission(rail, account)]
      return planKept(deps, rail, { calls, description: descriptionOf(account), aepIds: [], effects: null }, out)
    })
  if (!named)
    throw inputError('no-account', 'no account given: use --account ADDRESS, or a key with --key-env or --keystore')
  await asVerdict(async () => {
    const network = await openNetwork(options)
    const rail = await railIn(network, options.rail)
    const call = admission(rail, named)
    const timelock = { network, account: toAccount(rail.timelock), abi: eventsAndErrorsAbi }
    await simulateCall(timelock, {
      ...{ label: 'admit', address: rail.membership, abi: railMembershipAbi, functionName: 'admit' },
      args: [named, keccak256(stringToHex(reason))],
    })
    const [decoded] = await decodeCalls(asRailReads(network.manifest, rail), [call])
    const document = { calls: rawCalls([call]), description: descriptionOf(named), rail: rail.id, decoded }
    if (out) await writeFile(out, `${JSON.stringify(document.calls, null, 2)}\n`)
    emit(options.json === true, document, () =>
      rows(`Calls for a member of rail ${rail.id} to propose`, [
        ...listed('action', callLines(decoded ? [decoded] : [])),
        ['calls', out ?? JSON.stringify(document.calls)],
        ['description', document.description],
      ]),
    )
  })
}

interface SimulateOptions extends LookOptions {
  calls?: string
  balancesOnly?: true
}

async function simulate(proposal: string | undefined, options: SimulateOptions): Promise<void> {
  if ((proposal === undefined) === (options.calls === undefined))
    throw inputError('usage', 'nothing to simulate: give either a proposal or --calls FILE')
  const wanted = options.calls ? await readJson(options.calls) : null
  await look(options, async network => {
    const { rail, calls, eta } = await simulated(network, options, proposal, wanted)
    const { manifest } = network
    const contracts = contractsOf(manifest, rail)
    const { timestamp, number } = await reading(() => network.client.getBlock())
    const at = Math.max(Number(timestamp) + 1, eta)
    const fork = await openFork({
      url: `${network.client.transport.url}`,
      chainId: manifest.chainId,
      blockNumber: Number(number),
    }).catch(unforkable)
    try {
      const { effectsGuard, book } = railsOf(manifest)
      const declared = declaredBy(calls, effectsGuard)
      const stage = { governor: rail.governor, timelock: rail.timelock, book, effectsGuard, at }
      const balancesOnly = options.balancesOnly === true
      const simulation = await simulateCalls(fork.request, calls, stage, { balancesOnly }).catch(unforkable)
      const { refused, effects, ...changes } = simulation
      if (refused)
        throw new NexusError(
          ExitCode.verification,
          'refused',
          `${refused.index === null ? 'it' : `call ${refused.index}`} is refused: ${refused.reason ? `${refused.reason}(${refused.args.join(', ')})` : refused.data === '0x' ? 'without a reason, or for want of gas' : refused.data}`,
          {
            details: {
              ...refused,
              call: refused.index === null ? null : rawCalls(calls.slice(refused.index, refused.index + 1))[0],
            },
          },
        )
      const actual = declared ? await hashOfDeclared(fork.request, calls, stage, declared).catch(unforkable) : null
      const commitment = declared && {
        ...{ declared: declared.effectsHash, actual, holds: actual === declared.effectsHash },
      }
      const decoded = await decodeCalls(asRailReads(manifest, rail), calls)
      const effectsHash = effectsHashOf(effects)
      const document = {
        ...{ rail: rail.id, blockNumber: number, calls: decoded, ...changes },
        ...{ effects: { effectsHash, ...effects }, commitment },
      }
      emit(options.json === true, document, () => {
        const text = simulationText({ calls: decoded, simulation, effectsHash }, namer(contracts))
        if (!commitment) return text
        const found = commitment.holds ? 'unchanged' : `changed since, now ${commitment.actual}: execution would fail`
        return `${text}\n${rows('Effects that the proposal commits to', [['hash', `${commitment.declared}: ${found}`]])}`
      })
    } finally {
      await fork.close()
    }
  })
}

async function simulated(network: Network, options: SimulateOptions, proposal: string | undefined, wanted: unknown) {
  if (proposal === undefined) {
    const rail = await railIn(network, options.rail)
    return { rail, calls: parseCalls(wanted, contractsOf(network.manifest, rail)), eta: 0 }
  }
  const { rail, created } = await proposalIn(network, options, proposal)
  const { eta } = await reading(() => readProposal(network, rail, created))
  return { rail, calls: created.calls, eta }
}

interface OpenOptions extends NetworkOptions {
  terms: string
  asCalls?: true
  out?: string
  json?: true
}

/** Nobody opens a rail but the NVM: this is what it has to decide, and in which class. With a chain, it is tried there first. */
async function open(options: OpenOptions): Promise<void> {
  const terms = await readJson(options.terms)
  const manifest = manifestOf(options)
  const { factory } = railsOf(manifest)
  const call = openRailCall(factory, terms)
  const className = options.rpc
    ? await asVerdict(async () => tried(await openNetwork(options), call))
    : classByTable([call], contractsOf(manifest))
  const decoded = await decodeCalls(asRailReads(manifest), [call])
  const calls = rawCalls([call])
  if (options.out) await writeFile(options.out, `${JSON.stringify(calls, null, 2)}\n`)
  const about = rows('Open a rail by a decision of the NVM', [
    ...listed('calls', callLines(decoded)),
    ['class', className],
  ])
  process.stderr.write(`${about}\n`)
  const document = { calls, decoded: decoded[0], class: className, tried: options.rpc !== undefined }
  if (options.asCalls) return emit(false, null, () => JSON.stringify(calls, null, 2))
  emit(options.json === true, document, () =>
    options.out
      ? `Wrote ${options.out}. Use it with \`nexus nvm open --calls ${options.out}\`.`
      : JSON.stringify(calls, null, 2),
  )
}

/** As the Safe would send it. @returns the class that the chain itself derives */
async function tried(network: Network, call: Call): Promise<ClassName> {
  const { safe } = governanceOf(network.manifest)
  const { args = [] } = decodeFunctionData({ abi: railFactoryAbi, data: call.data })
  await simulateCall(
    { network, account: toAccount(safe), abi: eventsAndErrorsAbi },
    { label: 'openRail', address: call.to, abi: railFactoryAbi, functionName: 'openRail', args },
  )
  return reading(() => classNeeded(network, [call]))
}

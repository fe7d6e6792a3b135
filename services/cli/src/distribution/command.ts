import { createWriteStream } from 'node:fs'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { planParsed } from '@nexus/actions/action'
import { amountText, assetAt } from '@nexus/actions/asset'
import { requireNoToken } from '@nexus/actions/payee'
import { batchesOf } from '@nexus/cover/onchain/distribution/calls'
import { readClaimWindow } from '@nexus/cover/onchain/distribution/claim-window'
import { planRest } from '@nexus/cover/onchain/distribution/claims'
import { type DistributionAt, factoryOf, findDistribution, moneyOf } from '@nexus/cover/onchain/distribution/read'
import { payHouseholds } from '@nexus/cover/onchain/holders/declared'
import type { ColumnChoice } from '@nexus/cover/terms/distribution/households'
import {
  type Claim,
  claimLines,
  claimOf,
  createList,
  type DistributionTerms,
  listAccounts,
  listLines,
  readClaim,
} from '@nexus/cover/terms/distribution/list'
import { readEntries } from '@nexus/cover/terms/distribution/read-entries'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError, NexusError } from '@nexus/kit/errors'
import { printWarning } from '@nexus/kit/tables/list'
import { openPlainTable } from '@nexus/kit/tables/table-file'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import { type Address, isAddress } from 'viem'
import { action, build, group } from '../shared/define.ts'
import { asPayee, flag, type Input, optional, required } from '../shared/fields.ts'
import { parseJson, readBytes, requireAbsent, sizeOf } from '../shared/files.ts'
import {
  type CommandNetwork,
  manifestOf,
  type NetworkOptions,
  openNetwork,
  withChainErrors,
} from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit, rows } from '../shared/output.ts'
import { amountListOptions, peopleListChoices } from '../shared/people-list.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { sentText } from '../shared/transact.ts'
import { transaction } from '../shared/transaction.ts'
import { type Deps, type PlannedCall, type SentCall, send } from '../shared/write.ts'
import { openList } from './claims.ts'

const MAX_TABLE_BYTES = 128 * 1024 * 1024
/** Up to 100,000 households, a claim reports every transfer. */
const MAX_REPORTED_CALLS = 2_002

const create = action({
  description:
    'Make a list from a table of accounts and weights. With --rpc, also print the policy holder that a quote must name.',
  example: '--input households.csv --claims-end 2028-01-01T00:00:00Z --out list.json',
  options: {
    input: required('file', 'table of households (CSV or Excel)'),
    claimsEnd: required(
      'time',
      'last time to claim (UTC), except for late payments; the rest then goes to the commons',
    ),
    asset: optional('asset', 'symbol or address of the token (default: the only one of the deployment)'),
    out: required('file', 'file to write the list to; keep it, because claims need it'),
    proofs: optional('file', "file to write each household's own claim to, one a line"),
    accountColumn: optional('name', 'column of the accounts, if it has an unusual name'),
    weightColumn: optional('name', 'column of the weights, if it has an unusual name'),
    ...amountListOptions,
    equal: flag('give every household the same; no weights are read'),
    public: flag('do not hide the accounts; the same table then always gives the same list'),
    json: flag('print one JSON document'),
    ...networkOptions,
  },
  async run(options) {
    const { input, out, proofs, accountColumn, weightColumn } = options
    const claimsEndAt = parseUtcSeconds(options.claimsEnd)
    const asset = assetAddress(options)
    for (const file of [out, proofs]) if (file) await requireAbsent(file)
    const choice = {
      account: accountColumn,
      weight: weightColumn,
      ...peopleListChoices(options),
      equal: options.equal === true,
    }
    const { entries, totalWeight, fiat, warnings } = await readTableFile(input, choice, options.public === true)
    warnings.forEach(printWarning)
    const made = createList(asset, claimsEndAt, entries)
    // The purchase refuses this too. Without a network, an earlier list can still be made again from its table.
    if (options.rpc) requireNoToken(listAccounts(made), [asset])
    const at = options.rpc ? await locate(await openNetwork(options), made.terms) : null
    await writeLines(out, listLines({ ...made, fiat }))
    if (proofs) await writeLines(proofs, claimLines(made))
    const summary = {
      households: entries.length,
      weight: totalWeight,
      ...made.terms,
      claimsEndAt: formatUtcSeconds(claimsEndAt),
      holder: at?.holder ?? null,
      distribution: at?.distribution ?? null,
      warnings,
    }
    emit(options.json === true, summary, () =>
      rows(`${out} lists ${entries.length} households`, [
        ['weights', `${summary.weight} together`],
        ['root', made.terms.root],
        ['claims end', summary.claimsEndAt],
        ['holder', at?.holder ?? 'add --rpc URL to see it'],
        ['to buy', `nexus pool buy POOL --offer N --amount AMOUNT --list ${out}`],
        ['to be paid', `nexus keeper --config keeper/keeper.json --add-list ${out}`],
      ]),
    )
  },
})

/** Where the distribution will be; refused where claims would be over before anybody could claim. */
async function locate(network: CommandNetwork, terms: DistributionTerms): Promise<DistributionAt> {
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  if (terms.claimsEndAt <= timestamp)
    throw inputError('ended', `--claims-end ${formatUtcSeconds(terms.claimsEndAt)} is in the past: give a later time`, {
      claimsEnd: formatUtcSeconds(terms.claimsEndAt),
      now: formatUtcSeconds(Number(timestamp)),
    })
  return findDistribution(network, terms)
}

async function readTableFile(file: string, choice: ColumnChoice, isPublic: boolean) {
  try {
    await sizeOf(file) // says why a file cannot be read
    return readEntries(
      openPlainTable(file, choice.encoding) ?? (await readBytes(file, MAX_TABLE_BYTES)),
      choice,
      isPublic,
    )
  } catch (error) {
    throw refusalAsInputError(error, { file })
  }
}

/** By symbol or address, from the manifest: no chain is asked. */
function assetAddress(options: NetworkOptions & { asset?: string }): Address {
  const { asset } = options
  if (asset !== undefined && isAddress(asset)) return parseAddress(asset)
  const { assets } = manifestOf(options)
  const symbols = Object.keys(assets)
  const found = assets[asset ?? (symbols.length === 1 ? `${symbols[0]}` : '')]
  if (found) return found
  throw inputError('which-asset', `unknown asset: give --asset with an address or one of: ${symbols.join(', ')}`, {
    asset,
    known: symbols,
  })
}

const writeLines = (file: string, lines: Iterable<string>): Promise<void> =>
  pipeline(Readable.from(lines), createWriteStream(file, { flags: 'wx', mode: 0o600, flush: true }))

const show = query({
  description: 'Show what was paid to a list, and how much of it was claimed',
  example: '--list list.json',
  options: { list: required('file', 'file written by `nexus distribution create`') },
  async read(input, network) {
    const { terms, entries } = await openList(input.list)
    const at = await findDistribution(network, terms)
    const money = await moneyOf(network, terms, at)
    const { endsAt } = await readClaimWindow(network, terms, at, money)
    const facts = {
      ...at,
      ...money,
      households: entries.length,
      claimsEndAt: formatUtcSeconds(terms.claimsEndAt),
      ...(endsAt > terms.claimsEndAt && { lateClaimsEndAt: formatUtcSeconds(endsAt) }),
    }
    return { facts, asset: await assetAt(network, terms.asset) }
  },
  json: ({ facts }) => facts,
  text: ({ facts, asset }) =>
    rows(`distribution ${facts.distribution}`, [
      ['holder', facts.holder],
      ['households', `${facts.households}`],
      ['to collect', amountText(facts.waiting, asset)],
      ['collected', amountText(facts.collected, asset)],
      ['unclaimed', amountText(facts.unclaimed, asset)],
      ['claims end', facts.claimsEndAt],
      ...(facts.lateClaimsEndAt ? [['late payments', `can be claimed until ${facts.lateClaimsEndAt}`] as const] : []),
    ]),
})

const claimOptions = {
  list: optional('file', 'file written by `nexus distribution create`'),
  account: asPayee(optional('address', 'pay only this household')),
  proof: optional('file', 'pay one household by its own claim: its line of the file that --proofs wrote'),
}

async function claimsIn({ list: file, account, proof }: Input<typeof claimOptions>): Promise<Claim[]> {
  if ((file === undefined) === (proof === undefined) || (proof !== undefined && account !== undefined))
    throw inputError('usage', 'give either --list FILE (with --account ADDRESS for one household) or --proof FILE')
  if (proof !== undefined) return [readClaim(parseJson(proof, (await readBytes(proof)).toString('utf8')))]
  const found = await openList(`${file}`)
  if (account === undefined) return batchesOf(found)
  const wanted = parseAddress(account).toLowerCase()
  let place = 0
  for (const entry of found.entries) {
    if (entry.account === wanted) return [claimOf(found, place)]
    place++
  }
  throw inputError('not-in-list', `${account} is not in ${file}`, { account })
}

/** Sends calls, and reports them without the token's transfers: those of a million households would fill the memory. */
const withoutTransfers = (deps: Deps, calls: readonly PlannedCall[]) => ({
  calls: [],
  async execute() {
    const transactions: SentCall[] = []
    for (const call of calls)
      for (const sent of await send(deps, [call]))
        transactions.push({ ...sent, events: sent.events.filter(({ event }) => event !== 'Transfer') })
    return { json: { transactions }, text: sentText(true, transactions) }
  },
})

const claim = transaction({
  description: 'Pay households their share, in batches. Anyone can do this.',
  example: '--list list.json',
  options: claimOptions,
  sender: 'anyone',
  requires: factoryOf,
  actions: [payHouseholds],
  async plan(input, deps) {
    const claims = await claimsIn(input)
    const terms = claims[0]?.terms
    if (!terms) throw new Error('a list without entries')
    const context = { chain: deps.network, account: deps.account.address }
    const { calls, money } = await planParsed(context, payHouseholds, { list: claims }).catch(error => {
      if (!(error instanceof NexusError) || error.code !== 'nothing-due') throw error
      return { calls: [], money: error.details as Awaited<ReturnType<typeof payHouseholds.plan>>['money'] } // as the action gives them
    })
    const { assets, at, waitingAssets } = money
    const asset = await assetAt(deps.network, terms.asset)
    const households = claims.reduce((sum, { entries }) => sum + entries.length, 0)
    return {
      ...(calls.length > MAX_REPORTED_CALLS ? withoutTransfers(deps, calls) : { calls }),
      effects: { ...at, households, assets, transactions: calls.length },
      text: rows(calls.length === 0 ? 'nothing is due: all was claimed' : 'pay households what they are due', [
        ['households', `${households}`],
        ['to collect', amountText(waitingAssets, asset)],
        ...(assets === null ? [] : [['pays', amountText(assets, asset)] as const]),
        ['sends', `${calls.length} transactions`],
      ]),
    }
  },
})

const rest = transaction({
  description: 'Send what nobody claimed in time to the commons. Anyone can do this.',
  example: '--list list.json',
  options: { list: required('file', 'file written by `nexus distribution create`') },
  sender: 'anyone',
  requires: factoryOf,
  async plan(input, { network }) {
    const { terms } = await openList(input.list)
    const { calls, assets, at } = await planRest(network, terms)
    return {
      calls,
      effects: { ...at, assets },
      text: rows(assets === 0n ? 'nothing is left' : 'send the rest to the commons', [
        ['rest', amountText(assets, await assetAt(network, terms.asset))],
        ['claims end', formatUtcSeconds(terms.claimsEndAt)],
      ]),
    }
  },
})

export function command(): Command {
  return build('distribution', group('Share one payout among many households', { create, show, claim, rest }))
}

import { randomBytes } from 'node:crypto'
import { createWriteStream } from 'node:fs'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import { batchesOf, preparation } from '@nexus/cover/onchain/distribution/calls'
import { type DistributionAt, factoryOf, findDistribution, moneyOf } from '@nexus/cover/onchain/distribution/read'
import { readFiatRecipients } from '@nexus/cover/terms/distribution/fiat-table'
import { type ColumnChoice, readHouseholds } from '@nexus/cover/terms/distribution/households'
import {
  type Claim,
  claimLines,
  claimOf,
  type DistributionTerms,
  distributionList,
  listText,
  readClaim,
} from '@nexus/cover/terms/distribution/list'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { eventsAndErrorsAbi } from '@nexus/governance/contracts'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import { type Address, type Hex, isAddress } from 'viem'
import { acting, type WriteOptions, withWrite } from '../shared/act.ts'
import { sending, withExample } from '../shared/example.ts'
import { parseJson, readBytes, requireAbsent } from '../shared/files.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { manifestOf, type Network, type NetworkOptions, openNetwork, reading, withNetwork } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { parseAddress } from '../shared/suite.ts'
import { listIn, planClaims } from './claims.ts'

const MAX_TABLE_BYTES = 128 * 1024 * 1024
const NO_SALT: Hex = `0x${'00'.repeat(32)}`

const { actAsAnyone } = acting({ abi: eventsAndErrorsAbi, requires: factoryOf, verdict: asVerdict })

const LIST = 'file written by `nexus distribution list`'

export function command(): Command {
  const distribution = new Command('distribution').description('Share one payout among many households')
  withExample(
    withNetwork(distribution.command('list')),
    'distribution list --input households.csv --claims-end 2028-01-01T00:00:00Z --out list.json',
  )
    .description(
      'Make a list from a table of accounts and weights. With --rpc, also print the policy holder that a quote must name.',
    )
    .requiredOption('--input <file>', 'table of households (CSV or Excel)')
    .requiredOption('--claims-end <time>', 'last time to claim (UTC); the rest then goes to the commons')
    .option('--asset <asset>', 'symbol or address of the token (default: the only one of the deployment)')
    .requiredOption('--out <file>', 'file to write the list to; keep it, because claims need it')
    .option('--proofs <file>', "file to write each household's own claim to, one a line")
    .option('--account-column <name>', 'column of the accounts, if it has an unusual name')
    .option('--weight-column <name>', 'column of the weights, if it has an unusual name')
    .option('--equal', 'give every household the same; no weights are read')
    .option('--public', 'do not hide the accounts; the same table then always gives the same list')
    .option('--json', 'print one JSON document')
    .action(list)
  withExample(withLook(distribution.command('show')), 'distribution show --list list.json')
    .description('Show what was paid to a list, and how much of it was claimed')
    .requiredOption('--list <file>', LIST)
    .action(show)
  withExample(withWrite(distribution.command('claim')), `distribution claim --list list.json ${sending}`)
    .description('Pay households their share, in batches. Anyone can do this.')
    .option('--list <file>', LIST)
    .option('--account <address>', 'pay only this household')
    .option('--proof <file>', 'pay one household by its own claim: its line of the file that --proofs wrote')
    .action(claim)
  withExample(withWrite(distribution.command('rest')), `distribution rest --list list.json ${sending}`)
    .description('Send what nobody claimed in time to the commons. Anyone can do this.')
    .requiredOption('--list <file>', LIST)
    .action(rest)
  return distribution
}

interface ListOptions extends NetworkOptions {
  input: string
  claimsEnd: string
  asset?: string
  out: string
  proofs?: string
  accountColumn?: string
  weightColumn?: string
  equal?: true
  public?: true
  json?: true
}

async function list(options: ListOptions): Promise<void> {
  const { input, out, proofs, accountColumn, weightColumn } = options
  const claimsEndAt = parseUtcSeconds(options.claimsEnd)
  const asset = assetAddress(options)
  for (const file of [out, proofs]) if (file) await requireAbsent(file)
  const { households, fiat } = await householdsIn(input, {
    ...(accountColumn === undefined ? {} : { account: accountColumn }),
    ...(weightColumn === undefined ? {} : { weight: weightColumn }),
    equal: options.equal === true,
  })
  const saltOf = (): Hex => (options.public ? NO_SALT : `0x${randomBytes(32).toString('hex')}`)
  const made = distributionList(
    asset,
    claimsEndAt,
    households.map(household => ({ ...household, salt: saltOf() })),
  )
  const at = options.rpc ? await locate(await openNetwork(options), made.terms) : null
  await writeLines(out, [listText({ ...made, fiat })])
  if (proofs) await writeLines(proofs, claimLines(made))
  const summary = {
    households: households.length,
    weight: households.reduce((sum, { weight }) => sum + weight, 0n),
    ...{ ...made.terms, claimsEndAt: formatUtcSeconds(claimsEndAt) },
    ...{ holder: at?.holder ?? null, distribution: at?.distribution ?? null },
  }
  emit(options.json === true, summary, () =>
    rows(`${out} lists ${households.length} households`, [
      ['weights', `${summary.weight} together`],
      ['root', made.terms.root],
      ['claims end', summary.claimsEndAt],
      ['holder', at?.holder ?? 'add --rpc URL to see it'],
      ['to buy', `nexus pool buy POOL --offer N --amount AMOUNT --list ${out}`],
      ['to be paid', `copy ${out} to the folder "lists" of a keeper`],
    ]),
  )
}

/** Where the distribution will be; refused where claims would be over before anybody could claim. */
async function locate(network: Network, terms: DistributionTerms): Promise<DistributionAt> {
  const { timestamp } = await reading(() => network.client.getBlock())
  if (terms.claimsEndAt <= timestamp)
    throw inputError('ended', `--claims-end ${formatUtcSeconds(terms.claimsEndAt)} is in the past: give a later time`, {
      claimsEnd: formatUtcSeconds(terms.claimsEndAt),
      now: formatUtcSeconds(Number(timestamp)),
    })
  return findDistribution(network, terms)
}

async function householdsIn(file: string, choice: ColumnChoice) {
  const bytes = await readBytes(file, MAX_TABLE_BYTES)
  try {
    return { households: readHouseholds(bytes, choice), fiat: readFiatRecipients(bytes) }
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
  pipeline(Readable.from(lines), createWriteStream(file, { flags: 'wx', mode: 0o600 }))

async function show(options: LookOptions & { list: string }): Promise<void> {
  const { terms, entries } = await listIn(options.list)
  const { at, money, asset } = await look(options, async network => {
    const found = await findDistribution(network, terms)
    return { at: found, money: await moneyOf(network, terms, found), asset: await assetAt(network, terms.asset) }
  })
  const document = { ...at, ...money, households: entries.length, claimsEndAt: formatUtcSeconds(terms.claimsEndAt) }
  emit(options.json === true, document, () =>
    rows(`distribution ${at.distribution}`, [
      ['holder', at.holder],
      ['households', `${entries.length}`],
      ['to collect', amountText(money.waiting, asset)],
      ['collected', amountText(money.collected, asset)],
      ['unclaimed', amountText(money.unclaimed, asset)],
      ['claims end', document.claimsEndAt],
    ]),
  )
}

interface ClaimOptions extends WriteOptions {
  list?: string
  account?: string
  proof?: string
}

async function claimsIn({ list: file, account, proof }: ClaimOptions): Promise<Claim[]> {
  if ((file === undefined) === (proof === undefined) || (proof !== undefined && account !== undefined))
    throw inputError('usage', 'give either --list FILE (with --account ADDRESS for one household) or --proof FILE')
  if (proof !== undefined) return [readClaim(parseJson(proof, (await readBytes(proof)).toString('utf8')))]
  const found = await listIn(`${file}`)
  if (account === undefined) return batchesOf(found)
  const wanted = parseAddress(account).toLowerCase()
  const place = found.entries.findIndex(entry => entry.account === wanted)
  if (place < 0) throw inputError('not-in-list', `${account} is not in ${file}`, { account })
  return [claimOf(found, place)]
}

async function claim(options: ClaimOptions): Promise<void> {
  const claims = await claimsIn(options)
  const [first] = claims
  if (!first) throw new Error('a list without entries')
  const { terms } = first
  await actAsAnyone(options, async deps => {
    const at = await findDistribution(deps.network, terms)
    const [money, asset] = await Promise.all([moneyOf(deps.network, terms, at), assetAt(deps.network, terms.asset)])
    if (money.waiting === 0n && money.collected === 0n)
      throw inputError('nothing-paid', `nothing was paid to ${at.holder} yet: claim after the policy is settled`, {
        ...at,
      })
    const before = preparation(deps.network, terms, at, money)
    const planned = await planClaims(deps, at, claims, before.length === 0)
    const calls = planned.calls.length === 0 ? [] : [...before, ...planned.calls]
    const households = claims.reduce((sum, { entries }) => sum + entries.length, 0)
    const effects = { ...at, households, assets: planned.assets, transactions: calls.length }
    const text = rows(calls.length === 0 ? 'nothing is due: all was claimed' : 'pay households what they are due', [
      ['households', `${households}`],
      ['to collect', amountText(money.waiting, asset)],
      ...(planned.assets === null ? [] : [['pays', amountText(planned.assets, asset)] as Row]),
      ['sends', `${calls.length} transactions`],
    ])
    return { calls, effects, text }
  })
}

async function rest(options: WriteOptions & { list: string }): Promise<void> {
  const { terms } = await listIn(options.list)
  await actAsAnyone(options, async ({ network }) => {
    const at = await findDistribution(network, terms)
    const [money, asset] = await Promise.all([moneyOf(network, terms, at), assetAt(network, terms.asset)])
    const assets = money.waiting + money.unclaimed
    const open = preparation(network, terms, at, { ...money, waiting: 0n })
    const call = {
      label: 'send the rest to the commons',
      address: at.distribution,
      abi: distributionAbi,
      functionName: 'sendRest',
      args: [terms.asset],
      ...(at.isOpen ? {} : { afterOthers: true as const }),
    }
    return {
      calls: assets === 0n ? [] : [...open, call],
      effects: { ...at, assets },
      text: rows(assets === 0n ? 'nothing is left' : 'send the rest to the commons', [
        ['rest', amountText(assets, asset)],
        ['claims end', formatUtcSeconds(terms.claimsEndAt)],
      ]),
    }
  })
}

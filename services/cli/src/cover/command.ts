import { type CoverQuote, coverQuoteTypedData } from '@nexus/cover/legacy/cover/quote'
import { quoteDocument, readQuote } from '@nexus/cover/legacy/cover/quote-file'
import { type CoverView, coversOf, viewCover } from '@nexus/cover/legacy/cover/read'
import { assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { coverHash, coverMostAssets } from '@nexus/cover/terms/covers/terms'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import type { Command } from 'commander'
import { planBind, planCancel, planSettle } from '../legacy/cover/actions.ts'
import { planCover, summaryOf, summaryRows } from '../legacy/cover/publish.ts'
import type { ReportOptions } from '../legacy/cover/report.ts'
import { bindBy, loadParts, partsInFiles, readCoverTerms } from '../legacy/cover/terms-file.ts'
import { coverDocument, coverText } from '../legacy/cover/text.ts'
import { acting, type WriteOptions, withWrite } from '../shared/act.ts'
import { sending, withExample } from '../shared/example.ts'
import { readJson } from '../shared/files.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { manifestOf, type NetworkOptions, openNetwork, withNetwork } from '../shared/network.ts'
import { emit, rows } from '../shared/output.ts'
import { asVerdict } from '../shared/refusal.ts'
import { type SignerOptions, signerOf, withSigner } from '../shared/signer.ts'
import { nonceOf, parseAddress, parsePolicyId, poolOf, suiteAbi } from '../shared/suite.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { command as coverGroup } from './backtest/command.ts'
import { deploy } from './design/deploy-command.ts'

const { act, actAsAnyone } = acting({ abi: suiteAbi, requires: coversOf, verdict: asVerdict })

const POLICY = 'ID of the cover, as `nexus cover bind` printed it: a decimal number, or hex starting with 0x'
const TERMS = 'Cover terms (JSON), which name the terms files of their parts'
/** The address of a pool and the number of the cover in it. */
const exampleCover = '0x5fbdb2315678afecb367f032d93f642f64180aa3000000000000000000000007'

export function command(): Command {
  const cover = coverGroup()
  const writing = (name: string) => withWrite(cover.command(name))
  withExample(
    writing('terms')
      .description(
        'Check cover terms, and show their hash and highest payout. With --rpc, publish them on chain, with the parts that are missing there.',
      )
      .requiredOption('--terms <file>', TERMS)
      .action(terms),
    'cover terms --terms cover.json',
  )
  cover.addCommand(deploy(['cover', 'deploy']))
  withExample(
    withLook(cover.command('report'))
      .description('List all covers and policies with their limits, premiums and payouts, by pool, window and place')
      .option('--out <file>', 'Also write a row for each cover into a table for spreadsheets (CSV)')
      .action(async (options: ReportOptions) => (await import('../legacy/cover/report.ts')).report(options)),
    'cover report --out covers.csv',
  )
  withExample(
    withSigner(withNetwork(cover.command('quote')))
      .description(
        'Sign a quote for one cover, as an underwriter of the pool, and print it. Anyone who has it can buy the cover, once, until it expires.',
      )
      .requiredOption('--terms <file>', TERMS)
      .requiredOption('--holder <address>', 'Account that will own the cover and receive its payouts')
      .requiredOption(
        '--premium <amount>',
        'Price of the cover: base units or, with --rpc, an amount such as "12.50 USD"',
      )
      .requiredOption('--pool <name|address>', 'Pool whose capital backs the cover')
      .requiredOption('--expires <time>', 'Last moment to buy the cover, in UTC, such as 2018-01-15T12:00:00Z')
      .option('--nonce <n>', 'Number of the cover, unique within the pool (default: random)')
      .option('--json', 'No effect: the quote is always printed as JSON')
      .action(quote),
    'cover quote --terms cover.json --holder 0x70997970c51812dc3a010c7d01b50e0d17dc79c8 --premium 5250000 --pool harvest --expires 2018-01-15T12:00:00Z --keystore key.json --passphrase passphrase.txt',
  )
  withExample(
    writing('bind')
      .description('Buy the cover of a signed quote, by paying its premium. Anyone can pay; the holder owns the cover.')
      .requiredOption('--quote <file>', 'Signed quote (JSON), as printed by `nexus cover quote`')
      .action(bind),
    `cover bind --quote quote.json ${sending}`,
  )
  withExample(
    writing('settle')
      .description(
        'Pay the holder all that is certain and not paid yet, and close the cover if nothing more can come. If nothing is due, say why and until when. Anyone can do this.',
      )
      .requiredOption('--policy <id>', POLICY)
      .action((options: WriteOptions & CoverOption) => actAsAnyone(options, onCover(options, planSettle))),
    `cover settle --policy ${exampleCover} ${sending}`,
  )
  withExample(
    writing('cancel')
      .description(
        'Give a cover back before its first window begins, for part of the premium. Shows the refund first. Only the holder can do this.',
      )
      .requiredOption('--policy <id>', POLICY)
      .action((options: WriteOptions & CoverOption) => act(options, onCover(options, planCancel))),
    `cover cancel --policy ${exampleCover} ${sending}`,
  )
  withExample(
    withLook(cover.command('show'))
      .description(
        'Show the status of a cover, the evidence for each part, what was paid, what can still be paid, and the refund if it is cancelled now',
      )
      .requiredOption('--policy <id>', POLICY)
      .action(show),
    `cover show --policy ${exampleCover}`,
  )
  return cover
}

interface CoverOption {
  policy: string
}

const onCover =
  ({ policy }: CoverOption, plan: (deps: Deps, cover: CoverView) => Promise<Plan>) =>
  async (deps: Deps): Promise<Plan> =>
    plan(deps, await viewCover(deps.network, parsePolicyId(policy)))

async function terms(options: WriteOptions & { terms: string }): Promise<void> {
  const file = await readCoverTerms(options.terms)
  const parts = partsInFiles(file)
  // says what is wrong with the parts before any chain or key is asked for
  const summary = summaryOf(file.terms, parts)
  if (options.rpc) return act(options, deps => planCover(deps, file))
  emit(options.json === true, summary, () => rows('Cover terms', summaryRows(file.terms, parts, null)))
}

interface QuoteOptions extends NetworkOptions, SignerOptions {
  terms: string
  holder: string
  premium: string
  pool: string
  expires: string
  nonce?: string
}

async function quote(options: QuoteOptions): Promise<void> {
  const file = await readCoverTerms(options.terms)
  const manifest = manifestOf(options)
  const { book } = coversOf(manifest)
  const network = options.rpc ? await openNetwork(options) : null
  const parts = network ? await loadParts(network, file) : partsInFiles(file)
  if (!parts)
    throw inputError(
      'part-unknown',
      'a part of these terms is given by its hash: add --rpc to look it up, or name its file',
    )
  coverMostAssets(file.terms, parts) // refuses what the chain would not take
  const asset = network ? await assetAt(network, parts[0].terms.asset) : null
  const offered: CoverQuote = {
    coverHash: coverHash(file.terms),
    holder: parseAddress(options.holder),
    premium: parseAmount(options.premium, asset),
    pool: poolOf(manifest, options.pool),
    nonce: nonceOf(options.nonce),
    expiry: parseUtcSeconds(options.expires),
  }
  const last = bindBy(parts)
  if (offered.expiry > last)
    throw inputError(
      'expires-too-late',
      `invalid --expires ${options.expires}: the cover can be bought until ${formatUtcSeconds(last)} at the latest`,
      { lastMoment: formatUtcSeconds(last), expires: options.expires },
    )
  const account = await signerOf(options)
  const { chainId } = manifest
  const signature = await account.signTypedData(coverQuoteTypedData(chainId, book, offered))
  emit(true, quoteDocument({ chainId, book, quote: offered, underwriter: account.address, signature }), () => '')
}

async function bind(options: WriteOptions & { quote: string }): Promise<void> {
  const signed = await readQuote(await readJson(options.quote))
  await act(options, deps => planBind(deps, signed))
}

async function show(options: LookOptions & CoverOption): Promise<void> {
  const policyId = parsePolicyId(options.policy)
  const found = await look(options, network => viewCover(network, policyId))
  emit(options.json === true, coverDocument(found), () => coverText(found))
}

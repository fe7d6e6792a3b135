import { requirePolicyBook } from '@nexus/chain/frozen'
import { type Quote, quoteTypedData } from '@nexus/cover/legacy/policy/quote'
import { quoteDocument, readQuote } from '@nexus/cover/legacy/policy/quote-file'
import { viewPolicy } from '@nexus/cover/legacy/policy/read'
import { assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { mostAssets } from '@nexus/cover/terms/most'
import { bindableTerms, type TermsDocument, termsHash } from '@nexus/cover/terms/terms'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { Command, Option } from 'commander'
import { acting, type WriteOptions, withWrite } from '../../shared/act.ts'
import { sending, withExample } from '../../shared/example.ts'
import { readJson } from '../../shared/files.ts'
import { runAt, withLastChain } from '../../shared/last-run.ts'
import { manifestOf, type NetworkOptions, openNetwork, withNetwork } from '../../shared/network.ts'
import { emit, type Row, rows } from '../../shared/output.ts'
import { type SignerOptions, signerOf, withSigner } from '../../shared/signer.ts'
import { nonceOf, parseAddress, parseAepId, parsePolicyId, poolOf, suiteAbi } from '../../shared/suite.ts'
import { readTermsFile } from '../../shared/terms-file.ts'
import type { Deps } from '../../shared/write.ts'
import { planBind, planHold, planLapse, planSettlement, planTerms } from './actions.ts'
import { listCommand } from './list.ts'
import { policyDocument, policyText } from './text.ts'

const { act, actAsAnyone } = acting({ abi: suiteAbi })

const POLICY = 'ID of the policy: a decimal number, or hex starting with 0x'
const AEP = 'ID of the evidence pack'
const exampleHash = '0x4a1c8f0b2d7e63955ce0a8b17f42d9e6c3b05a7d18f6e2945b0c7d3e8a9f1624'
/** The address of a pool and the number of the policy in it. */
const examplePolicy = '0x5fbdb2315678afecb367f032d93f642f64180aa3000000000000000000000007'

export function command(): Command {
  const policy = new Command('policy').description(
    'Publish insurance terms, sign quotes, and buy, settle or close policies',
  )
  const writing = (name: string) => withWrite(policy.command(name))

  const termsCommand = withExample(
    writing('terms')
      .description('Check insurance terms, and show their hash and highest payout. With --rpc, publish them on chain.')
      .requiredOption('--terms <file>', 'Insurance terms (JSON)')
      .addOption(new Option('--file <file>', 'Same as --terms').hideHelp())
      .action(terms),
    'policy terms --terms terms.json',
  )
  termsCommand.on('option:file', (file: string) => termsCommand.setOptionValue('terms', file))
  withExample(
    withSigner(withNetwork(policy.command('quote')))
      .description(
        'Sign a quote for one policy, as an underwriter of the pool, and print it. Anyone who has it can buy the policy, once, until it expires.',
      )
      .requiredOption('--terms <file>', 'Insurance terms (JSON)')
      .requiredOption('--holder <address>', 'Account that will own the policy and receive its payouts')
      .requiredOption(
        '--premium <amount>',
        'Price of the policy: base units or, with --rpc, an amount such as "12.50 USD"',
      )
      .requiredOption('--pool <name|address>', 'Pool whose capital backs the policy')
      .requiredOption('--expires <time>', 'Last moment to buy the policy, in UTC, such as 2018-01-15T12:00:00Z')
      .option('--nonce <n>', 'Number of the policy, unique within the pool (default: random)')
      .option('--json', 'No effect: the quote is always printed as JSON')
      .action(quote),
    'policy quote --terms terms.json --holder 0x70997970c51812dc3a010c7d01b50e0d17dc79c8 --premium 5250000 --pool village --expires 2018-01-15T12:00:00Z --keystore key.json --passphrase passphrase.txt',
  )
  withExample(
    writing('bind')
      .description(
        'Buy the policy of a signed quote, by paying its premium. Anyone can pay; the holder owns the policy.',
      )
      .requiredOption('--quote <file>', 'Signed quote (JSON), as printed by `nexus policy quote`')
      .action(bind),
    `policy bind --quote quote.json ${sending}`,
  )
  withExample(
    writing('settle')
      .description('Pay the holder what final evidence makes due, minus earlier payouts. Anyone can do this.')
      .requiredOption('--policy <id>', POLICY)
      .requiredOption('--aep <id>', AEP)
      .action((options: WriteOptions & { policy: string; aep: string }) =>
        actAsAnyone(options, async deps =>
          planSettlement(deps, 'settle', await policyIn(deps, options), parseAepId(options.aep)),
        ),
      ),
    `policy settle --policy ${examplePolicy} --aep ${exampleHash} ${sending}`,
  )
  withExample(
    writing('lapse')
      .description(
        'Close a policy: with final evidence of its time window, which pays what is still due, or without evidence after the reporting deadline. Anyone can do this.',
      )
      .requiredOption('--policy <id>', POLICY)
      .option('--aep <id>', `${AEP}; leave it out if there was none by the deadline`)
      .action((options: WriteOptions & { policy: string; aep?: string }) =>
        actAsAnyone(options, async deps => {
          const bound = await policyIn(deps, options)
          return options.aep ? planSettlement(deps, 'lapse', bound, parseAepId(options.aep)) : planLapse(deps, bound)
        }),
      ),
    `policy lapse --policy ${examplePolicy} ${sending}`,
  )
  withExample(
    writing('hold')
      .description(
        'Keep a policy open while evidence for it is not final yet, so that it cannot be closed without a payout. Anyone can do this.',
      )
      .requiredOption('--policy <id>', POLICY)
      .requiredOption('--aep <id>', AEP)
      .action((options: WriteOptions & { policy: string; aep: string }) =>
        actAsAnyone(options, async deps => planHold(deps, await policyIn(deps, options), parseAepId(options.aep))),
      ),
    `policy hold --policy ${examplePolicy} --aep ${exampleHash} ${sending}`,
  )
  withExample(
    withNetwork(policy.command('show'))
      .description('Show the status, cover, payouts and terms of a policy')
      .requiredOption('--policy <id>', POLICY)
      .option('--dir <folder>', 'Use the `nexus up` run in this folder (default: the last run in .nexus/last-run)')
      .option('--json', 'Print the result as one JSON document')
      .action(show),
    `policy show --policy ${examplePolicy}`,
  )
  listCommand(policy)
  return policy
}

const policyIn = ({ network }: Deps, { policy }: { policy: string }) => viewPolicy(network, parsePolicyId(policy))

async function terms(options: WriteOptions & { terms: string }): Promise<void> {
  const document = await readTermsFile(options.terms)
  if (options.rpc) return act(options, deps => planTerms(deps, document))
  const summary = termsSummary(document)
  emit(options.json === true, summary, () =>
    rows(
      'Insurance terms, amounts in base units',
      Object.entries(summary).map(
        ([name, value]): Row => [
          termsLabels[name as keyof typeof summary], // its keys are those of the summary
          `${value ?? (name === 'termsHash' ? 'none until the terms are complete' : 'missing: needed to publish the terms')}`,
        ],
      ),
    ),
  )
}

const termsLabels: Readonly<Record<keyof ReturnType<typeof termsSummary>, string>> = {
  termsHash: 'terms hash',
  formulaId: 'payout formula',
  feedId: 'feed',
  asset: 'token',
  coverAssets: 'cover',
  mostAssets: 'max payout',
  from: 'window start',
  to: 'window end',
  minEql: 'minimum evidence level (EQL)',
  evidence: 'evidence',
  readings: 'readings',
  waitingSeconds: 'waiting period, in seconds',
  reportingDeadline: 'deadline for evidence',
}

/** The terms in words, without a chain. Their hash exists only when nothing a policy needs is left open. */
function termsSummary(document: TermsDocument) {
  const { terms: t, formula } = document
  const complete = t.asset !== null && t.reportingDeadline !== null && t.coverAssets > 0n
  return {
    termsHash: complete ? termsHash(bindableTerms(document)) : null,
    formulaId: t.formulaId,
    feedId: t.feedId,
    asset: t.asset,
    coverAssets: `${t.coverAssets}`,
    mostAssets: `${mostAssets(formula, t.coverAssets)}`,
    from: formatUtcSeconds(t.from),
    to: formatUtcSeconds(t.to),
    minEql: t.minEql,
    evidence: t.evidence,
    readings: t.readings,
    waitingSeconds: t.waitingSeconds,
    reportingDeadline: t.reportingDeadline === null ? null : formatUtcSeconds(t.reportingDeadline),
  }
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
  const bindable = bindableTerms(await readTermsFile(options.terms))
  const manifest = manifestOf(options)
  const asset = options.rpc ? await assetAt(await openNetwork(options), bindable.asset) : null
  const offered: Quote = {
    termsHash: termsHash(bindable),
    holder: parseAddress(options.holder),
    premium: parseAmount(options.premium, asset),
    pool: poolOf(manifest, options.pool),
    nonce: nonceOf(options.nonce),
    expiry: parseUtcSeconds(options.expires),
  }
  if (offered.expiry + bindable.waitingSeconds > bindable.from)
    throw inputError(
      'expires-too-late',
      `invalid --expires ${options.expires}: the policy can be bought until ${formatUtcSeconds(bindable.from - bindable.waitingSeconds)} at the latest`,
      {
        lastMoment: formatUtcSeconds(bindable.from - bindable.waitingSeconds),
        expires: options.expires,
      },
    )
  const account = await signerOf(options)
  const { chainId } = manifest
  const book = requirePolicyBook(manifest)
  const signature = await account.signTypedData(quoteTypedData(chainId, book, offered))
  const document = quoteDocument({ chainId, book, quote: offered, underwriter: account.address, signature })
  emit(true, document, () => '')
}

async function bind(options: WriteOptions & { quote: string }): Promise<void> {
  const signed = await readQuote(await readJson(options.quote))
  await act(options, deps => planBind(deps, signed))
}

interface ShowOptions extends NetworkOptions {
  policy: string
  dir?: string
  json?: true
}

/** On the chain that is named, else on the last run's. A manifest names a chain that has to be reached. */
async function show({ policy, dir, json, ...options }: ShowOptions): Promise<void> {
  const policyId = parsePolicyId(policy)
  const kept = runAt(dir)
  const addresses = dir ? { manifest: kept.manifest } : {}
  const look = async (rpc: { rpc?: string }) =>
    viewPolicy(await openNetwork({ ...addresses, ...options, ...rpc }), policyId)
  const isNamed = options.rpc || (options.manifest && !dir)
  const found = isNamed ? await look({}) : await withLastChain(rpc => look({ rpc }), kept)
  emit(json === true, policyDocument(found), () => policyText(found))
}

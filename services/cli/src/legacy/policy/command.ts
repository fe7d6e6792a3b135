import { readQuote } from '@nexus/cover/legacy/policy/quote-file'
import { viewPolicy } from '@nexus/cover/legacy/policy/read'
import type { Command } from 'commander'
import { action, build, type Definition, group } from '../../shared/define.ts'
import { optional, required } from '../../shared/fields.ts'
import { readJson } from '../../shared/files.ts'
import { query } from '../../shared/query.ts'
import { parseAepId, parsePolicyId } from '../../shared/suite.ts'
import { writeOptions } from '../../shared/transact.ts'
import { transaction } from '../../shared/transaction.ts'
import { quoteOptions } from '../quote-options.ts'
import { planBind, planHold, planLapse, planSettlement } from './actions.ts'
import { list } from './list.ts'
import { signQuote } from './quote.ts'
import { policySettings, runTerms } from './terms.ts'
import { policyDocument, policyText } from './text.ts'

const TERMS = 'Insurance terms (JSON)'
const AEP = 'ID of the evidence pack'
const EXAMPLE_AEP = '0x4a1c8f0b2d7e63955ce0a8b17f42d9e6c3b05a7d18f6e2945b0c7d3e8a9f1624'
/** The address of a pool and the number of the policy in it. */
const EXAMPLE_POLICY = '0x5fbdb2315678afecb367f032d93f642f64180aa3000000000000000000000007'

const policy = required('id', 'ID of the policy: a decimal number, or hex starting with 0x', parsePolicyId)
const aep = required('id', AEP, parseAepId)

const checkTerms = action({
  description: 'Check insurance terms, and show their hash and highest payout. With --rpc, publish them on chain.',
  example: '--terms terms.json',
  options: {
    terms: required('file', TERMS),
    file: { ...optional('file', 'Same as --terms'), hidden: true },
    ...writeOptions,
  },
  run: runTerms,
})

/** `--file` must set `--terms` before commander looks for required options. */
const terms: Definition = path => {
  const command = checkTerms(path)
  return command.on('option:file', (file: string) => command.setOptionValue('terms', file))
}

const quote = action({
  description:
    'Sign a quote for one policy, as an underwriter of the pool, and print it. Anyone who has it can buy the policy, once, until it expires.',
  example:
    '--terms terms.json --holder 0x70997970c51812dc3a010c7d01b50e0d17dc79c8 --premium 5250000 --pool village --expires 2018-01-15T12:00:00Z --keystore key.json --passphrase passphrase.txt',
  options: quoteOptions('policy', TERMS),
  run: signQuote,
})

const bind = transaction({
  description: 'Buy the policy of a signed quote, by paying its premium. Anyone can pay; the holder owns the policy.',
  example: '--quote quote.json',
  options: { quote: required('file', 'Signed quote (JSON), as printed by `nexus policy quote`') },
  ...policySettings,
  plan: async ({ quote }, deps) => planBind(deps, await readQuote(await readJson(quote))),
})

const settle = transaction({
  description: 'Pay the holder what final evidence makes due, minus earlier payouts. Anyone can do this.',
  example: `--policy ${EXAMPLE_POLICY} --aep ${EXAMPLE_AEP}`,
  options: { policy, aep },
  ...policySettings,
  sender: 'anyone',
  plan: async ({ policy, aep }, deps) => planSettlement(deps, 'settle', await viewPolicy(deps.network, policy), aep),
})

const lapse = transaction({
  description:
    'Close a policy: with final evidence of its time window, which pays what is still due, or without evidence after the reporting deadline. Anyone can do this.',
  example: `--policy ${EXAMPLE_POLICY}`,
  options: { policy, aep: optional('id', `${AEP}; leave it out if there was none by the deadline`, parseAepId) },
  ...policySettings,
  sender: 'anyone',
  async plan({ policy, aep }, deps) {
    const bound = await viewPolicy(deps.network, policy)
    return aep ? planSettlement(deps, 'lapse', bound, aep) : planLapse(deps, bound)
  },
})

const hold = transaction({
  description:
    'Keep a policy open while evidence for it is not final yet, so that it cannot be closed without a payout. Anyone can do this.',
  example: `--policy ${EXAMPLE_POLICY} --aep ${EXAMPLE_AEP}`,
  options: { policy, aep },
  ...policySettings,
  sender: 'anyone',
  plan: async ({ policy, aep }, deps) => planHold(deps, await viewPolicy(deps.network, policy), aep),
})

const show = query({
  description: 'Show the status, cover, payouts and terms of a policy',
  example: `--policy ${EXAMPLE_POLICY}`,
  options: { policy },
  read: ({ policy }, network) => viewPolicy(network, policy),
  json: policyDocument,
  text: policyText,
})

export function command(): Command {
  const description =
    "For earlier contracts: publish terms, sign quotes, and buy, settle or close policies. For today's covers, use `nexus pool`."
  return build('policy', group(description, { terms, quote, bind, settle, lapse, hold, show, list }))
}

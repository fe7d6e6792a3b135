import { viewPolicy } from '@nexus/cover/legacy/policy/read'
import type { Command } from 'commander'
import { build, group } from '../../shared/define.ts'
import { optional, required } from '../../shared/fields.ts'
import { query } from '../../shared/query.ts'
import { parseAepId, parsePolicyId, suiteAbi } from '../../shared/suite.ts'
import { transaction } from '../../shared/transaction.ts'
import { planHold, planLapse, planSettlement } from './actions.ts'
import { list } from './list.ts'
import { policyDocument, policyText } from './text.ts'

const AEP = 'ID of the evidence pack'
const EXAMPLE_AEP = '0x4a1c8f0b2d7e63955ce0a8b17f42d9e6c3b05a7d18f6e2945b0c7d3e8a9f1624'
/** The address of a pool and the number of the policy in it. */
const EXAMPLE_POLICY = '0x5fbdb2315678afecb367f032d93f642f64180aa3000000000000000000000007'

const policy = required('id', 'ID of the policy: a decimal number, or hex starting with 0x', parsePolicyId)
const aep = required('id', AEP, parseAepId)

const policySettings = { abi: suiteAbi } as const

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
  const description = "For earlier contracts: show, settle or close policies. For today's covers, use `nexus pool`."
  return build('policy', group(description, { settle, lapse, hold, show, list }))
}

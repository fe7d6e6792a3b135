import { readCallsFile } from '@nexus/governance/calls-file'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { optional, orName } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import type { CommandNetwork } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { DECISION } from './options.ts'
import { callRows, effectRows } from './rows.ts'

export const simulate = query({
  description:
    'Run the calls of a decision on a fork of the chain, and show which balances, allowances, roles and code change, and whether the constitution would refuse. Nothing is sent.',
  example: `--decision ${DECISION} --rpc $RPC_URL`,
  options: {
    decision: orName(optional('id', 'ID of the decision', parseDecisionId), 'decision'),
    calls: optional('file', 'Instead of --decision: calls in the format of `nexus nvm open --calls`'),
  },
  read: ({ decision, calls }, network) => showSimulation(network, decision, calls),
  json: ({ document }) => document,
  text: ({ text }) => text,
})

/** @throws NexusError `refused` */
export async function showSimulation(network: CommandNetwork, decisionId: Hex | undefined, file: string | undefined) {
  if ((decisionId === undefined) === (file === undefined))
    throw inputError('usage', 'nothing to simulate: give either --decision ID or --calls FILE')
  const { client, manifest } = network
  // The simulator is large, and no other command of the group needs it.
  const { simulateDecision } = await import('@nexus/lib/actions/simulate-decision')
  const { openFork } = await import('@nexus/runtime/localchain/fork')
  const { blockNumber, at, calls, money, effects, refused, changes } = await simulateDecision(client, {
    manifest,
    decisionId,
    calls: file === undefined ? undefined : readCallsFile(await readJson(file), manifest, undefined, file),
    openFork,
  })
  if (refused) {
    const why = refused.reason ? `${refused.reason}(${refused.args.join(', ')})` : 'no known reason'
    const message = `call ${(refused.index ?? 0) + 1} would be refused, and so the whole decision: ${why}`
    throw verificationError('refused', message, { ...refused })
  }
  if (!changes) throw new Error('a simulation on a fork has no changes')
  const { balances, roles } = changes
  return {
    document: { blockNumber, at: formatUtcSeconds(at), balances, roles, money, effects },
    text: rows(`Simulated execution at ${formatUtcSeconds(at)}`, [...effectRows({ effects }), ...callRows(calls)]),
  }
}

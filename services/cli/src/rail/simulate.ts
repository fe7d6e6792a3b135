import { readCallsFile } from '@nexus/governance/calls-file'
import { contractsOf } from '@nexus/governance/contracts'
import type { Refusal } from '@nexus/governance/rail/simulate'
import type { ProposalSimulation } from '@nexus/governance/rail/simulate-proposal'
import { inputError, type NexusError, verificationError } from '@nexus/kit/errors'
import { simulateRailProposal } from '@nexus/lib/actions/simulate-rail-proposal'
import { openFork } from '@nexus/runtime/localchain/fork'
import { effectRows } from '../nvm/rows.ts'
import { flag, optional } from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { CALLS, PROPOSAL, railIn, railOptions, readProposalReference } from './options.ts'
import { namer, rawCalls, simulationText } from './text.ts'

export const simulate = query({
  description:
    'Run a proposal or calls on a fork of the chain, and show which balances, roles and storage slots change. Nothing is sent.',
  example: '--calls calls.json --json',
  args: { proposal: optional('proposal', PROPOSAL) },
  options: {
    ...railOptions,
    calls: optional('file', `Instead of a proposal: ${CALLS}`),
    balancesOnly: flag('Leave storage slots out of the effects that a proposal can commit to'),
  },
  async read({ proposal, calls: file, rail: named, balancesOnly }, network) {
    if ((proposal === undefined) === (file === undefined))
      throw inputError('usage', 'nothing to simulate: give either a proposal or --calls FILE')
    const { client, manifest } = network
    const reference = proposal === undefined ? null : await readProposalReference(network, named, proposal)
    const rail = await railIn(network, reference?.rail?.toString() ?? named)
    const contracts = contractsOf(manifest, rail)
    const simulation = await simulateRailProposal(client, {
      manifest,
      rail: rail.id,
      proposalId: reference?.proposalId,
      calls: file === undefined ? undefined : readCallsFile(await readJson(file), manifest, rail, file),
      balancesOnly,
      openFork,
    })
    const { refused, changes } = simulation
    if (refused) throw refusalError(refused, simulation)
    if (!changes) throw new Error('a simulation on a fork has no changes')
    return { ...simulation, changes, contracts }
  },
  json: ({ railId, blockNumber, calls, at, changes: { effectsHash, effects, ...changes } }) => ({
    rail: railId,
    blockNumber,
    calls,
    at,
    ...changes,
    effects: { effectsHash, ...effects },
  }),
  text({ calls, at, changes, contracts, effects }) {
    const { effectsHash, commitment } = changes
    const details = simulationText({ calls, simulation: { ...changes, at }, effectsHash }, namer(contracts))
    const text = `${rows('What members see', effectRows({ effects }))}\n${details}`
    if (!commitment) return text
    const found = commitment.holds ? 'unchanged' : `changed since, now ${commitment.actual}: execution would fail`
    return `${text}\n${rows('Effects that the proposal commits to', [['hash', `${commitment.declared}: ${found}`]])}`
  },
})

function refusalError(refused: Refusal, { calls }: ProposalSimulation): NexusError {
  const { index, reason, args, data } = refused
  const unknown = data === '0x' ? 'without a reason, or for want of gas' : data
  const why = reason ? `${reason}(${args.join(', ')})` : unknown
  return verificationError('refused', `${index === null ? 'it' : `call ${index}`} is refused: ${why}`, {
    ...refused,
    call: index === null ? null : rawCalls(calls)[index],
  })
}

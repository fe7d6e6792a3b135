import { keccak256, toHex } from 'viem'
import { getRailProposal, proposeToRail } from '../../../services/lib/src/index.ts'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { openRail } from './rail.ts'

const FOR = 1

/** Half of a rail's members are silent, so the seats let it recover its quorum. Then it pays a builder, while its guardian looks on. */
export async function guardian(stage: Stage) {
  const { client, manifest, keeper } = stage
  const guardian = stage.cast('guardian', { keys: ['guardian'] })
  const builder = stage.cast('builder', { is: ['project', 'proposal'] }) // a proposal pays it
  const { railId: rail, timelock, governor, voters } = await openRail(stage, { guardian })
  const book = stage.at('RailBook', manifest.rails.book)
  await stage.wait(1)
  await book.write(voters[0], 'requestRecovery', governor.address, 'Half of us have gone')
  const [{ recoveryId }] = book.events('RecoveryRequested')
  await stage.decide(book.call('consent', timelock, recoveryId, hash('They have gone')))
  await stage.begin()

  for (const voter of voters.slice(1)) await book.write(voter, 'confirmPresence', governor.address)
  await stage.wait(91)
  await book.write(keeper, 'completeRecovery', governor.address)
  await stage.wait(1)
  const action = { kind: 'spend', to: builder, assets: usd(800) }
  const { proposalId } = await proposeToRail(client, {
    manifest,
    rail,
    action,
    description: 'An oven',
    account: voters[0],
  })
  const [{ targets, values, calldatas, description }] = governor.events('ProposalCreated')
  const proposal = [targets, values, calldatas, keccak256(toHex(description))]
  await stage.goTo((await getRailProposal(client, { manifest, rail, proposalId })).votingStartsAt + 1)
  await governor.write(voters[0], 'castVoteWithReason', proposalId, FOR, 'We need it')
  await governor.may(voters[1], 'castVoteWithReasonAndParams', proposalId, FOR, 'We need it', '0x')
  const relay = async (voter, ...call) =>
    governor.write(keeper, call[0], ...(await governor.sign([voter], keeper, ...call)))
  await relay(voters[1], 'castVoteBySig', proposalId, FOR, voters[1], '0x')
  await relay(voters[2], 'castVoteWithReasonAndParamsBySig', proposalId, FOR, voters[2], 'We need it', '0x', '0x')
  await governor.write(voters[3], 'castVote', proposalId, FOR)
  await stage.wait(5)
  const queued = await governor.write(keeper, 'queue', ...proposal)
  await governor.may(guardian, 'cancel', ...proposal)
  await stage
    .at('RailTimelock', timelock)
    .may(guardian, 'objectTo', queued.find(({ name }) => name === 'CallScheduled').args.id)
  await stage.wait(2)
  await governor.write(keeper, 'execute', ...proposal)
  return ['guardian', 'member2', 'leaver1']
}

/** Stories of a rail of eight members. */
import { readFileSync } from 'node:fs'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { prepareOpenRail } from '../../../services/lib/src/index.ts'
import { passProposal } from '../../../services/lib/src/testing.ts'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'

const FOR = 1
const readExample = (name: string) => readFileSync(new URL(`../../../examples/rails/${name}`, import.meta.url), 'utf8')

/** Opens a rail with 5,000 nxUSD. Four members pass its votes, and a fifth votes if a proposal lacks votes. */
export async function openRail(stage: Stage, voting = {}) {
  const { client, manifest } = stage
  const castMembers = (...names: string[]) => names.map(name => stage.cast(name, { keys: ['member'] }))
  const voters = castMembers('member1', 'member2', 'member3', 'member4')
  const leavers = castMembers('leaver1', 'leaver2', 'leaver3')
  const [reserve] = castMembers('member5')
  const example = JSON.parse(readExample('rail.json'))
  const terms = { ...example, founders: [...voters, ...leavers, reserve], voting: { ...example.voting, ...voting } }
  await stage.decide(...(await prepareOpenRail(client, { manifest, terms, charter: readExample('charter.md') })).calls)
  const [opened] = stage.at('RailFactory', manifest.rails.factory).events('RailOpened')
  const governor = stage.at('RailGovernor', opened.governor)
  const membership = stage.at('RailMembership', await governor.read('token'))
  await stage.token.write(stage.keeper, 'mint', opened.treasury, usd(5000))
  stage.watch('treasury', opened.treasury, ['treasury'])

  async function pass(proposal) {
    const { proposalId } = await passProposal(client, { manifest, rail: opened.railId, voters, ...proposal })
    stage.serve(governor.call('castVote', proposalId, FOR), reserve)
    return proposalId
  }

  /** Passes one proposal that removes members. It has done its work if they are gone, also of their own accord. */
  async function remove(accounts: Hex[]) {
    const calls = accounts.map(account => membership.call('remove', account, hash('They moved away')))
    // The SDK would split several removals, so the member calls the governor itself. Like the SDK, it lets nobody else take its text.
    const lists = [calls.map(({ to }) => to), calls.map(() => 0), calls.map(({ data }) => data)]
    await governor.write(voters[0], 'propose', ...lists, `Remove ${accounts}\n#proposer=${voters[0]}`)
    const { proposalId } = governor.events('ProposalCreated').at(-1)
    stage.aim(await pass({ proposalId }), async () => {
      const stay = await Promise.all(accounts.map(account => membership.read('isMember', account)))
      return !stay.includes(true)
    })
  }
  return { ...opened, governor, membership, voters, leavers, pass, remove }
}

/** The rail pays a builder on cited evidence, and admits a member. */
export async function rail(stage: Stage) {
  const { pass, membership, governor, timelock, voters } = await openRail(stage)
  const builder = stage.cast('builder', { is: ['project'] })
  const newcomer = stage.cast('newcomer', { keys: ['member'] })
  const { aepId } = await stage.anchor({ feedId: hash('river'), from: stage.now() - DAY, to: stage.now(), value: 12 })
  await stage.begin()

  const member = voters[1]
  await membership.may(member, 'delegate', builder)
  await membership.may(member, 'delegateShares', [{ delegate: voters[0], bps: 5000 }])
  const delegation = [voters[0], 0, stage.now() + DAY, 0, hash('r'), hash('s')]
  await membership.may(
    member,
    'delegateBySig',
    ...(await membership.sign([member], member, 'delegateBySig', ...delegation)),
  )
  await membership.may(member, 'resign')
  await governor.may(member, 'withdrawBallot', 0)
  const hooks = stage.at('RailTimelock', timelock)
  await hooks.may(stage.stranger, 'onERC721Received', member, member, 1, '0x')
  await hooks.may(stage.stranger, 'onERC1155Received', member, member, 1, 1, '0x')
  await hooks.may(stage.stranger, 'onERC1155BatchReceived', member, member, [1], [1], '0x')
  await pass({ action: { kind: 'spend', to: builder, assets: usd(800) }, citedAeps: [aepId] })
  await pass({ action: { kind: 'admit', accounts: [newcomer] } })
  return ['stranger', 'member2', 'builder', 'operator1', 'seat']
}

/** The rail removes two members, each by a proposal of its own, as the planner writes them. */
export async function removal(stage: Stage) {
  const { leavers, remove } = await openRail(stage)
  await stage.begin()
  for (const leaver of leavers.slice(0, 2)) await remove([leaver])
  return ['leaver1', 'leaver2']
}

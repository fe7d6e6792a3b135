import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import * as sdk from '@nexus/lib/index'
import { deployNexus, passProposal } from '@nexus/lib/testing'
import { expect } from 'chai'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import type { NetworkConnection } from 'hardhat/types/network'
import { type Address, encodeFunctionData, zeroHash } from 'viem'
import { getAddresses } from 'viem/actions'
import terms from '../../../examples/rails/rail.json' with { type: 'json' }
import { failure } from './pool-fixtures.ts'

describe('a proposal that removes several', () => {
  let connection: NetworkConnection
  let nexus: Awaited<ReturnType<typeof deployNexus>>
  let voters: Address[]
  let leavers: [Address, Address, Address]

  before(async () => {
    connection = await (await createHardhatRuntimeEnvironment({})).network.create()
    nexus = await deployNexus(connection.provider, { systems: ['rails'] })
    const founders = (await getAddresses(nexus.client)).slice(0, 7)
    ;[voters, leavers] = [founders.slice(0, 4), founders.slice(4) as typeof leavers]
    const voting = { ...terms.voting, periodSeconds: 30 * 86_400, superQuorumPercent: 51 }
    const rail = { terms: { ...terms, founders, voting }, charter: 'We share.' }
    await sdk.openRail(nexus.client, { manifest: nexus.manifest, ...rail })
    await connection.provider.request({ method: 'evm_mine' })
  })
  after(() => connection?.close())

  const membersOf = async () => (await sdk.getRail(nexus.client, nexus)).members.map(({ account }) => account)
  const change = (name: string, account: Address) => ({
    contract: 'RailMembership',
    function: name,
    args: [account, zeroHash],
  })
  const prepare = (calls: object[], more = {}) =>
    sdk.prepareProposeToRail(nexus.client, { manifest: nexus.manifest, calls, description: 'Gone', ...more } as never)
  const sizesOf = async (calls: object[]) => (await prepare(calls)).proposals.map(one => one.proposal.calls.length)

  it('splits a list of removals and disqualifications, and keeps a list with any other call whole', async () => {
    const disqualify = (project: number) => ({
      to: nexus.token,
      data: encodeFunctionData({ abi: quadraticRoundAbi, functionName: 'disqualify', args: [project, zeroHash] }),
    })
    const [a, b] = [change('remove', leavers[0]), change('remove', leavers[1])]
    expect(await sizesOf([disqualify(0), a, disqualify(1)])).to.deep.equal([1, 1, 1])
    expect(await sizesOf([a, change('admit', nexus.token)]), 'a key is replaced').to.deep.equal([2])
    expect(await failure(prepare([a, b, a]))).to.equal('bad-calls')
    expect(await failure(prepare([a, b], { effects: { balances: [], slots: [] } }))).to.equal('bad-calls')
  })

  it('removes the other two if one of three resigns after the proposal', async () => {
    const { client, manifest } = nexus
    const snapshot = await connection.provider.request({ method: 'evm_snapshot' })
    const action = { kind: 'remove', accounts: leavers } as const
    const { proposalIds } = await sdk.proposeToRail(client, { manifest, action, description: 'They have moved' })
    expect(proposalIds).to.have.length(3)
    await client.extend(sdk.nexusActions({ manifest })).rail.leave({}, { account: leavers[0] })
    const [stopped, ...others] = proposalIds
    expect(await failure(passProposal(client, { manifest, proposalId: stopped, voters }))).to.equal(
      'Membership_NotMember',
    )
    for (const proposalId of others) await passProposal(client, { manifest, proposalId, voters })
    expect(await membersOf()).to.have.members(voters)
    await connection.provider.request({ method: 'evm_revert', params: [snapshot] })
  })

  it('is passed whole by `passProposal`', async () => {
    const { client, manifest } = nexus
    await passProposal(client, { manifest, action: { kind: 'remove', accounts: leavers }, voters })
    expect(await membersOf()).to.have.members(voters)
  })
})

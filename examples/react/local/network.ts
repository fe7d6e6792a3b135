/** A local chain with the real contracts, a round that takes donations, and a rail with a proposal to vote on. */
import { network } from 'hardhat'
import {
  attestPerson,
  contribute,
  deployGate,
  getDirectory,
  getRailProposal,
  nexusActions,
  openRail,
  openRound,
  proposeToRail,
} from 'nexus'
import { type DeployNexusReturnType, deployNexus, mintTokens, skipTo } from 'nexus/testing'
import { createClient, http } from 'viem'
import type { Settings } from '../src/settings.ts'

const USD = 1_000_000n
const inDays = (days: number) => `${new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 19)}Z`

/** @param port 0 takes a free one */
export async function startNetwork(port: number) {
  const server = await network.createServer({ override: { loggingEnabled: false } }, '127.0.0.1', port)
  const rpcUrl = `http://127.0.0.1:${(await server.listen()).port}`
  const nexus = await deployNexus(createClient({ transport: http(rpcUrl) }), { systems: ['rounds', 'rails'] })
  const round = await openExampleRound(nexus)
  const rail = await openExampleRail(nexus)
  const settings: Settings = { rpcUrl, manifest: nexus.manifest, round, rail, testAccount: nexus.accounts[1] }
  return { ...nexus, settings, stop: () => server.close() }
}

/** Ana and Ben are confirmed as persons, and hold 500 nxUSD each. Ben has donated 25 to each project. */
async function openExampleRound({ client, manifest, accounts }: DeployNexusReturnType) {
  const [reviewer, ana, ben, school, fishers] = accounts
  const { gate } = await deployGate(client, { manifest })
  const terms = {
    version: 1,
    metadataURI: `data:,${encodeURIComponent('What our valley needs\nSmall donations share out the matching pool.')}`,
    asset: 'nxUSD',
    variant: 'capital-constrained',
    reviewer,
    gate,
    applyUntil: inDays(1),
    contributeFrom: inDays(2),
    contributeUntil: inDays(16),
    reviewUntil: inDays(23),
    payoutUntil: inDays(180),
  }
  const { round } = await openRound(client, { manifest, terms })
  const actions = client.extend(nexusActions({ manifest })).round
  await actions.fund({ round, amount: '1000 nxUSD' })
  await actions.apply({ round, text: 'A school garden\nBeds and tools for 80 pupils.' }, { account: school })
  await actions.apply({ round, text: 'River gauges\nThree gauges that warn of floods.' }, { account: fishers })
  const directory = await getDirectory(client, { manifest })
  for (const { applicant, dossier } of (await directory.applications({ round, direction: 'asc' })).rows)
    await actions.accept({ round, applicant, dossier, reason: 'It is open to all' })
  await skipTo(client, { time: terms.contributeFrom })
  for (const [person, account] of Object.entries({ ana, ben })) {
    await attestPerson(client, { manifest, gate, recipient: account, person })
    await mintTokens(client, { manifest, to: account, assets: 500n * USD })
  }
  const donations = [0, 1].map(projectId => ({ projectId, assets: 25n * USD }))
  await contribute(client, { manifest, round, account: ben, donations })
  return round
}

/** The deployer, Ana and Ben are its members. */
async function openExampleRail({ client, manifest, accounts }: DeployNexusReturnType) {
  const terms = {
    version: 5,
    name: 'Valley Council',
    metadataURI: 'https://valley.example/dao.json',
    charter: 'charter.md',
    founders: accounts.slice(0, 3),
    reason: 'They founded the council',
    budget: { amount: '2000 nxUSD', periodDays: 365 },
    timelockDelaySeconds: 86_400,
    voting: {
      delaySeconds: 3_600,
      periodSeconds: 259_200,
      lateQuorumSeconds: 86_400,
      quorumPercent: 50,
      superQuorumPercent: 75,
      proposalThreshold: '1',
    },
  }
  const { rail } = await openRail(client, { manifest, terms, charter: 'We look after the valley together.' })
  await client.extend(nexusActions({ manifest })).rail.fund({ rail, amount: '5000 nxUSD' })
  const action = { kind: 'spend', to: accounts[5], assets: 800n * USD } as const
  const { proposalId } = await proposeToRail(client, { manifest, rail, action, description: 'Repair the footbridge' })
  const { votingStartsAt } = await getRailProposal(client, { manifest, rail, proposalId })
  await skipTo(client, { time: votingStartsAt + 1 })
  return Number(rail)
}

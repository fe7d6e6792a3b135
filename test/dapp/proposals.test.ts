import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { accounts } from '@nexus/practice/local/accounts'
import { chainClock } from '@nexus/practice/local/clock'
import { type LocalRpc, localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import type { BrowserContext, Page } from 'playwright-core'
import { encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import { type Session, startSession } from './support/session.ts'
import { installWallet, type TestWallet } from './support/wallet.ts'

describe('the page of a proposal to a rail', () => {
  const [proposer, member] = accounts.holders
  let session: Session
  let rpc: LocalRpc
  let governor: { address: Hex; abi: typeof railGovernorAbi }
  let proposalId: bigint
  let context: BrowserContext
  let page: Page
  let wallet: TestWallet

  before(async function () {
    session = await startSession(this)
    const { outcome, manifest, rpcUrl } = session.run
    rpc = localRpc(rpcUrl)
    governor = { address: outcome.governance.rail.governor, abi: railGovernorAbi }
    const fee = { abi: railBookAbi, functionName: 'setFee', args: [keccak256(stringToHex('premium')), 50] } as const
    const content = [[manifest.rails?.book ?? '0x'], [0n], [encodeFunctionData(fee)]] as const
    const why = 'Half the fee until the harvest'
    await rpc.send(proposer, { ...governor, functionName: 'propose', args: [...content, why] })
    const args = [...content, keccak256(stringToHex(why))] as const
    proposalId = await rpc.client.readContract({ ...governor, functionName: 'getProposalId', args })
    await chainClock(rpc.request).moveBy(3_601) // then the vote has begun

    context = await session.browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-KE' })
    wallet = await installWallet(context, rpcUrl, accounts.sponsor.privateKey)
    page = await context.newPage()
    await page.goto(`${session.run.url}/#/proposal/1/${proposalId}`)
  })
  after(() => context?.close())

  const says = (text: string) => page.getByText(text).first().waitFor()
  const votesFor = async () =>
    (await rpc.client.readContract({ ...governor, functionName: 'proposalVotes', args: [proposalId] }))[1]

  it('tells what would change, and why', async () => {
    await page.getByRole('heading', { name: 'Change a fee of the rail' }).waitFor()
    await says('Half the fee until the harvest')
  })

  it('sends the vote of a member, and of nobody else, and finds it after the wallet sped it up', async () => {
    await page.getByRole('button', { name: 'Yes', exact: true }).click()
    const send = page.getByRole('button', { name: 'Continue with Test Wallet' })
    await send.click()
    await says('This account could not vote when the vote began.')
    expect(wallet.asked).not.to.include('eth_sendTransaction')
    wallet.privateKey = member.privateKey
    wallet.speedsUp = true
    await send.click()
    await says('Your vote is on the chain and counts.')
    expect(await votesFor()).to.not.equal(0n)
  })
})

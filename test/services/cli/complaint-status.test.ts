import { writeFile } from 'node:fs/promises'
import { viewCase } from '@nexus/governance/grievance/case'
import { readCaseMoney } from '@nexus/governance/grievance/case-money'
import { paymentsTo } from '@nexus/governance/grievance/payments'
import { findAward } from '@nexus/governance/grievance/ruling'
import { messageText } from '@nexus/kit/message'
import { formatUtcSeconds } from '@nexus/kit/time'
import { writeAction } from '@nexus/lib/actions/write-action'
import { accounts } from '@nexus/practice/local/accounts'
import { readOrThrow } from '@nexus/runtime/alerts/watcher'
import { expect } from 'chai'
import { erc20Abi } from 'viem'
import { compileMessage } from '../../../dapp/messages.ts'
import { readComplaint } from '../../../dapp/src/complaint/read.ts'
import { standing } from '../../../dapp/src/complaint/standing.ts'
import { formatMessage } from '../../../dapp/src/words/format-message.ts'
import { findRulingDuties } from '../../../services/governance/src/commons/costly-rulings.ts'
import { readMessages } from '../../dapp/support/messages.ts'
import { startInbox } from '../../support/inbox.ts'
import { type ComplaintWorld, startComplaints } from './complaint-world.ts'

const DAY = 86_400

// The tests follow the same cases, so each needs those before it.
describe('what `nexus complaint` says of deadlines and money (long)', () => {
  const { governor, underwriter, arbiters } = accounts
  let world: ComplaintWorld
  const does = (...args: string[]) => world.act(world.household, 'complaint', ...args)
  const show = async (caseId: string) => (await world.look('complaint', 'show', caseId)).json()
  const next = async (caseId: string): Promise<string> => (await show(caseId)).nextStep
  const lastEventAt = async (caseId: string) => Date.parse((await show(caseId)).timeline.at(-1).at) / 1000
  async function wait(days: number): Promise<void> {
    const time = formatUtcSeconds((await world.clock.nowSeconds()) + days * DAY)
    const { status, stderr } = await world.nexus(governor, 'clock', time, ...world.on)
    expect(status, stderr).to.equal(0)
  }
  function open(salt: string) {
    const files = ['--claim-file', world.file('claim.txt'), '--salt-file', world.file(salt)]
    return does('open', '--respondent', underwriter.address, '--compensation', '800 nxUSD', ...files)
  }
  async function refusedCollect() {
    const args = ['complaint', 'collect', world.household.address, '--key-env', 'THE_KEY', '--yes', '--json']
    return (await world.nexus(governor, ...args, ...world.on)).error()
  }

  /** What the account's watcher has not sent yet. */
  async function noticesTo(account: string): Promise<string> {
    const inbox = await startInbox()
    await writeFile(world.file('watch.json'), JSON.stringify({ account, alerts: inbox.alerts, heartbeatHours: 0 }))
    await world.nexus(governor, 'nvm', 'watch', '--config', world.file('watch.json'), '--once', ...world.on)
    inbox.stop()
    return inbox
      .take()
      .map(({ message }) => message)
      .join('\n')
  }

  /** What a seat is asked, because the commons would pay. */
  async function seatsDuties() {
    const chain = { client: world.rpc.client, manifest: world.manifest }
    const context = { chain, account: governor.address, now: await world.clock.nowSeconds(), readItem: readOrThrow }
    return (await findRulingDuties(context)).map(({ kind, deadline, task }) => [kind, deadline, messageText(task)])
  }

  /** What the report says of a case's award, in nxUSD, and the amounts and transactions of its transfers. */
  async function readMoney(caseId: bigint) {
    const chain = { client: world.rpc.client, manifest: world.manifest }
    const payments = await paymentsTo(chain, world.household.address)
    const money = await readCaseMoney(chain, await viewCase(chain, caseId), payments)
    const [sent, ready, unpaid] = [money.sentAssets, money.readyAssets, money.unpaid?.assets ?? 0n].map(
      assets => Number(assets) / 1e6,
    )
    return { award: { sent, ready, unpaid, deposit: money.deposit?.state }, transfers: money.transfers }
  }

  /** The first lines of a complaint's page. */
  async function readLead(caseId: string): Promise<string> {
    const texts = readMessages('complaint/words', 'en')
    const say = (key, values) => formatMessage('en', compileMessage(key, texts[key]), values)
    const complaint = await readComplaint({ client: world.rpc.client, manifest: world.manifest }, caseId)
    return standing({ say, locale: 'en' }, complaint).lead.replace(/\s/g, ' ')
  }

  before(async () => {
    world = await startComplaints()
    await writeFile(world.file('claim.txt'), 'No payout.\n')
    await world.act(governor, 'commons', 'announce', 'compensation-limit', '250 nxUSD', '--reason', 'for households')
    await world.act(governor, 'commons', 'fund', '200 nxUSD', '--origin', 'a gift')
  })
  after(() => world?.stop())

  it('names the end of the commits, then that of the reveals', async () => {
    expect((await open('1.salt')).json().effects.warning).not.to.include('a panel needs')
    await open('2.salt')
    await wait(29)
    await does('advance', '1')
    await does('advance', '1')
    const drawnAt = await lastEventAt('1')
    const revealBy = `before ${formatUtcSeconds(drawnAt + 10 * DAY)}: \`nexus complaint reveal 1\``
    expect(await next('1'))
      .to.include(`before ${formatUtcSeconds(drawnAt + 7 * DAY)}: \`nexus complaint commit 1\``)
      .and.to.include(revealBy)
    const [seat] = (await show('1')).seats
    const arbiter = arbiters.find(one => one.address === seat.arbiter) ?? expect.fail('no panel')
    expect(await noticesTo(arbiter.address)).to.match(/^Decide on complaint 1 as an arbiter.*complaint commit/s)
    const vote = ['1', '--file', world.file('vote.json')]
    await world.act(arbiter, 'complaint', 'commit', ...vote, '--uphold', '3', '--reasons-file', world.file('claim.txt'))
    await wait(7)
    expect(await next('1'))
      .to.include(`now, ${revealBy}`)
      .and.not.to.include('complaint commit')
    expect(await noticesTo(arbiter.address)).to.match(/^Open your vote on complaint 1.*complaint reveal/s)
    await world.act(arbiter, 'complaint', 'reveal', ...vote)
    await does('advance', '1')
  })

  it('offers no draw after its deadline, and says that nobody drew', async () => {
    expect(await next('2'))
      .to.include('too late')
      .and.not.to.include('on to the draw')
    await does('advance', '2')
    await does('advance', '2')
    expect(await next('2')).to.include('Nobody drew the arbiters in time')
  })

  it('says how much is still due, why and until when, and then that it was missed', async () => {
    const task = 'The commons are to pay for complaint 1, which claims 800 nxUSD. The respondent has bonded 0 nxUSD.'
    const appealBy = Date.parse((await show('1')).deadline) / 1000
    expect(await seatsDuties()).to.deep.equal([['nvm.appeal', appealBy, `${task} Appeal if the ruling is wrong.`]])
    await wait(14)
    await does('advance', '1')
    expect(await seatsDuties()).to.deep.equal([])
    const until = formatUtcSeconds((await lastEventAt('1')) + 90 * DAY)
    // 200 from the commons, and the bonds of 10 and 20
    expect(await next('1'))
      .to.include('pays out 230 nxUSD now')
      .and.to.include('400 nxUSD is still due')
    expect((await readMoney(1n)).award).to.deep.equal({ sent: 0, ready: 200, unpaid: 400, deposit: 'ready' })
    const fromBlock = (await world.rpc.client.getBlockNumber({ cacheTime: 0 })) + 1n
    await does('collect', world.household.address)
    expect(await next('1')).to.include('200 nxUSD was sent to the complainant. The bond of 10 nxUSD was returned.')
    const due = await refusedCollect()
    expect(due.code).to.equal('still-due')
    expect(due.message).to.include('400 nxUSD is still due: the commons has no money').and.to.include(until)
    expect(await next('2')).not.to.include('complaint collect')

    await world.act(governor, 'commons', 'fund', '500 nxUSD', '--origin', 'a gift')
    await does('collect', world.household.address)
    expect(await next('1')).to.include('350 nxUSD is still due: the commons has reached its limit')
    const [first, second] = [await readMoney(1n), await readMoney(2n)]
    expect(first.award).to.deep.equal({ sent: 250, ready: 0, unpaid: 350, deposit: 'sent' })
    expect(second.award).to.deep.equal({ sent: 0, ready: 0, unpaid: 0, deposit: 'sent' })
    const moved = await world.rpc.client.getContractEvents({
      address: world.manifest.assets['nxUSD'],
      abi: erc20Abi,
      eventName: 'Transfer',
      args: { to: world.household.address },
      fromBlock,
    })
    const byTransaction = Map.groupBy([...first.transfers, ...second.transfers], ({ tx }) => tx)
    expect(
      [...byTransaction].map(([tx, parts]) => [tx, parts.reduce((sum, { assets }) => sum + assets, 0n)]),
    ).to.have.deep.members(moved.map(({ transactionHash, args }) => [transactionHash, args.value]))
    expect(await readLead('1')).to.match(
      /^This is final. 250 nxUSD was sent .* 350 nxUSD is still due until \w+ \d+, 2018.* deposit of 10 nxUSD was returned.$/,
    )
    await world.clock.moveBy(90 * DAY)
    expect(await readLead('1')).to.match(/250 nxUSD was sent .* 350 nxUSD was never paid/)
    expect(await next('1'))
      .to.include('350 nxUSD was never paid')
      .and.not.to.include('complaint collect')
    expect((await refusedCollect()).code).to.equal('compensation-missed')
  })

  it('says that too few arbiters are listed for an appeal, and lets the appeal lapse', async () => {
    const shortage =
      'an appeal needs 5 other arbiters, and 2 can be drawn. If somebody appeals, the case ends without a ruling'
    expect((await open('3.salt')).json().effects.warning).to.include(shortage)
    await wait(29)
    await does('advance', '3')
    await does('advance', '3')
    const [seat] = (await show('3')).seats
    const arbiter = arbiters.find(one => one.address === seat.arbiter) ?? expect.fail('no panel')
    const vote = ['3', '--file', world.file('vote-3.json')]
    await world.act(arbiter, 'complaint', 'commit', ...vote, '--uphold', '4', '--reasons-file', world.file('claim.txt'))
    await wait(7)
    await world.act(arbiter, 'complaint', 'reveal', ...vote)
    await does('advance', '3')
    expect(await next('3')).to.include(shortage)
    const awarded = async () =>
      findAward(await viewCase({ client: world.rpc.client, manifest: world.manifest }, 3n)).awardedAssets
    expect(await awarded()).to.equal(800_000_000n)
    const appeal = ['complaint', 'appeal', '3', ...world.on, '--key-env', 'THE_KEY', '--yes', '--json']
    const refused = (await world.nexus(world.household, ...appeal)).error()
    expect(refused).to.deep.include({ code: 'appeal-unheard', details: { caseId: '3', risk: 'allowUnheard' } })
    expect(refused.message).to.match(/can cancel what you were awarded.* add --allow-unheard\.$/)
    const { manifest, household } = world
    const byProgram = { manifest, account: household.address, actionName: 'complaint.appeal', args: { caseId: 3 } }
    const { code, message } = await writeAction(world.rpc.client, byProgram).catch(error => error)
    expect([code, message.split('. ').at(-1)]).to.deep.equal([
      'appeal-unheard',
      'To go on anyway, pass `allowUnheard: true`.',
    ])
    expect((await does('appeal', '3', '--allow-unheard')).json().effects.warning).to.include(shortage)
    const drawBy = Date.parse((await show('3')).deadline) / 1000
    expect((await seatsDuties()).map(duty => duty.slice(0, 2))).to.deep.equal([['nvm.followAppeal', drawBy]])
    await wait(2)
    await does('advance', '3')
    expect(await seatsDuties()).to.deep.equal([])
    expect(await next('3'))
      .to.include('The appeal was not heard')
      .and.to.include('Only 2 of 5 arbiters were free')
    expect(await show('3')).to.include({ outcome: 'unheard', ruling: null })
    expect(await awarded(), 'what the page may say was sent').to.equal(0n)
    expect(await readLead('3')).to.match(/Whoever appealed can collect the appeal’s deposit of 100 nxUSD.$/)
    await does('collect', household.address)
    expect(await readLead('3')).to.match(/The appeal’s deposit of 100 nxUSD was returned.$/)
    expect(await next('3')).to.include("The appeal's bond of 100 nxUSD was returned.")
  })

  it('promises no ruling where too few arbiters are listed', async () => {
    for (const arbiter of arbiters.slice(2)) await world.act(arbiter, 'complaint', 'arbiters', 'resign')
    const shortage = 'a panel needs 3 arbiters, and 2 can be drawn'
    expect((await open('4.salt')).json().effects.warning).to.include(shortage)
    expect(await next('4'))
      .to.include(shortage)
      .and.not.to.include('arbiters decide')
  })
})

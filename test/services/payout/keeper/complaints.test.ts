import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect } from 'chai'
import type { CommonsFund, GrievancePanels } from '../../../../types/ethers-contracts/index.ts'
import { OWN_KEY, signed, unpacked } from '../../../contracts/grievance/beacon.ts'
import { FALSE, finalInOutage, vote, withHearings } from '../../../contracts/grievance/hearings-world.ts'
import {
  commit,
  DAY,
  deploy,
  ethers,
  FULL,
  file,
  hash,
  networkHelpers,
  Outcome,
  qualified,
  reveal,
  State,
  seated,
  terms,
  toBlock,
  toDeadline,
  UNIT,
  type World,
  ZeroAddress,
} from '../../../contracts/grievance/world.ts'
import { eventually } from '../../../support/process.ts'
import { receives, useKeeper } from './running.ts'

const { time } = networkHelpers
const HOUR = 3_600

async function chainOf(w: World) {
  const { authority, registry } = w.registry.evidence
  const store = await ethers.deployContract('TermsStore', [authority])
  const policyBook = await ethers.deployContract('PolicyBook', [authority, registry, store])
  const products = await ethers.deployContract('CoverProducts', [registry, store])
  const pools = await ethers.deployContract('CoverPools', [products])
  const { rail, panels, ledger, orders, register } = w
  const addresses = Object.entries({ rail, panels, ledger, orders, register }).map(([name, { target }]) => [
    name,
    target,
  ])
  return {
    registry: registry.target,
    policyBook: policyBook.target,
    termsStore: store.target,
    coverPools: pools.target,
    grievance: Object.fromEntries(addresses),
  }
}

const reaches = (w: World, caseId: bigint, state: keyof typeof State) =>
  eventually(
    `the case to be ${state}`,
    async () => (await w.rail.grievanceOf(caseId)).state === State[state] || undefined,
  )

describe('a keeper of complaints (long)', () => {
  const keeper = useKeeper()

  it('takes a complaint from its filing to the money, of the respondent and of the commons, and lists a new arbiter', async () => {
    const all = { keptBps: 10_000, beneficiary: ZeroAddress }
    const w = await deploy({}, ({ evidence }) =>
      ethers.deployContract('CommonsFund', [evidence.authority, evidence.registry, [all, all, all, all]]),
    )
    const fund = w.commons as unknown as CommonsFund // deployed by that name
    const { authority } = w.registry.evidence
    await authority.setTargetFunctionRole(fund, [fund.interface.getFunction('awardCompensation').selector], 52n)
    await authority.grantRole(52n, w.orders, 0)
    const [compensationLimit, gift] = [1, 3]
    await fund.announce(w.token, compensationLimit, 10_000n * UNIT, hash('a budget'))
    await w.respondents.connect(w.respondent).bondFor(w.respondent, 400n * UNIT)
    const newcomer = await qualified(w, 'newcomer')
    const before = await w.token.balanceOf(w.complainant)
    const caseId = await file(w)
    await w.register.connect(newcomer).join()
    await keeper.start(await chainOf(w))

    await toDeadline(w, caseId)
    await reaches(w, caseId, 'drawing')
    await toBlock(w, caseId)
    await networkHelpers.mine()
    await reaches(w, caseId, 'hearing')
    const panel = await seated(w, caseId)
    for (const arbiter of panel) await commit(w, caseId, arbiter, FULL)
    for (const arbiter of panel) await reveal(w, caseId, arbiter, FULL)
    await reaches(w, caseId, 'appealable')
    await toDeadline(w, caseId)
    await reaches(w, caseId, 'closed')
    expect((await w.rail.grievanceOf(caseId)).outcome).to.equal(Outcome.upheld)
    await receives(w.token, w.complainant.address, before + 400n * UNIT)
    expect((await w.register.arbiterOf(newcomer)).place).to.be.above(0n)

    await keeper.settled()
    await time.increase(HOUR)
    expect((await keeper.alarm('payout-late')).message).to.include('The commons lack the money')
    await w.token.connect(w.stranger).approve(fund, 5_000n * UNIT)
    await fund.connect(w.stranger).deposit(w.token, 5_000n * UNIT, gift, hash('a gift'))
    await time.increase(DAY)
    await receives(w.token, w.complainant.address, before + 1_000n * UNIT)
    await keeper.noAlarm('payout-late')
  })

  it('draws the panel on undisputed evidence, has its votes counted, and executes the finding after seven days', async () => {
    const w = await finalInOutage()
    const chain = { ...(await chainOf(w)), hearings: w.hearings.target }
    await w.hearings.connect(w.filer).openUndisputed(w.aepId, w.bonds)
    await networkHelpers.mine(Number(terms.appealDrawBlocks) + 1)
    await keeper.start(chain)
    const caseId = await w.hearings.caseOf(w.aepId)
    await eventually('the panel', async () => (await w.panels.seatsOf(caseId, 1)).length || undefined)
    await keeper.alarm('evidence-heard')
    const seats = [...(await w.panels.seatsOf(caseId, 1))]
    const panel = seats.flatMap(({ arbiter }) => w.arbiters.filter(one => one.address === arbiter))
    await vote({ ...w, again: w.aepId, caseId, panel }, [FALSE, FALSE, FALSE, FALSE, FALSE])
    expect((await keeper.alarm('finding-waits')).message).to.include(w.aepId)
    await time.increase(7 * DAY - HOUR)
    await keeper.settled()
    expect(await w.bonds.isCulpable(w.aepId)).to.equal(false)
    await time.increase(HOUR)
    await eventually('the execution', async () => (await w.bonds.isCulpable(w.aepId)) || undefined)
    await keeper.noAlarm('finding-waits')
  })

  it('fetches the random numbers of a complaint and a hearing, from the server whose signature the beacon takes', async () => {
    const beacon = await ethers.deployContract('RandomBeacon', [await time.latest(), 3, unpacked(OWN_KEY)])
    const base = await deploy({}, undefined, async (authority, register) => {
      const panels = await ethers.deployContract('TimedPanels', [authority, register, beacon])
      return panels as unknown as GrievancePanels // it extends them
    })
    const w = await withHearings(base)
    let isUp = false
    const drand = createServer((request, response) => {
      const [, network, , round = '0'] = request.url?.split('/') ?? []
      const signature = signed(BigInt(round), network === 'right' ? undefined : 'another network').slice(2)
      if (isUp) response.end(JSON.stringify({ round: Number(round), signature }))
      else response.writeHead(500).end()
    }).listen(0, '127.0.0.1')
    await once(drand, 'listening')
    try {
      const url = `http://127.0.0.1:${(drand.address() as AddressInfo).port}`
      const chain = { ...(await chainOf(base)), hearings: w.hearings.target }
      await w.hearings.connect(w.filer).open(w.again)
      const caseId = await file(base)
      await keeper.start(chain, { drandUrls: [`${url}/wrong`, `${url}/right`] })
      await time.increase(HOUR)
      await keeper.settled()
      await time.increase(HOUR)
      expect((await keeper.alarm('draw-late')).message).to.include(`nexus dispute advance ${w.again} --signature HEX`)
      isUp = true
      await time.increase(60)
      await eventually(
        'the panel of the hearing',
        async () => (await w.panels.seatsOf(w.caseId, 1)).length || undefined,
      )
      await keeper.noAlarm('draw-late')

      await time.increaseTo((await w.rail.grievanceOf(caseId)).drawBlock)
      await reaches(base, caseId, 'hearing')
      expect(await seated(base, caseId)).to.have.length(Number(terms.panelSize))
    } finally {
      drand.close()
    }
  })
})

import { existsSync, writeFileSync } from 'node:fs'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { recordDeath } from '../../../../services/payments/src/people/payees/deaths.ts'
import { eraseFromRegister } from '../../../../services/payments/src/people/register/erase.ts'
import { listPayees } from '../../../../services/payments/src/people/register/payees.ts'
import { whyNotAdmit } from '../../../../services/payments/src/policies/admission.ts'
import { adoptSales } from '../../../../services/payments/src/policies/adopt.ts'
import { applicationsOf, findApplications } from '../../../../services/payments/src/policies/applications.ts'
import { completePolicies } from '../../../../services/payments/src/policies/complete.ts'
import { checkDigit, parsePolicyNumber, toPolicyNumber } from '../../../../services/payments/src/policies/number.ts'
import { getPolicy, policiesOf, sumPolicies } from '../../../../services/payments/src/policies/policies.ts'
import { admitSales } from '../../../../services/payments/src/policies/premiums/admit.ts'
import { buyCovers } from '../../../../services/payments/src/policies/premiums/buy.ts'
import { followMoney } from '../../../../services/payments/src/policies/premiums/money.ts'
import { countSales, policySales } from '../../../../services/payments/src/policies/premiums/sales.ts'
import { startOrder } from '../../../../services/payments/src/policies/premiums/shop.ts'
import type { ListResult } from '../../../../services/payments/src/policies/sell-list.ts'
import { nexus } from '../../../support/nexus.ts'
import { startPostgres } from '../../../support/postgres.ts'
import { EAST, type Office, openOffice, WEST } from './office.ts'

/** In the sandbox, a number that ends in 20 enters no PIN, and one in 27 pays after its request has failed. */
const [PHONE, OTHER, NO_PIN, LATE] = ['0712000150', '0712000250', '0712000320', '0712000427']
const PREPAID = { payer: 'Hill' }
const row = (sum: number, phone = PHONE, place = 'East') => `1,Wanza Mutua,31000001,${phone},${place},${sum}`
const actions = ({ rows }: ListResult) =>
  rows.map(({ action, outcome }) => ('problem' in outcome ? `${action} ${outcome.reason}` : action))
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => 'no error',
    error => error.code,
  )

describe("a policy's number", () => {
  it('shows every wrong digit, and every swap of neighbours', () => {
    expect(checkDigit('572')).to.equal(4) // the usual example of Damm's algorithm
    for (let n = 1; n < 50; n++) {
      const number = toPolicyNumber(`0x${(n * 987_654_321_987).toString(16)}`)
      expect(parsePolicyNumber(` p ${number.slice(1, 4)}-${number.slice(4)}`)).to.equal(number)
      const typos = [...number].flatMap((digit, at, all) => [
        ...[...'0123456789'].map(other => all.with(at, other).join('')),
        all.toSpliced(at, 2, all[at + 1] ?? '', digit).join(''),
      ])
      expect(typos.filter(typo => typo !== number && parsePolicyNumber(typo))).to.deep.equal([])
    }
  })
})

describe('a policy', () => {
  let office: Office
  beforeEach(async () => {
    office = await openOffice()
  })
  afterEach(() => office.close())

  it('of a long list waits until earlier requests have left, and a prepaid one does not', async () => {
    const rows = [1, 2, 3, 4, 5, 6].map(n => `${n},Member ${n},3100000${n},0712000${n}50,East,1000`)
    async function admitTwo() {
      await admitSales(office.deps, EAST, 2)
      return countSales(office.store)
    }
    await office.sell(rows.slice(0, 5))
    expect(await admitTwo()).to.include({ new: 3, asked: 2 })
    await office.sell(rows.slice(5), PREPAID)
    expect(await admitTwo()).to.include({ new: 3, asked: 2, paid: 1 })
    while (countSales(office.store).asked > 0) await followMoney(office.deps)
    expect(await admitTwo()).to.include({ new: 1, asked: 2, paid: 3 })
  })

  for (const [change, phone] of [
    ["sumAssets = '80000000', priceAssets = '8000000'", PHONE],
    [`holder = '0x${'11'.repeat(20)}'`, PHONE],
    ["state = 'paid', paidAmount = priceAmount", NO_PIN],
    ["payer = 'Hill'", NO_PIN],
  ])
    it(`is not bought after a writer of the book has set ${change} (INV-PAYEE-3)`, async () => {
      await office.sell([row(2_000, phone)])
      office.store.run(`UPDATE sales SET ${change}`)
      await office.settle()
      expect(office.pools.covers()).to.deep.equal([])
      expect(sumPolicies(office.store)[0]?.status).to.equal('unclear')
    })

  for (const hasLostStore of [false, true])
    it(`is not refunded once it is bought${hasLostStore ? ', also by a bridge with a new database' : ''} (INV-PAYEE-3)`, async () => {
      await insure([row(2_000)])
      if (hasLostStore) {
        for (const table of ['seal_key', 'sale_purchases']) office.own.run(`DELETE FROM ${table}`)
        await office.backUp()
      }
      office.store.run("UPDATE sales SET state = 'refunding', boughtMs = NULL, purchase = '', dueMs = 0")
      await office.settle()
      expect([result(), sales()[0]?.state]).to.deep.equal([{ covers: [2_000], moves: [100] }, 'unclear'])
    })

  for (const [how, more, moves] of [
    ['cancelled', {}, [100, -100]],
    ['cancelled', PREPAID, []],
    ['declined', {}, [100, -100]],
    ['declined', PREPAID, []],
  ] as const)
    it(`is not revived by a writer once it was ${how}${more === PREPAID ? ', if prepaid' : ''} (INV-PAYEE-3)`, async () => {
      await office.sell([row(2_000)], more)
      await office.collect()
      if (how === 'cancelled') await office.client.cancel(policy().number, 'Olive')
      else office.pools.state.sale = 'closed'
      await office.settle()
      office.pools.state.sale = 'open'
      office.store.run("UPDATE sales SET state = 'paid', cause = '', refundedMs = NULL, dueMs = 0")
      await office.settle()
      expect(result()).to.deep.equal({ covers: [], moves })
    })

  it('pays nothing while a later list has her as deceased', async () => {
    await office.sell([row(2_000)], PREPAID)
    await office.settle()
    await office.sell([`${row(2_000)},Deceased`], PREPAID, 'id,name,national id,phone,district,amount,status')
    const hold = () => listPayees(office.store, office.deps.buyers)[0]?.held
    expect(hold()).to.contain('deceased')
    for (const { id } of findApplications(office.store, '1 = 1')) await office.client.dismiss(id, 'Olive')
    expect(hold()).to.equal(null)
  })

  async function runImport(...args: string[]): Promise<string> {
    const { folder, keyFile } = office.vault
    const common = ['--vault', folder, '--vault-key', keyFile, '--cooperative', 'hill', '--by', 'Olive']
    const { status, stderr } = await nexus(['fiat', 'import', ...args, ...common])
    expect(status, stderr).to.equal(0)
    return stderr
  }
  function importRows(rows: string[], ...args: string[]): Promise<string> {
    const file = `${office.vault.folder}.csv`
    writeFileSync(file, ['id,name,phone,status', ...rows].join('\n'))
    return runImport(file, '--template', 'pawapay', '--consent', 'forms', ...args)
  }

  it('pays nothing while an imported list has her as deceased', async () => {
    await office.sell([row(2_000)], PREPAID)
    await office.settle()
    const hold = () => listPayees(office.store, office.deps.buyers)[0]?.held
    const rows = [`1,Wanza Mutua,${PHONE},Deceased`]
    await importRows(rows, '--dry-run')
    expect(hold()).to.equal(null)
    await importRows(rows)
    expect(hold()).to.contain('deceased')
    await runImport('--id', '1', '--alive')
    expect(hold()).to.equal(null)
  })

  it('refuses a new name once it is bought, with a remedy that works', async () => {
    await office.sell([row(2_000)], PREPAID)
    await office.settle()
    const [before] = listPayees(office.store, office.deps.buyers)
    for (const change of [{ name: 'Wanza K. Mutua' }, { name: 'Wanza Mutuku', sumAmount: 300_000n }])
      expect(await office.client.correct({ policy: policy().number, by: 'Olive', ...change }))
        .to.have.property('problem')
        .that.includes('nexus fiat import')
    await importRows([`1,Wanza Mutuku,${PHONE},Active`])
    expect(listPayees(office.store, office.deps.buyers)).to.deep.equal([{ ...before, name: 'Wanza Mutuku' }])
  })

  it('keeps a row released when the same list is imported again', async () => {
    const rows = [`1,Wanza Mutua,${PHONE},moves in June`]
    const problems = `${office.vault.folder}-problems.csv`
    await importRows(rows, '--release-row', '2')
    expect(await importRows(rows)).to.include('keep what the officer made of them: 2')
    expect(existsSync(problems)).to.equal(false)
    await importRows([`1,Wanza Mutua,${PHONE},moves in July`])
    expect(existsSync(problems), 'a changed row is held again').to.equal(true)
  })

  it('is named in a warning if she died before its sale', async () => {
    await office.sell([row(2_000)], PREPAID)
    await office.settle()
    office.store.run('UPDATE policies SET createdMs = ?', Date.parse('2025-02-01T20:00Z'))
    expect(await runImport('--id', '1', '--died', '2025-01-05')).to.include(`${policy().number} was sold after`)
    expect(await runImport('--id', '1', '--died', '2025-02-01')).not.to.include('was sold after')
  })

  it('is not bought again when a writer of the book hides its purchase', async () => {
    await office.sell([row(2_000)], PREPAID)
    await office.settle()
    await office.sell([row(3_000)], PREPAID)
    await office.settle()
    office.store.run("UPDATE sales SET sumAssets = '900000000' WHERE attempt = 0")
    office.store.run("UPDATE sales SET state = 'paid', failedPurchases = 1 WHERE attempt = 1")
    await office.settle()
    expect(office.pools.covers()).to.deep.equal([3_000])
  })

  const sell = async (...args: Parameters<Office['sell']>) => actions(await office.sell(...args))
  const policy = (id = 1) => policiesOf(office.store, `hill::${id}`).at(-1) ?? expect.fail('no policy')
  const sales = () => policySales(office.store, policy().number)
  const result = (phone = PHONE) => ({ covers: office.pools.covers(), moves: office.moves(phone) })
  async function dial(cover: Hex, shillings: number, phone = PHONE, person = 'hill::1') {
    const order = {
      cover,
      phone,
      sumAmount: BigInt(shillings * 100),
      priceAmount: BigInt(shillings * 5),
      language: 'en',
    }
    return (await startOrder(office.deps, order, { person, consent: 'menu', by: 'ussd' })).kind
  }
  async function insure(...args: Parameters<Office['sell']>) {
    await office.sell(...args)
    await office.settle()
  }

  async function sellUntidyList() {
    const rows = [
      row(4000),
      `2,Kioko Nzau,31000002,${NO_PIN},East,2000`,
      `3,Ndinda Musau,31000003,${OTHER},East,8000`,
      `4,Muli Musau,31000004,${OTHER},East,6000`,
      '5,Syombua Kilo,31000005,07120,East,1000',
      '6,Mumo Kyalo,31000006,0712000650,North,1000',
    ]
    const problems = ['held shared-phone', 'held shared-phone', 'refused bad-number', 'refused no-offer']
    const preview = await office.sell(rows, { isTrial: true })
    expect(actions(preview)).to.deep.equal(['new', 'new', ...problems])
    expect(preview).to.include({ sumAmount: 600_000n, priceAmount: 30_000n, rate: '125', smsCount: 4 })
    expect([
      sumPolicies(office.store),
      findApplications(office.store, '1 = 1'),
      office.deps.buyers.size(),
    ]).to.deep.equal([[], [], 0])
    // Only a preview counts the SMS.
    for (const { outcome } of preview.rows) Reflect.deleteProperty(outcome, 'smsCount')
    expect(await office.sell(rows)).to.deep.equal({ ...preview, smsCount: 0 })
    await office.settle()
    expect(await sell(rows)).to.deep.equal(['unchanged', 'unchanged', ...problems])
    expect(policy()).to.include({
      status: 'insured',
      sumAmount: 400_000n,
      rate: '125',
      place: 'East',
      cooperative: 'hill',
    })
    expect(sales()[0]).to.include({
      grossAmount: 40_000n,
      subsidyAmount: 20_000n,
      paidAmount: 20_000n,
      refundedMs: null,
    })
    expect(sales()[0]?.receipt).to.match(/^\w+$/)
    expect(sales()[0]?.boughtMs).to.be.above(sales()[0]?.paidMs ?? Infinity)
    expect(policy(2)).to.include({ status: 'not-insured', reason: 'no-pin', sumAmount: 0n })
    expect(await office.client.askAgain(policy(2).number, 'Olive')).to.include({
      kind: 'started',
      policy: policy(2).number,
    })
    expect(await office.client.askAgain(policy(2).number, 'Olive')).to.include({ kind: 'known' })

    // Each of the couple has a cap of her own, and a third person needs a confirmation of his own.
    for (const { id } of applicationsOf(office.store, { phone: '+254712000250' }))
      await office.client.confirm(id, 'Olive')
    expect(
      await sell([`7,Mbithi Musau,,${OTHER},East,1000`, '5,Syombua Kilo,31000005,0712000550,East,1000'], PREPAID),
    ).to.deep.equal(['held shared-phone', 'new'])
    await office.settle()
    expect(office.pools.covers()).to.deep.equal([1000, 4000, 6000, 8000])
    expect(sumPolicies(office.store)).to.deep.include({
      cover: EAST,
      status: 'insured',
      count: 4,
      sumAmount: 1_900_000n,
    })
    expect(findApplications(office.store, '1 = 1').map(({ person }) => person)).to.have.members(['hill::6', 'hill::7'])
    expect(await office.client.policies()).to.have.length(5)

    const { number } = policy()
    for (const person of ['hill::1', 'hill::6', 'hill::7'])
      eraseFromRegister(office.store, office.deps.buyers, { person, isTrial: false, scrub() {} })
    expect(getPolicy(office.store, number)).to.include({ person: '', nationalId: '', sumAmount: 400_000n })
    expect(findApplications(office.store, '1 = 1')).to.deep.equal([])
  }

  it('is sold as its preview said, and the book says why others have none', sellUntidyList)

  it('is sold likewise from a book in PostgreSQL (deep)', async () => {
    const database = await startPostgres()
    const usual = office
    office = await openOffice(database.url)
    await sellUntidyList().finally(async () => {
      await office.close()
      await database.stop()
      office = usual
    })
  })

  it('obeys one place and one cap, by list, USSD and the shop (INV-PREM-4, INV-PREM-6)', async () => {
    await insure([row(6000), `2,Kioko Nzau,,${NO_PIN},East,2000`])
    expect([await dial(WEST, 1000), await dial(WEST, 1000, NO_PIN, 'hill::2'), await dial(EAST, 4100)]).to.deep.equal(
      Array(3).fill('refused'),
    )
    expect(await whyNotAdmit(office.deps, { person: `web-${'0'.repeat(24)}`, phone: '+254712000150' }, WEST)).to.equal(
      'other-place',
    )
    expect(await sell([row(1000, PHONE, 'West')])).to.deep.equal(['refused other-place'])
    expect(await sell([row(1000, PHONE, '')], { cover: WEST })).to.deep.equal(['held other-place'])
    const valley = { cooperative: 'valley' }
    expect(await sell([row(5000, OTHER)], valley)).to.deep.equal(['held same-person'])
    for (const twin of [row(5000, OTHER), `1,MUTUA Wanza,,${PHONE},East,5000`])
      expect(await sell([twin], { ...valley, confirmed: ['1'] })).to.deep.equal(['refused over-cap'])
    expect(await sell([`9,${NO_PIN},East,1000`], {}, 'id,phone,district,amount')).to.deep.equal(['held shared-phone'])
    expect([await dial(EAST, 4000), await dial(EAST, 4000)]).to.deep.equal(['sale', 'sale'])
    expect(await sell([row(6000)])).to.deep.equal(['unchanged'])
    await office.settle()
    expect([result(), office.pools.covers(WEST)]).to.deep.equal([{ covers: [10_000], moves: [300, 200] }, []])
  })

  it('is not bought for the dead or the withdrawn, even if they have paid', async () => {
    await sell([row(4000)])
    await office.collect()
    const member = `2,Kioko Nzau,,${OTHER},East,2000`
    await sell([member])
    recordDeath(office.store, office.deps.buyers, {
      person: 'hill::1',
      diedOn: '2027-01-30',
      by: 'Olive',
      at: '2027-02-01',
    })
    expect(await sell([`${member},Withdrawn`], {}, 'id,name,national id,phone,district,amount,status')).to.deep.equal([
      'refused withdrawn',
    ])
    await office.settle()
    expect([result(), office.moves(OTHER)]).to.deep.equal([{ covers: [], moves: [200, -200] }, []])
    expect([policy().reason, policy(2).reason]).to.deep.equal(['deceased', 'withdrawn'])
    expect([await dial(EAST, 1000), await dial(EAST, 1000, OTHER, 'hill::2')]).to.deep.equal(['refused', 'refused'])
    expect(await sell([row(4000), member], { retry: true })).to.deep.equal(['refused deceased', 'held withdrawn'])
    await insure([row(4000), member], { retry: true, confirmed: ['1', '2'] })
    expect(office.pools.covers()).to.deep.equal([2000])
  })

  it('takes any correction until it is bought, and an older list undoes none', async () => {
    await sell([row(9000, OTHER, 'West')])
    await office.collect()
    expect(await sell([`1,,,${PHONE},West,9000`])).to.deep.equal(['held other-number'])
    expect(await sell([row(9000)])).to.deep.equal(['corrected'])
    await office.collect(1)
    for (const change of [{ sumAmount: 90_000n }, { name: 'Wanza Mutuku' }, { name: 'Wanza Mutua' }])
      expect(await office.client.correct({ policy: policy().number, by: 'Olive', ...change })).to.have.property(
        'change',
      )
    await office.settle()
    expect(await sell([row(9000)]), 'an officer overruled it').to.deep.equal(['unchanged'])
    expect(await sell([row(9000, OTHER, 'West')]), 'only a list corrected it').to.deep.equal(['held replaced'])
    expect([office.pools.covers(), office.pools.covers(WEST), office.moves(OTHER)]).to.deep.equal([
      [900],
      [],
      [450, -450],
    ])
    expect(office.moves(PHONE)).to.have.members([450, 45, -450])
    expect(policiesOf(office.store, 'hill::1').map(({ status }) => status)).to.deep.equal(['cancelled', 'insured'])
  })

  it('only rises once it is bought, while the sale is open', async () => {
    await insure([row(5000)])
    expect(await codeOf(office.client.cancel(policy().number, 'Olive'))).to.equal('cover-bought')
    const outcomes = []
    for (const sum of [500, 9000, 5000, 6000, 6000]) outcomes.push(...(await sell([row(sum)])))
    expect(outcomes).to.deep.equal(['refused already-insured', 'top-up', 'corrected', 'top-up', 'unchanged'])
    office.pools.state.losesNext = true // her first cover must not pass for the top-up
    await office.settle()
    expect([sales().at(-1)?.state, policy().sumAmount]).to.deep.equal(['paid', 500_000n])
    await office.settle()
    office.pools.state.sale = 'closed'
    expect([...(await sell([row(7000)])), ...(await sell([row(6000, OTHER)]))]).to.deep.equal([
      'refused sale-closed',
      'number-pending',
    ])
    expect([result(), policy().sumAmount]).to.deep.equal([{ covers: [6000], moves: [250, 50] }, 600_000n])
  })

  it('is refunded and not bought if it is cancelled while the chain is read (INV-PREM-1)', async () => {
    await sell([row(4000), `2,Kioko Nzau,,${OTHER},East,2000`])
    await office.collect()
    office.pools.state.onCheck = () => office.client.cancel(policy().number, 'Olive')
    await buyCovers(office.deps, EAST)
    expect(await codeOf(office.client.cancel(policy(2).number, 'Olive'))).to.equal('cover-being-bought')
    await office.settle()
    expect(await sell([row(4000)], { retry: true })).to.deep.equal(['unchanged'])
    expect([result(), policy().status]).to.deep.equal([{ covers: [2000], moves: [200, -200] }, 'cancelled'])
    expect(sales()[0]?.refundedMs).to.be.a('number')
  })

  it('is not bought by a call that a crash has left with the sender (INV-PREM-1)', async () => {
    for (const one of [`2,Kioko Nzau,,${OTHER},East,2000`, row(4000)]) {
      await sell([one], PREPAID)
      await office.collect(0)
    }
    await office.backUp()
    await buyCovers(office.deps, EAST)
    await office.restore()
    expect(await office.client.cancel(policy().number, 'Olive')).to.deep.equal({
      refundAmount: 0n,
      prepaidAmount: 20_000n,
    })
    await office.settle()
    expect(office.pools.covers()).to.deep.equal([2000])
  })

  it('asks no phone of a delayed network, and says when she must dial for her PIN', async () => {
    Object.assign(office.pawapay.network, { status: 'DELAYED', pinPrompt: 'MANUAL' })
    expect([...(await sell([row(4000)])), await dial(EAST, 1000)]).to.deep.equal(['refused network-down', 'refused'])
    expect(await sell([row(4000)], { ...PREPAID, isTrial: true })).to.deep.equal(['new'])
    office.pawapay.network.status = 'OPERATIONAL'
    await office.collect(1)
    expect((await office.sell([row(4000)])).rows[0]?.outcome)
      .to.have.property('warning')
      .that.includes('to dial')
  })

  describe('whose premium comes late (INV-PREM-1)', () => {
    beforeEach(async () => {
      await sell([row(4000, LATE)])
      await office.collect()
      expect(policy().status).to.equal('not-insured')
    })

    it('insures her once, although she was asked again and pays twice', async () => {
      await office.client.askAgain(policy().number, 'Olive')
      for (let n = 0; n < 3; n++) await office.settle()
      expect(result(LATE)).to.deep.equal({ covers: [4000], moves: [200, 200, -200] })
      expect(sales()[0]?.state).to.equal('covered')
    })

    const obstacles: Record<string, [() => unknown, number[]]> = {
      'the sale has closed': [() => Object.assign(office.pools.state, { sale: 'closed' }), []],
      'her cooperative has paid': [() => sell([row(4000, LATE)], PREPAID), [4000]],
      'the number was mistyped': [() => sell([row(4000, NO_PIN)]), []],
      'she is insured under another ID': [() => sell([row(9000)], { cooperative: 'valley' }), [9000]],
    }
    for (const [title, [happen, covers]] of Object.entries(obstacles))
      it(`gives it back if ${title}`, async () => {
        await happen()
        await office.settle()
        expect(result(LATE)).to.deep.equal({ covers, moves: [200, -200] })
      })

    it('buys nothing with one that went back before book and journal were lost', async () => {
      await office.backUp()
      await office.client.cancel(policy().number, 'Olive')
      await office.settle()
      office.loseJournal()
      await office.restore()
      await office.settle()
      expect(result(LATE)).to.deep.equal({ covers: [], moves: [200, -200] })
    })
  })

  describe('after a restore (INV-PREM-1)', () => {
    for (const [who, more, moves] of [
      ['she', {}, [200, 50]],
      ['her cooperative', PREPAID, []],
    ] as const)
      it(`has its number and its top-up again, for which ${who} pays once`, async () => {
        await office.backUp()
        for (const sum of [4000, 5000]) await insure([row(sum)], more)
        const { number } = policy()
        await office.restore()
        for (const sum of [4000, 5000]) await insure([row(sum)], more)
        expect(policy()).to.include({ number, status: 'insured', sumAmount: 500_000n })
        expect(result()).to.deep.equal({ covers: [5000], moves })
      })

    it('can be sold again once an officer has closed a request that the book forgot', async () => {
      await office.backUp()
      await insure([row(4000, NO_PIN)])
      await office.restore()
      await insure([row(4000)])
      expect(policy().status).to.equal('unclear')
      await office.client.close(sales()[0]?.id ?? '', 'Olive')
      await insure([row(4000)], { retry: true })
      expect(result()).to.deep.equal({ covers: [4000], moves: [200] })
    })

    it('is not bought if it was cancelled, and not refunded if it was bought', async () => {
      await sell([row(4000)])
      await sell([`2,Kioko Nzau,,${OTHER},East,2000`], PREPAID)
      await office.collect()
      await office.backUp()
      await office.client.cancel(policy(2).number, 'Olive')
      await office.settle()
      await office.restore()
      expect(await codeOf(office.client.cancel(policy().number, 'Olive'))).to.equal('sale-unclear')
      await office.settle()
      expect([result(), policy().status]).to.deep.equal([{ covers: [4000], moves: [200] }, 'insured'])
    })
  })

  it("is given to an earlier release's sales, without a promised rate", async () => {
    await insure([row(4000), `2,Kioko Nzau,,${NO_PIN},East,2000`])
    office.store.run('DELETE FROM policies')
    office.store.run(
      "UPDATE sales SET policy = '', cause = '', grossAmount = NULL, subsidyAmount = NULL, boughtMs = NULL",
    )
    adoptSales(office.store, office.deps.buyers)
    await completePolicies(office.deps)
    expect(policy()).to.include({ status: 'insured', sumAmount: 400_000n, rate: null, place: 'East' })
    expect([sales()[0]?.subsidyAmount, policy(2).reason]).to.deep.equal([20_000n, 'no-pin'])
  })

  it('is sold without reading all policies, sales or people', async () => {
    await insure([row(4000)])
    const { store } = office
    const { all, get } = store
    const plans = new Set<string>()
    const explaining =
      (read: typeof get): typeof get =>
      (sql, ...values) => {
        for (const { detail } of all<{ detail: string }>(`EXPLAIN QUERY PLAN ${sql}`, ...values)) plans.add(detail)
        return read(sql, ...values)
      }
    Object.assign(store, { all: explaining(all as typeof get), get: explaining(get) }) // only their results differ
    await office.client.correct({ policy: policy().number, by: 'Olive', sumAmount: 500_000n })
    expect([...plans].join()).to.include('policies_national_id')
    expect([...plans].filter(plan => /^SCAN (policies|sales|payees|applications)/.test(plan))).to.deep.equal([])
  })
})

import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { WAD } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, zeroAddress } from 'viem'
import { closeMonths, readMonth } from '../../../../services/payments/src/accounts/close.ts'
import { bridgeSources } from '../../../../services/payments/src/accounts/sources.ts'
import { guardBook } from '../../../../services/payments/src/bridge/payees/bridge.ts'
import { createVoice } from '../../../../services/payments/src/formats/sms/phrases.ts'
import { createBookFollower } from '../../../../services/payments/src/people/other-books/follow.ts'
import { formatLinks, linksFile } from '../../../../services/payments/src/people/other-books/links.ts'
import { nameHeir, recordDeath, undoDeath } from '../../../../services/payments/src/people/payees/deaths.ts'
import { changeNumber } from '../../../../services/payments/src/people/payees/numbers.ts'
import { enrol } from '../../../../services/payments/src/people/register/enrol.ts'
import { endExclusion, exclude } from '../../../../services/payments/src/people/register/exclusions.ts'
import { listPayees } from '../../../../services/payments/src/people/register/payees.ts'
import { saveOffer } from '../../../../services/payments/src/policies/offers/records.ts'
import { policiesOf } from '../../../../services/payments/src/policies/policies.ts'
import { deriveRecipientId } from '../../../../services/payments/src/policies/premiums/person.ts'
import { createQueue } from '../../../../services/payments/src/policies/premiums/routes.ts'
import { showCover } from '../../../../services/payments/src/policies/ussd/account.ts'
import { buy } from '../../../../services/payments/src/policies/ussd/buy.ts'
import type { VaultFiles } from '../../../../services/payments/src/store/place.ts'
import { openSeasonBook } from '../season-book.ts'
import { offerRecord } from './offer-record.ts'
import { EAST, type Office, openOffice } from './office.ts'

const [OLD, NEW, HEIRS] = ['+254712000150', '+254712000151', '+254712000152'] as const
const person = 'hill::1'
const row = (phone: string = OLD, name = 'Akinyi', sum = 4_000) => `1,${name},,${phone},East,${sum}`

function link(first: VaultFiles, second: VaultFiles): void {
  writeFileSync(linksFile(first.folder), formatLinks(first.folder, [{ ...second, generation: 2, isEarlier: false }]))
  writeFileSync(linksFile(second.folder), formatLinks(second.folder, [{ ...first, generation: 1, isEarlier: true }]))
}

describe('INV-UP-3: the books of two generations', () => {
  let first: Office
  let second: Office
  let passes: (() => Promise<void>)[]
  let minute = 0

  const act = () => ({ person, by: 'Olive', at: new Date(Date.UTC(2027, 5, 1, 0, ++minute)).toISOString() })
  const renumber = ({ store, deps }: Office, to: string) =>
    changeNumber(store, deps.buyers, { ...act(), to, isShared: false })
  /** As the officers' next order would have her. */
  const payeeIn = ({ store, deps }: Office) => listPayees(store, deps.buyers)[0] ?? expect.fail()
  const both = (field: 'to' | 'held') => [first, second].map(one => payeeIn(one)[field])
  async function follow() {
    for (const pass of [...passes, ...passes]) await pass()
  }
  async function sell(office: Office, line: string, confirmed: string[] = []): Promise<string> {
    const result = await office.sell([line], { payer: 'Hill', confirmed })
    await office.settle()
    return JSON.stringify(result, (_, value) => (typeof value === 'bigint' ? `${value}` : value))
  }
  /** @returns what the bridge says of an order to a payee */
  function guard({ store, own, deps }: Office) {
    const chain = { client: deps.chain.client, chainId: 31_337, contract: zeroAddress }
    const { checkPayee } = guardBook({ store, own, vault: deps.buyers, chain, provider: zeroAddress, log: silentLog })
    return (payee: Hex) => checkPayee({ recipientId: deriveRecipientId(deps, person), payee }).kind
  }

  beforeEach(async () => {
    first = await openOffice()
    second = await openOffice()
    await sell(first, row())
    // Another season than the one on sale.
    saveOffer(first.store, offerRecord({ cover: EAST }), 0)
    link(first.vault, second.vault)
    passes = [first, second].map(({ deps }) => createBookFollower(deps))
    await second.collect(20) // its clock overtakes the first's
    await follow()
  })
  afterEach(() => Promise.all([first.close(), second.close()]))

  it('take a number from each other, never pay the outdated one, and still ask the approver', async () => {
    await sell(second, row())
    const [check, { payee }] = [guard(first), payeeIn(first)]
    expect(check(payee)).to.equal('approved')
    await renumber(second, NEW)
    expect(check(payee), 'before the bridge has followed').to.equal('refused')
    await follow()
    expect([...both('to'), check(payee), check(payeeIn(first).payee)]).to.deep.equal([NEW, NEW, 'refused', 'unsigned'])
    await renumber(first, OLD)
    await follow()
    expect([...both('to'), check(payee)]).to.deep.equal([OLD, OLD, 'approved'])
    renameSync(second.vault.folder, second.file('lost'))
    expect(() => check(payee)).to.throw('has no book of generation 2')
  })

  it('refuse a list with her earlier number, or with a mistyped one', async () => {
    expect(await sell(second, row(NEW, ''))).to.include('no name shows that it is the same person')
    await changeNumber(first.store, first.deps.buyers, { ...act(), at: '2027-02-02', to: HEIRS, isShared: false })
    expect(await sell(second, row(OLD))).to.include('generation 1 has replaced this number')
    expect(await sell(second, row(NEW))).to.include('generation 1 has another number')
    await sell(second, row(HEIRS))
    await follow()
    expect(both('to')).to.deep.equal([HEIRS, HEIRS])
  })

  it('keep apart two people with one ID, once an officer has said so', async () => {
    const people = [{ row: 2, person, name: 'Baraka', to: NEW, bank: '', amount: 1n }]
    const { held } = await enrol(second.deps.buyers, { people, consent: 'forms', by: 'Olive', now: () => act().at })
    expect(held[0]?.problem).to.include('generation 1 has this ID at another number')
    await sell(second, row(NEW, 'Baraka'), ['1'])
    await follow()
    expect([...both('to'), guard(first)(payeeIn(first).payee)]).to.deep.equal([OLD, NEW, 'approved'])
  })

  it('follow a death, an heir, an exclusion, and their ends', async () => {
    await sell(second, row())
    const { store, buyers } = second.deps
    exclude(store, { ...act(), reason: 'she has opted out' })
    await follow()
    expect(payeeIn(first).held).to.equal('left out by Olive')
    endExclusion(first.store, 1, 'Olive', act().at)
    await follow()
    expect(both('held')).to.deep.equal([null, null])

    const check = guard(first)
    recordDeath(store, buyers, { ...act(), diedOn: '2027-05-01' })
    expect(check(payeeIn(first).payee)).to.equal('refused')
    await nameHeir(store, buyers, { ...act(), heir: { name: 'Otieno', to: HEIRS }, consent: 'letter' })
    await follow()
    expect(payeeIn(first)).to.include({
      to: HEIRS,
      name: 'Akinyi',
      held: "the heir waits for the approver's signature",
    })
    expect(await undoDeath(first.store, first.deps.buyers, act()).catch(String)).to.include(
      'generation 2: undo it there',
    )
    await undoDeath(store, buyers, act())
    await follow()
    expect(both('to')).to.deep.equal([OLD, OLD])
    expect(payeeIn(first).held).to.include('a death was undone')
  })

  it('insure nobody twice in a season unasked, and share one cap', async () => {
    saveOffer(first.store, offerRecord({ cover: EAST, startsAt: 0, subsidyBps: 5_000 }), 0)
    expect(await sell(second, row())).to.include('this season, in the book of generation 1')
    expect(await sell(second, row(OLD, 'Akinyi', 7_000), ['1'])).to.match(/insure only 6,?000/)
    expect(second.pools.covers()).to.deep.equal([])
    await sell(second, row(), ['1'])
    expect(second.pools.covers()).to.deep.equal([4_000])
  })

  it('show her earlier policy by USSD, and sell to her as the member that she is', async () => {
    const { offers, config } = second.deps
    Object.assign(offers, {
      recent: async (cover: Hex) => ({ ...(await offers.read(cover)), parts: [], maxPayoutWad: WAD }),
    })
    Object.assign(config, { sms: { ask: '0800' } })
    const voice = createVoice('en')
    expect((await showCover(second.deps, voice, OLD).next()).value).to.include(
      policiesOf(first.store, person)[0]?.number,
    )
    async function dial(...keys: string[]) {
      const dialogue = buy({ ...second.deps, enqueue: createQueue() }, voice, OLD)
      let screen = await dialogue.next()
      for (const key of keys) screen = await dialogue.next(key)
      return screen.value
    }
    expect(await dial('2')).to.include('registered in another place')
    await dial('1', '1', '2000', '1')
    await second.settle()
    expect(policiesOf(second.store, person)[0]).to.include({ status: 'insured', sumAmount: 200_000n })
  })
})

describe('two books on one wallet', () => {
  it('close without a difference, and their journals add up to the wallet once', async () => {
    const root = mkdtempSync(path.join(tmpdir(), 'nexus-two-books-'))
    mkdirSync(path.join(root, 'second'))
    const first = await openSeasonBook(root)
    const second = await openSeasonBook(path.join(root, 'second'))
    try {
      link(first.bridge.vault, second.bridge.vault)
      second.pawapay.wallet.settle = first.pawapay.wallet.settle
      first.sell(1, 10_000, '2027-02-01')
      second.sell(2, 4_000, '2027-02-02')
      await first.pawapay.plant({ type: 'top-up', amount: '1000' })
      const sources = bridgeSources(first.bridge, () => Promise.reject(tryAgainError('chain-unavailable', 'no answer')))
      const months = []
      for (const book of [first, second]) {
        book.setTime('2027-03-05')
        const result = await closeMonths(book.deps(), sources, { month: '2027-02', by: 'Amina', allowsUnknown: true })
        expect(result).to.deep.equal({ closed: ['2027-02'], obstacle: null })
        months.push(await readMonth(book.deps(), '2027-02'))
      }
      const balances = months.flatMap(one => one.trialBalance)
      const total = (account: string) =>
        balances.reduce((sum, one) => sum + (one.account === account ? Number(one.closingAmount) : 0), 0)
      expect(total('wallet') + total('shared')).to.equal(first.pawapay.wallet.cents())
      expect(['opening', 'bank', 'premiums', 'fees'].map(total)).to.deep.equal([-5_000_000, -100_000, -70_000, 700])
      expect(months.map(one => one.wallet.sharedAmount)).to.deep.equal([19_800n, 149_500n])
    } finally {
      await Promise.all([first.close(), second.close()])
      rmSync(root, { recursive: true })
    }
  })
})

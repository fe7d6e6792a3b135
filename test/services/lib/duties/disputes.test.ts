/** Each duty about disputed evidence, before the hand-over: the admin rules. The tests build on each other. */

import { type DeclaredAction, planDeclared } from '@nexus/actions/action'
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { grievanceTerms } from '@nexus/deploy/modules/grievance'
import { deriveReason } from '@nexus/evidence/relayer/disputes/reason'
import { collect, hear, hold, holdCommittee, open } from '@nexus/governance/disputes/actions'
import { disputeDuties } from '@nexus/governance/disputes/duties/area'
import { readDisputeReport } from '@nexus/governance/disputes/report'
import { extend, liftHold, overrule, rule } from '@nexus/governance/disputes/ruling-actions'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { planDecisionAction } from '@nexus/governance/nvm/actions'
import { messageText } from '@nexus/kit/message'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Hex, keccak256, stringToHex, zeroHash } from 'viem'
import { toRuling } from '../../../../services/governance/src/disputes/decisions.ts'
import { anchorReport } from '../../cli/anchor-report.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { JANUARY, samplePack } from '../../evidence/aep/fixtures.ts'

const DAY = 86_400
const UNIT = 1_000_000n
const { governor: admin, keeper: disputer, underwriter: stranger, holders: arbiters, operators } = accounts
const [signer, outsider] = [operators[0], operators[6]] as [Account, Account]
const hash = (text: string) => keccak256(stringToHex(text))

describe('the duties about disputed evidence (long)', () => {
  let w: RecordsWorld
  const { report } = samplePack()
  const seen = new Set<string>()

  before(async () => {
    const small = { panelSize: 1, appealPanelSize: 3, drawBlocks: 32, appealDrawBlocks: 32 }
    const parameters = { Local: { grievanceTerms: { ...grievanceTerms, ...small } } }
    w = await startRecords({ start: '2011-12-01T00:00:00Z', parameters })
    const { rpc, manifest, clock } = w
    const token = { address: Object.values(manifest.assets)[0] as Hex, abi: testStablecoinAbi }
    await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    for (const { address } of [...arbiters, disputer, outsider])
      await rpc.send(admin, { ...token, functionName: 'mint', args: [address, 10_000n * UNIT] })
    const credentials = { address: manifest.rails?.competence as Hex, abi: competenceCredentialsAbi }
    const register = { address: grievanceAt(manifest).register, abi: arbiterRegisterAbi }
    const [field, until] = [hash('arbitration'), (await clock.nowSeconds()) + 900 * DAY]
    await rpc.send(admin, { ...credentials, functionName: 'setIssuer', args: [admin.address, field, true] })
    for (const one of arbiters) {
      await rpc.send(admin, { ...credentials, functionName: 'issue', args: [one.address, field, 3, until, zeroHash] })
      await rpc.send(one, { ...token, functionName: 'approve', args: [grievanceAt(manifest).ledger, 500n * UNIT] })
      await rpc.send(one, { ...register, functionName: 'join', args: [] })
    }
    await clock.moveTo(JANUARY.to + DAY)
    for (const { address } of arbiters) await rpc.send(disputer, { ...register, functionName: 'list', args: [address] })
  })
  after(() => w?.stop())

  const chain = () => ({ client: w.rpc.client, manifest: w.manifest })
  const hearings = () => ({ address: w.manifest.contracts?.['EvidenceHearings'] as Hex, abi: evidenceHearingsAbi })
  const plan = ({ address: account }: Account, action: DeclaredAction, texts: Record<string, string>) =>
    planDeclared({ chain: chain(), account }, action, { reason: `As ${action.name} says`, ...texts })
  /** @returns the time of its first call that is no approval */
  async function act(who: Account, action: DeclaredAction, texts: Record<string, string>): Promise<number> {
    let at = 0
    for (const call of (await plan(who, action, texts)).calls) {
      await w.rpc.send(who, call)
      if (!['approve', 'addOperatorBonds'].includes(call.functionName)) at ||= await w.clock.nowSeconds()
    }
    return at
  }
  const refusal = (...args: Parameters<typeof plan>) =>
    plan(...args).then(
      () => 'planned',
      error => error.code,
    )

  /** @param about a pack, or the start of a kind */
  async function dutiesOf({ address: account }: Account, about: string) {
    const now = await w.clock.nowSeconds()
    const all = await disputeDuties.findDuties({ chain: chain(), account, now, readItem: (_, read) => read() })
    for (const { kind } of all) seen.add(kind)
    return all.filter(({ id }) => id.includes(about))
  }
  const deadlines = async (who: Account, about: string) =>
    Object.fromEntries(
      (await dutiesOf(who, about)).map(({ kind, deadline }) => [kind.replace('dispute.', ''), deadline]),
    )

  async function anchor(name: string, feed = name, sequence = 1): Promise<Hex> {
    await anchorReport(w, { ...report, feedId: hash(`feed ${feed}`), aepRoot: hash(name), sequence }, { signing: 5 })
    return hash(name)
  }
  async function findFalse(aepId: Hex): Promise<number> {
    const advance = () => w.rpc.send(disputer, { ...hearings(), functionName: 'advance', args: [aepId] })
    for (let block = 0; block < 33; block++) await w.rpc.request('evm_mine')
    await advance()
    const panels = { address: grievanceAt(w.manifest).panels, abi: grievancePanelsAbi }
    const caseId = await w.rpc.client.readContract({ ...hearings(), functionName: 'caseOf', args: [aepId] })
    const seats = await w.rpc.client.readContract({ ...panels, functionName: 'seatsOf', args: [caseId, 1] })
    const panel = arbiters.filter(({ address }) => seats.some(({ arbiter }) => arbiter === address))
    const [reasons, salt] = ['It rained.', hash('salt')]
    for (const one of panel) {
      const args = [caseId, 1, one.address, 1, hash(reasons), salt] as const
      const commitment = await w.rpc.client.readContract({ ...panels, functionName: 'commitmentFor', args })
      await w.rpc.send(one, { ...panels, functionName: 'commit', args: [caseId, commitment] })
    }
    for (const one of panel) {
      await w.rpc.send(one, { ...hearings(), functionName: 'explain', args: [aepId, 1, reasons, salt] })
      await w.rpc.send(one, { ...panels, functionName: 'reveal', args: [caseId, 1, hash(reasons), salt] })
    }
    await advance()
    return w.clock.nowSeconds()
  }

  it('go from an operator that did not sign to the admin, the signers and the disputer, and end with the bond', async () => {
    const aepId = await anchor('first')
    expect(await deadlines(outsider, 'dispute.check')).to.deep.equal({ check: (await w.clock.nowSeconds()) + 2 * DAY })
    expect([await dutiesOf(signer, ''), await dutiesOf(admin, '')]).to.deep.equal([[], []])
    expect(await refusal(stranger, open, { aepId })).to.equal('not-held')

    const end = (await act(disputer, open, { aepId, reason: 'It rained' })) + 4 * DAY
    const second = await plan(outsider, open, { aepId }).catch(error => error)
    expect([second.code, messageText(second.reason)]).to.match(/^not-disputable,Somebody has already disputed this/)
    const found = await Promise.all([admin, signer, disputer, outsider, stranger].map(who => deadlines(who, '')))
    expect(found).to.deep.equal([{ rule: end }, { answer: end }, { follow: end }, {}, {}])
    const [duty] = await dutiesOf(admin, aepId)
    expect(duty).to.include({ untrusted: 'It rained', page: `#/evidence/${aepId}` })
    expect(duty && messageText(duty.ifSilent)).to.include('the evidence is upheld')
    await act(outsider, hold, { aepId })
    expect(await deadlines(admin, aepId)).to.deep.equal({ rule: end + 14 * DAY })
    expect(await refusal(admin, extend, { aepId })).to.equal('not-extendable')
    expect(await refusal(stranger, rule, { aepId, finding: 'void' })).to.equal('no-seat')
    expect(await refusal(admin, rule, { aepId, finding: 'slash' })).to.equal('not-suspect')

    await act(admin, rule, { aepId, finding: 'void', reason: 'The gauge was blocked' })
    expect([await deadlines(admin, aepId), await deadlines(disputer, aepId)]).to.deep.equal([
      { slash: null },
      { collect: null },
    ])
    await act(stranger, collect, { aepId })
    expect(await dutiesOf(disputer, aepId)).to.deep.equal([])
    const { history, canBeHeard } = await readDisputeReport(chain(), aepId)
    expect(canBeHeard, 'a network with arbiters').to.equal(true)
    expect(history.map(({ what, account, reason }) => [what.key.split('.').at(-1), account, reason])).to.deep.equal([
      ['signed', null, undefined],
      ['disputed', disputer.address, 'It rained'],
      ['extended', outsider.address, 'As dispute.hold says'],
      ['voided', null, 'The gauge was blocked'],
      ['returned', disputer.address, undefined],
    ])
  })

  it('lead through a hearing and its finding, if the window is signed again', async () => {
    const aepId = await anchor('again', 'first', 2)
    const end = (await act(outsider, open, { aepId })) + 14 * DAY
    expect(await deadlines(admin, aepId)).to.deep.equal({ hear: end - 11 * DAY })
    expect(await refusal(admin, rule, { aepId, finding: 'void' })).to.equal('for-a-panel')
    const drawBy = (await act(disputer, hear, { aepId })) + 2 * DAY
    expect([await deadlines(admin, aepId), await deadlines(signer, aepId)]).to.deep.equal([
      { extend: end, hearing: drawBy },
      { answer: drawBy },
    ])

    const executableAt = (await findFalse(aepId)) + 7 * DAY
    expect([await deadlines(admin, aepId), await deadlines(signer, aepId)]).to.deep.equal([
      { overrule: executableAt },
      { answer: executableAt },
    ])
    expect((await dutiesOf(admin, aepId))[0]?.untrusted).to.include('(false): It rained.')
    expect(await deadlines(admin, 'dispute.succeed')).to.deep.equal({ succeed: executableAt })
    await act(admin, overrule, { aepId })
    expect([await deadlines(admin, aepId), await deadlines(admin, 'dispute.succeed')]).to.deep.equal([
      { outcome: null },
      {},
    ])
  })

  it('show an operator’s hold until it is lifted', async () => {
    const aepId = await anchor('held')
    expect(await refusal(stranger, holdCommittee, { aepId })).to.equal('would-revert')
    const heldUntil = (await act(outsider, holdCommittee, { aepId, reason: 'I cannot pay the bond' })) + 14 * DAY
    const [duty] = await dutiesOf(admin, 'dispute.liftHold')
    expect(duty).to.include({ deadline: heldUntil, untrusted: 'I cannot pay the bond' })
    await act(admin, liftHold, { ...duty?.action.input })
    expect(await dutiesOf(admin, 'dispute.liftHold')).to.deep.equal([])
  })

  it('follow a dispute that nobody ruled on, whose reason a command publishes only when asked', async () => {
    const [aepId, quiet] = [await anchor('unanswered'), await anchor('quiet')]
    await w.act(disputer, 'dispute', 'open', aepId, '--reason', 'No station\nhad that', '--publish-reason')
    await w.act(disputer, 'dispute', 'open', quiet, '--reason', 'Between us')
    expect(await w.read('dispute', 'show', aepId)).to.match(/objection +.*No station had that/)
    expect((await readDisputeReport(chain(), quiet)).objection).to.include({
      reasonHash: hash('Between us'),
      reason: undefined,
    })
    await w.clock.moveBy(7 * DAY)
    expect([await deadlines(admin, aepId), await deadlines(disputer, aepId)]).to.deep.equal([
      { slash: null },
      { prove: null },
    ])

    await w.act(admin, 'dispute', 'rule', aepId, '--fault', '--reason', 'A lie', '--publish-reason')
    expect([await deadlines(admin, aepId), await deadlines(disputer, aepId)]).to.deep.equal([{}, { collect: null }])
    expect((await readDisputeReport(chain(), aepId)).history.map(({ reason }) => reason)).to.include('A lie')
    const bonds = { address: w.manifest.operatorBonds as Hex, abi: evidenceBondsAbi }
    const freeAt = Number(await w.rpc.client.readContract({ ...bonds, functionName: 'freeAt', args: [1] }))
    expect([await deadlines(admin, quiet), await deadlines(disputer, quiet)]).to.deep.equal([
      { slash: freeAt },
      { prove: freeAt },
    ])
  })

  it('lead to no decision in which other calls ride along', async () => {
    const calls = await planDecisionAction(
      chain(),
      { kind: 'rule', aepId: hash('quiet'), isVoid: false, isFault: true },
      'A lie',
    )
    expect(toRuling(w.manifest, calls)).to.deep.equal({ kind: 'slash', subject: hash('quiet') })
    const pause = await planDecisionAction(chain(), { kind: 'pause', seconds: 60 }, 'A lie')
    expect(toRuling(w.manifest, [...calls, ...pause])).to.equal(undefined)
    expect(
      toRuling(
        w.manifest,
        calls.map(call => ({ ...call, to: stranger.address })),
      ),
    ).to.equal(undefined)
  })

  it('have all appeared, and are all over in the end', async () => {
    expect([...seen]).to.have.members(disputeDuties.kinds.map(({ name }) => name))
    await w.clock.moveBy(200 * DAY)
    for (const who of [admin, signer]) expect(await dutiesOf(who, '')).to.deep.equal([])
    expect(await dutiesOf(disputer, 'dispute.prove')).to.deep.equal([])
  })
})

describe('the reason of a relayer’s dispute', () => {
  const signed = { value: 20n, eql: 3, decimals: 1 }
  it('is found from its hash', async () => {
    const text = 'own source gives 489.8, the anchored report says 2.0'
    expect(await deriveReason(hash(text), signed)).to.deep.equal({ text, value: 4_898n })
    const level = 'own source gives evidence level 2, the anchored report says 3'
    expect(await deriveReason(hash(level), signed)).to.deep.equal({ text: level })
  })
  it('is not guessed', async () => {
    expect(await deriveReason(hash('It rained'), signed)).to.equal(null)
  })
})

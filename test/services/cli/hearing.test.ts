import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as readBody } from 'node:stream/consumers'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { commonsFundAbi } from '@nexus/chain/abi/CommonsFund'
import { competenceCredentialsAbi } from '@nexus/chain/abi/CompetenceCredentials'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { grievanceTerms } from '@nexus/deploy/modules/grievance'
import { contractsOf } from '@nexus/governance/contracts'
import { listCommitteeHolds } from '@nexus/governance/disputes/committee-holds'
import { listDisputes } from '@nexus/governance/disputes/list'
import { namesOf } from '@nexus/governance/effects/names'
import { statementText } from '@nexus/governance/effects/text'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { requireArbiterStep } from '@nexus/governance/grievance/hearing-steps'
import { roleId } from '@nexus/governance/powers/roles'
import { DRAW } from '@nexus/governance/powers/signatures'
import { formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { handOver } from '@nexus/practice/local/governance/hand-over'
import { writeKeystore } from '@nexus/practice/local/keys'
import { runLayout } from '@nexus/practice/local/layout'
import { type NvmCall, type Seats, seats } from '@nexus/practice/local/nvm'
import type { ScenarioFeed } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import {
  type Abi,
  encodeFunctionData,
  getAddress,
  type Hex,
  keccak256,
  stringToHex,
  toFunctionSelector,
  zeroHash,
} from 'viem'
import { openNetwork } from '../../../services/cli/src/shared/network.ts'
import { simulate } from '../../../services/governance/src/effects/simulate.ts'
import { OWN_KEY, signed, unpacked } from '../../contracts/grievance/beacon.ts'
import { eventually } from '../../support/process.ts'
import { firstNotices } from '../../support/watcher.ts'
import { buildInput, JANUARY, samplePack } from '../evidence/aep/fixtures.ts'
import { anchorReport } from './anchor-report.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const DAY = 86_400
const UNIT = 1_000_000n
const COMPENSATION_LIMIT = 1
const { governor, keeper: stranger, underwriter: household, holders: arbiters, operators } = accounts
const hash = (text: string) => keccak256(stringToHex(text))
const WHY = ['--reason', 'the station reported 3.5 mm']

describe('rulings and hearings on evidence (long)', () => {
  let w: RecordsWorld
  let nvm: Seats
  let safe: Hex
  let token: { address: Hex; abi: typeof testStablecoinAbi }
  const { report } = samplePack()
  const [truth, again, third] = [hash('the truth'), hash('signed again'), hash('signed a third time')]

  before(async () => {
    const small = { panelSize: 1, appealPanelSize: 3, drawBlocks: 32, appealDrawBlocks: 32 }
    const parameters = { Local: { grievanceTerms: { ...grievanceTerms, ...small } } }
    w = await startRecords({ start: '2011-12-01T00:00:00Z', parameters })
    const { rpc, manifest, clock } = w
    token = { address: Object.values(manifest.assets)[0] as Hex, abi: testStablecoinAbi }
    await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    for (const { address } of [...arbiters, household, stranger])
      await rpc.send(governor, { ...token, functionName: 'mint', args: [address, 10_000n * UNIT] })
    const credentials = { address: manifest.rails?.competence as Hex, abi: competenceCredentialsAbi }
    const register = { address: grievanceAt(manifest).register, abi: arbiterRegisterAbi }
    const [field, until] = [hash('arbitration'), (await clock.nowSeconds()) + 900 * DAY]
    await rpc.send(governor, { ...credentials, functionName: 'setIssuer', args: [governor.address, field, true] })
    for (const one of arbiters) {
      await rpc.send(governor, {
        ...credentials,
        functionName: 'issue',
        args: [one.address, field, 3, until, zeroHash],
      })
      await rpc.send(one, { ...token, functionName: 'approve', args: [grievanceAt(manifest).ledger, 500n * UNIT] })
      await rpc.send(one, { ...register, functionName: 'join', args: [] })
    }
    const commons = { address: manifest.commons as Hex, abi: commonsFundAbi }
    await rpc.send(stranger, { ...token, functionName: 'approve', args: [commons.address, 5_000n * UNIT] })
    await rpc.send(stranger, { ...commons, functionName: 'deposit', args: [token.address, 5_000n * UNIT, 3, zeroHash] })
    const limit = [token.address, COMPENSATION_LIMIT, 5_000n * UNIT, hash('a budget')]
    await rpc.send(governor, { ...commons, functionName: 'announce', args: limit })
    await clock.moveTo(JANUARY.to + DAY)
    for (const { address } of arbiters) await rpc.send(stranger, { ...register, functionName: 'list', args: [address] })
  })
  after(() => w?.stop())

  const show = async (aepId: Hex) => (await w.look('dispute', 'show', aepId)).json()
  const balanceOf = ({ address }: Account) =>
    w.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [address] })
  const failing = async (who: Account, ...args: string[]) =>
    (await w.nexus(who, ...args, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')).error().code
  /** The exit code and the message of a command that is refused. */
  async function refusalOf(who: Account, ...args: string[]) {
    const run = await w.nexus(who, ...args, ...w.on, '--key-env', 'THE_KEY', '--yes', '--json')
    return `${run.status} ${run.error().message}`
  }
  const write = (name: string, text: string) => writeFile(w.file(name), text).then(() => w.file(name))
  const mine = async () => {
    for (let i = 0; i < 33; i++) await w.rpc.request('evm_mine')
  }
  async function disputed(aepRoot: Hex, sequence: number) {
    await anchorReport(w, { ...report, aepRoot, sequence }, { signing: 5 })
    await w.act(stranger, 'dispute', 'open', aepRoot, ...WHY)
  }
  const callOf = (to: Hex, abi: Abi, functionName: string, args: readonly unknown[]): NvmCall => ({
    to,
    value: 0n,
    data: encodeFunctionData({ abi, functionName, args }),
  })
  const onHearings = (functionName: string, args: readonly unknown[]) =>
    callOf(w.manifest.contracts?.['EvidenceHearings'] as Hex, evidenceHearingsAbi, functionName, args)
  /** Four seats agree, and the two others say nothing. */
  async function agreed(call: NvmCall) {
    const decision = await nvm.open(0, 'a lie', [call])
    const yes: ['yes', string] = ['yes', 'a lie']
    await nvm.relay(decision, { 0: yes, 1: yes, 2: yes, 3: yes })
    return decision
  }
  /** And its delay is over. */
  async function passed(call: NvmCall) {
    const decision = await agreed(call)
    const { readyAt } = await nvm.decisionOf(decision.id)
    if (readyAt > (await w.clock.nowSeconds())) await w.clock.moveTo(readyAt)
    return decision
  }
  /** The call that the command makes for the seats. */
  async function voiding(aepId: Hex) {
    const printed = await w.nexus(governor, 'dispute', 'rule', aepId, '--void', ...WHY, '--as-calls', ...w.on)
    expect(printed.status, printed.stderr).to.equal(0)
    const [call] = printed.json()
    expect(call.contract).to.equal('EvidenceHearings')
    return { call: onHearings(call.function, call.args), said: printed.stderr }
  }
  const panelOf = async (aepId: Hex) =>
    (await show(aepId)).hearing.seats.flatMap(({ arbiter }: { arbiter: Hex }) =>
      arbiters.filter(({ address }) => address === arbiter),
    ) as [Account, Account, Account]

  /** The notices that institutions would get about disputes now. */
  async function told() {
    const notices = await firstNotices(await openNetwork({ rpc: w.chain.url, manifest: w.manifestFile }))
    return notices.filter(({ kind, subject }) => kind === 'hearing' || /^dispute\.(rule|hear|extend):/.test(subject))
  }
  const toldSteps = async () => (await told()).map(({ kind, subject }) => `${kind} ${subject}`)

  /** A pack of a feed of its own, so that no other test's dispute holds it. */
  async function anchored(name: string): Promise<Hex> {
    const aepRoot = hash(name)
    await anchorReport(w, { ...report, feedId: hash(`the feed of ${name}`), aepRoot, sequence: 1 }, { signing: 5 })
    return aepRoot
  }
  const hearings = () => ({ address: w.manifest.contracts?.['EvidenceHearings'] as Hex, abi: evidenceHearingsAbi })
  /** The whole panel votes that the pack is false. */
  async function voteFalse(aepId: Hex, reasons: string) {
    const panels = { address: grievanceAt(w.manifest).panels, abi: grievancePanelsAbi }
    const caseId = await w.rpc.client.readContract({ ...hearings(), functionName: 'caseOf', args: [aepId] })
    const [panel, salt] = [await panelOf(aepId), hash('salt')]
    for (const one of panel) {
      const args = [caseId, 1, one.address, 1, hash(reasons), salt] as const
      const commitment = await w.rpc.client.readContract({ ...panels, functionName: 'commitmentFor', args })
      await w.rpc.send(one, { ...panels, functionName: 'commit', args: [caseId, commitment] })
    }
    for (const one of panel) {
      await w.rpc.send(one, { ...hearings(), functionName: 'explain', args: [aepId, 1, reasons, salt] })
      await w.rpc.send(one, { ...panels, functionName: 'reveal', args: [caseId, 1, hash(reasons), salt] })
    }
  }
  async function findFalse(aepId: Hex, reasons: string) {
    const advance = () => w.rpc.send(stranger, { ...hearings(), functionName: 'advance', args: [aepId] })
    await mine()
    await advance()
    await voteFalse(aepId, reasons)
    await advance()
  }
  const lostBonds = async () => {
    const bonds = { address: w.manifest.operatorBonds as Hex, abi: evidenceBondsAbi }
    return (await w.rpc.client.readContract({ ...bonds, functionName: 'accountOf', args: [1] })).lostBonds
  }

  it('let the admin overrule all findings before the hand-over; their hold outlasts a ruling on another pack', async () => {
    const [heard, other] = [await anchored('heard while open'), await anchored('disputed in vain')]
    await w.act(stranger, 'dispute', 'open', other, ...WHY)
    const keyless = await w.nexus(stranger, 'dispute', 'hear', heard, ...w.on, '--dry-run')
    expect(keyless.stderr).to.include('voids it and holds its committee')
    expect((await w.act(stranger, 'dispute', 'hear', heard)).json().effects).to.include({
      feeAssets: `${150n * UNIT}`,
      bondAssets: `${150n * UNIT}`,
      possibleUntil: null,
    })
    expect(await failing(governor, 'dispute', 'rule', heard, '--overrule', ...WHY)).to.equal('no-finding')
    await findFalse(heard, 'We were bribed.')
    expect(await w.read('dispute', 'show', heard))
      .to.match(/state +void: a panel found it false/)
      .and.to.include(`the admin can overrule it: \`nexus dispute rule ${heard} --overrule`)

    await w.act(governor, 'dispute', 'rule', other, '--uphold', ...WHY)
    expect(await show(other)).to.include({ state: 'disputed', isStillHeld: true, decidedBy: null })
    expect(await w.read('dispute', 'show', other)).to.match(/state +upheld, but held until/)
    expect(await failing(governor, 'dispute', 'rule', other, '--void', ...WHY)).to.equal('not-disputed')
    const network = await openNetwork({ rpc: w.chain.url, manifest: w.manifestFile })
    expect(await listDisputes(network)).to.have.nested.property('0.isOpen', false)
    expect(await listCommitteeHolds(network, await w.clock.nowSeconds())).to.deep.equal([])
    const dismissal = ['dispute', 'rule', other, '--dismiss-hold', hearings().address, ...WHY]
    expect(await failing(governor, ...dismissal)).to.equal('usage')

    const calls = [onHearings('overrule', [heard, zeroHash])]
    const execution = { from: governor.address, calls, timeOf: (now: number) => now, check: null }
    const { changes } = await simulate(network, namesOf(contractsOf(w.manifest)), execution)
    expect(changes?.map(statementText).join())
      .to.include('It ends a hold on the packs of committee 1')
      .and.not.to.include('CommitteeHeld')
    await w.act(governor, 'dispute', 'rule', heard, '--overrule', '--all', ...WHY)
    await w.clock.moveBy(8 * DAY)
    expect(await w.refused(stranger, 'dispute', 'advance', heard)).to.equal('Hearings_NotWaiting')
    expect([(await show(other)).state, await lostBonds()]).to.deep.equal(['upheld', 0])
    const again = await w.nexus(stranger, 'dispute', 'hear', heard, ...w.on, '--key-env', 'THE_KEY', '--dry-run')
    expect(again.stderr)
      .to.match(/a bond of 150 nxUSD/)
      .and.to.include('unless overruled by the admin')
      .and.to.include('places no new hold')
      .and.to.include('pays unless somebody disputes it')
  })

  describe('after the hand-over, evidence', () => {
    let webhook: Server
    const alerts: { kind: string; subject: string; message: string }[] = []
    before(async () => {
      const { rpc, manifest, clock } = w
      const { established } = await handOver({ rpc, manifest, clock, layout: runLayout(w.file('.')) })
      nvm = seats(rpc, established.nvm)
      safe = established.safe
      for (const { address: to } of accounts.seats.slice(0, 4)) {
        const sent = await rpc.walletOf(accounts.sponsor).sendTransaction({ to, value: 10n ** 18n })
        await rpc.client.waitForTransactionReceipt({ hash: sent })
      }
      webhook = createServer(async (request, response) => {
        alerts.push(...JSON.parse(await readBody(request)).alerts)
        response.end()
      }).listen(0, '127.0.0.1')
      await once(webhook, 'listening')
    })
    after(() => void webhook?.close())

    /** What one more look of seat 2's watcher sends about a pack: by default, about its hearing. */
    async function watched(aepId: Hex, kinds = /^(hearing|finding)/) {
      const url = `http://127.0.0.1:${(webhook.address() as AddressInfo).port}`
      const config = { seat: 2, page: 'https://nexus.example', alerts: { webhook: { url } } }
      const file = await write('watch.json', JSON.stringify(config))
      const run = await w.nexus(governor, 'nvm', 'watch', '--once', '--config', file, ...w.on)
      expect(run.status, run.stderr).to.equal(0)
      return alerts
        .splice(0)
        .filter(({ kind, subject, message }) => kinds.test(kind === 'duty' ? subject : kind) && message.includes(aepId))
    }

    it('is void at once, the first time', async () => {
      await disputed(truth, 1)
      expect((await told())[0]?.message).to.include(`nexus duty dispute.rule:${truth}`)
      const { call, said } = await voiding(truth)
      expect(said).to.match(/NVM class +ruling/)
      await nvm.execute(await passed(call))
      expect(await show(truth)).to.include({ state: 'void', respondent: safe })
      expect(await failing(stranger, 'deploy', 'hearings', w.file('calls.json'))).to.equal('has-hearings')
    })

    it('is not theirs to void once it is signed again, even if nobody vetoes', async () => {
      await disputed(again, 2)
      expect(await show(again)).to.include({ decidedBy: 'panel', hearing: null })
      expect(await failing(governor, 'dispute', 'rule', again, '--void', ...WHY)).to.equal('for-a-panel')
      expect(await toldSteps()).to.deep.equal([`duty dispute.hear:${again}`])
      expect((await told())[0]?.message).to.include(`nexus duty dispute.hear:${again}`)
      await w.clock.moveBy(3 * DAY + 60)
      expect(await toldSteps()).to.deep.equal([`duty dispute.hear:${again}`])
      await nvm.execute(await passed(onHearings('extendDispute', [again, zeroHash])))
      const attempts = [
        await agreed(callOf(w.manifest.registry, evidenceRegistryAbi, 'rule', [again, false, zeroHash])),
        await agreed(onHearings('voidDisputed', [again, zeroHash])),
        await passed(onHearings('rule', [again, false, zeroHash])),
      ]
      for (const decision of attempts) expect(await nvm.executeRefused(decision)).to.equal('Nvm_CallFailed')
      expect(await show(again)).to.include({ state: 'disputed' })
    })

    it('is upheld by a drawn panel, whose reasons everybody can read', async () => {
      await w.act(household, 'dispute', 'hear', again)
      expect(await refusalOf(stranger, 'dispute', 'recuse', again)).to.match(/^75 The panel is not drawn yet/)
      expect(await refusalOf(stranger, 'dispute', 'advance', again)).to.match(/^75 The panel cannot be drawn yet/)
      await mine()
      await w.act(stranger, 'dispute', 'advance', again)
      const [one, two, conflicted] = await panelOf(again)
      expect(await w.read('complaint', 'list', '--account', one.address)).to.include(again)
      expect((await w.look('complaint', 'list', '--account', stranger.address)).json().hearings).to.deep.equal([])
      await w.act(conflicted, 'dispute', 'recuse', again)
      const voting = async ({ address }: Account, reasons: string) => [
        ...['dispute', 'commit', again, '--uphold', '--file', w.file(address)],
        ...['--reasons-file', await write('reasons.md', reasons)],
      ]
      expect(await failing(one, ...(await voting(one, ' \n')))).to.equal('bad-reasons')
      await w.act(one, ...(await voting(one, 'I computed\nthe same value.\n')))
      const reveal = ['dispute', 'reveal', again, '--file', w.file(one.address)]
      expect(await refusalOf(one, ...(await voting(one, 'Again')))).to.match(/^3 You have committed .* before 2012-/)
      expect(await refusalOf(one, 'dispute', 'recuse', again)).to.match(/^3 .* no longer recuse/)
      expect(await refusalOf(one, ...reveal)).to.match(/^75 Other arbiters can still commit.* from 2012-/)
      expect(await refusalOf(stranger, 'dispute', 'advance', again)).to.match(/^75 The votes cannot .* from 2012-/)
      await w.act(two, ...(await voting(two, 'I computed\nthe same value.\n')))
      expect(await refusalOf(two, ...reveal)).to.match(/^3 .* it is another arbiter’s.* before 2012-/)
      const late = { ...(await show(again)).hearing, phase: null }
      expect(() => requireArbiterStep(late, one.address, 'reveal')).to.throw('The time to reveal is over')
      expect(await failing(one, 'dispute', 'reveal', truth, '--file', w.file(one.address))).to.equal('bad-vote-file')
      for (const arbiter of [one, two])
        await w.act(arbiter, 'dispute', 'reveal', again, '--file', w.file(arbiter.address))
      expect(await toldSteps()).to.deep.equal([`duty dispute.extend:${again}`, `hearing ${again} count`])
      await w.act(stranger, 'dispute', 'advance', again)
      expect(await told()).to.deep.equal([])
      expect(await w.read('dispute', 'show', again))
        .to.match(/state +disputed and upheld/)
        .and.to.include(`${one.address} uphold: I computed the same value.`)
      const before = await balanceOf(one)
      const sittings = 1 + (await panelOf(hash('heard while open'))).filter(arbiter => arbiter === one).length
      await w.act(stranger, 'complaint', 'collect', one.address)
      expect((await balanceOf(one)) - before).to.equal(BigInt(sittings) * grievanceTerms.rewardAssets)
    })

    it('is theirs to void by a ratification if no panel decides', async () => {
      await disputed(third, 3)
      await nvm.execute(await passed(onHearings('extendDispute', [third, zeroHash])))
      await w.act(stranger, 'dispute', 'hear', third)
      await w.clock.moveBy(2 * DAY)
      await w.act(stranger, 'dispute', 'advance', third)
      const { call, said } = await voiding(third)
      expect(said).to.match(/NVM class +ratification/)
      await nvm.execute(await passed(call))
      expect(await show(third)).to.include({ state: 'void' })
    })

    it('costs a household nothing that a complaint cannot get back: the commons pay what the ruling cost it', async () => {
      const [, offered = ''] = /harmed by the ruling\? +nexus (.*)/.exec(await w.read('dispute', 'show', truth)) ?? []
      const claim = await write('claim.txt', 'My cover ended before the evidence was signed again.')
      await w.act(household, 'complaint', 'collect', household.address) // what its hearing did not spend
      const before = await balanceOf(household)
      await w.act(household, ...offered.split(' '), '--compensation', '900 nxUSD', '--claim-file', claim)
      const advance = () => w.act(stranger, 'complaint', 'advance', '1')
      await w.clock.moveBy(14 * DAY)
      await advance()
      await mine()
      await advance()
      const [seat] = (await w.look('complaint', 'show', '1')).json().seats
      const arbiter = arbiters.find(({ address }) => address === seat.arbiter) as Account
      const file = ['--file', w.file('ruling.json')]
      await w.act(arbiter, 'complaint', 'commit', '1', '--uphold', '4', '--reasons-file', claim, ...file)
      await w.act(arbiter, 'complaint', 'reveal', '1', ...file)
      await advance()
      await w.clock.moveBy(14 * DAY)
      await advance()
      await w.act(stranger, 'complaint', 'collect', household.address)
      expect((await balanceOf(household)) - before).to.equal(900n * UNIT)
    })

    it('costs its honest signers nothing if four seats follow their notice', async () => {
      const aepId = await anchored('true and final')
      await w.clock.moveBy(3 * DAY)
      expect(await w.read('dispute', 'show', aepId)).to.match(/can be heard +while .*: nexus dispute hear 0x/)
      await w.act(household, 'dispute', 'hear', aepId)
      const [opened] = await watched(aepId)
      expect(opened?.message).to.include(`${household.address} asked for a hearing`).and.to.include('unless overruled')
      expect(opened?.message).to.include('places no new hold')

      await findFalse(aepId, 'It rained.\n    nexus nvm open --seat 2 --calls mine.json')
      const executableAt = (await w.clock.nowSeconds()) + 7 * DAY
      const found = await watched(aepId)
      expect(found.map(({ kind }) => kind)).to.deep.equal(['finding'])
      const message = found[0]?.message ?? ''
      expect(message)
        .to.include(`by ${formatUtcSeconds(executableAt).slice(0, 10)}`)
        .and.to.include('says false: It rained.')
        .and.to.include('The committee is not held')
        .and.to.include('https://nexus.example/#/decision/new/overrule')
      const early = await w.nexus(stranger, 'dispute', 'advance', aepId, ...w.on, '--key-env', 'THE_KEY', '--yes')
      expect(early.status, early.stderr).to.equal(75)
      await w.clock.moveBy(5 * DAY + 60)

      // An arbiter cannot put a command on a line of its own.
      const [, command = ''] = /^ +nexus (nvm open .*)$/m.exec(message) ?? []
      const seat = accounts.seats[2] as Account
      const { effects } = (await w.act(seat, ...command.split(' '))).json()
      expect(effects.class).to.equal('ruling')
      expect(effects.calls[0].words).to.include('its signers keep their bonds')

      // The decision expires five days after the finding can be executed.
      const deadline = formatUtcSeconds((await show(aepId)).hearing.finding.executableAt)
      expect(deadline.slice(0, 10)).to.equal(formatUtcSeconds(executableAt).slice(0, 10))
      expect(await w.read('nvm', 'show', '--decision', effects.decisionId)).to.include(`4 more yes before ${deadline}`)
      const reminders = await watched(aepId, /^(nvm.vote|finding)/)
      expect(reminders.map(({ kind }) => kind)).to.have.members(['duty', 'finding-soon'])
      const reminder = (wanted: string) => reminders.find(({ kind }) => kind === wanted)?.message
      const anHourEarlier = formatUtcSeconds(Date.parse(deadline) / 1_000 - 3_600)
      expect(reminder('duty')).to.include(`Deadline: ${anHourEarlier}`)
      expect(reminder('finding-soon'))
        .to.include(`nexus nvm vote --decision ${effects.decisionId}`)
        .and.not.to.include('--overrule')
      const opening = ['nvm', 'open', '--seat', '2', '--overrule', aepId, ...WHY]
      const { stderr } = await w.nexus(seat, ...opening, ...w.on, '--key-env', 'THE_KEY', '--dry-run')
      expect(stderr)
        .to.include(`Decision ${effects.decisionId} does the same`)
        .and.to.include(`must be executed before ${deadline}`)
      const second = (await w.act(seat, ...opening)).json().effects.decisionId

      const calls = [onHearings('overrule', [aepId, hash('TEXT')])]
      const decision = { id: effects.decisionId, contextHash: effects.contextHash, calls }
      const yes: ['yes', string] = ['yes', 'it is true']
      await nvm.relay(decision, { 0: yes, 1: yes, 2: yes, 3: yes })
      await nvm.execute(decision)
      await w.clock.moveBy(2 * DAY)
      const afterwards = await watched(aepId, /^(nvm.vote|hearing|finding)/)
      expect(afterwards.map(({ kind }) => kind)).to.deep.equal(['hearing-ended'])
      expect(afterwards[0]?.message).to.include('The finding was overruled')
      expect(await w.read('nvm', 'show', '--decision', second))
        .to.include('Nothing is left to overrule')
        .and.not.to.match(/succeed later|more yes/)
      expect(await w.refused(stranger, 'dispute', 'advance', aepId)).to.equal('Hearings_NotWaiting')
      expect([(await show(aepId)).state, await lostBonds()]).to.deep.equal(['void', 0])
      expect(await failing(household, 'dispute', 'hear', aepId)).to.equal('cannot-hear')
    })

    it('shows its finding on its page, from where a seat proposes to overrule it (deep)', async function () {
      const aepId = hash('seen in a browser')
      await suite(w.rpc, w.manifest).publishFeed({ feed: buildInput().feed } as ScenarioFeed) // only the feed is read
      await anchorReport(w, { ...report, aepRoot: aepId, sequence: 4 }, { signing: 5 })
      await w.act(household, 'dispute', 'hear', aepId)
      await findFalse(aepId, 'It <b>rained</b>.')
      const seat = accounts.seats[2] as Account
      const { overruleInBrowser } = await import('../../dapp/support/overrule.ts')
      const manifest = readManifest(w.manifestFile)
      const decision = await overruleInBrowser(this, { rpcUrl: w.chain.url, manifest, aepId, seat })
      for (const n of [0, 1, 2, 3]) {
        const voter = accounts.seats[n] as Account
        await w.act(voter, 'nvm', 'vote', '--decision', decision, '--seat', `${n}`, '--choice', 'yes', ...WHY)
      }
      await w.act(stranger, 'nvm', 'execute', '--decision', decision)
      expect((await show(aepId)).hearing.finding.state).to.equal('overruled')
    })

    it('costs its signers their bonds if the seats stay silent, with only a keeper; a watcher that was down tells of it', async () => {
      const aepId = await anchored('a lie')
      await w.act(household, 'dispute', 'hear', aepId)
      await mine()
      const account = { keystoreFile: w.file('key.json'), passphraseFile: w.file('passphrase') }
      await writeKeystore(accounts.keeper, account.keystoreFile, account.passphraseFile)
      const { chain } = configurationOf({ manifest: w.manifest, rpcUrls: [w.chain.url], port: 0, relayers: [] })
      const config = {
        account,
        chain: { ...chain, confirmations: 1, pollMs: 100, idleMs: 100 },
        listen: { port: 0 },
        databaseFile: w.file('keeper.db'),
        logLevel: process.env['NEXUS_TEST_LOG'] ?? 'silent',
      }
      const keeper = await startKeeper(parseConfig(config, keeperSchema))
      try {
        const call = { ...hearings(), args: [aepId] } as const
        const reaches = (functionName: 'hearingOf' | 'findingOf', state: number) =>
          eventually(`${functionName} to have the state ${state}`, async () => {
            const found = await w.rpc.client.readContract({ ...call, functionName })
            return found.state === state || undefined
          })
        const [sitting, waiting, executed] = [2, 1, 2]
        await reaches('hearingOf', sitting)
        await voteFalse(aepId, 'Three stations disagree.')
        await reaches('findingOf', waiting)
        await w.clock.moveBy(7 * DAY)
        await reaches('findingOf', executed)
        await w.clock.moveBy(3_600)
        // A chain goes on making blocks. Without them, a transaction that Anvil refused for its nonce is never sent again.
        const lost = eventually('the accusation', async () => {
          await w.rpc.request('evm_mine')
          return (await lostBonds()) || undefined
        })
        expect(await lost).to.equal(5)
      } finally {
        await keeper.stop()
      }
      expect((await watched(aepId))[0]?.message)
        .to.include('The finding was executed, and the signers lost 5 bonds')
        .and.to.include('Three stations')
      expect(await failing(household, 'dispute', 'hear', aepId)).to.equal('cannot-hear')
    })

    it('keeps the other operators’ bonds while it is heard, and they are told why', async () => {
      const leave = async () =>
        (await w.nexus(operators[6] as Account, 'operator', 'leave', ...w.on, '--key-env', 'THE_KEY', '--json')).error()
      const before = await leave()
      expect(before.message).not.to.include('kept longer')
      await w.act(household, 'dispute', 'hear', hash('disputed in vain'))
      const during = await leave()
      expect(parseUtcSeconds(during.details.freeAt) - parseUtcSeconds(before.details.freeAt)).to.equal(60 * DAY)
      expect(during.message).to.include('a hearing or a finding').and.to.include(before.details.freeAt)
      await w.clock.moveBy(2 * DAY)
      await w.act(stranger, 'dispute', 'advance', hash('disputed in vain'))
      expect((await leave()).message).to.equal(before.message)
    })
  })
})

describe('a hearing where panels are drawn by time (long)', () => {
  let w: RecordsWorld
  before(async () => {
    w = await startRecords({ start: '2011-12-01T00:00:00Z' })
  })
  after(() => w?.stop())

  it('names the round of drand that it waits for, and takes its signature', async () => {
    const { rpc, manifest, clock } = w
    const { deployer } = accounts
    const deploy = async (name: string, ...args: unknown[]) => {
      const tx = await rpc.walletOf(deployer).deployContract({ ...ownArtifact(name), args })
      return getAddress(`${(await rpc.client.waitForTransactionReceipt({ hash: tx })).contractAddress}`)
    }
    const access = { address: manifest.accessManager, abi: accessManagerAbi }
    const beacon = await deploy('RandomBeacon', await clock.nowSeconds(), 3, unpacked(OWN_KEY))
    const panels = await deploy('TimedPanels', access.address, grievanceAt(manifest).register, beacon)
    const grievance = { ...grievanceAt(manifest), panels }
    const rail = await deploy('GrievanceRail', access.address, { ...grievance, evidence: manifest.registry })
    const hearings = await deploy('EvidenceHearings', access.address, rail)
    const drawing = [panels, [toFunctionSelector(DRAW)], roleId('GRIEVANCE_CASES')]
    await rpc.send(deployer, { ...access, functionName: 'setTargetFunctionRole', args: drawing })
    for (const role of ['ADJUDICATOR', 'GRIEVANCE_CASES', 'GRIEVANCE_LEDGER'] as const)
      await rpc.send(deployer, { ...access, functionName: 'grantRole', args: [roleId(role), hearings, 0] })
    writeManifest(w.manifestFile, { ...manifest, grievance, contracts: { EvidenceHearings: hearings } })
    await suite(rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    await clock.moveTo(JANUARY.to + DAY)
    const [first, again] = [hash('first'), hash('again')]
    for (const [n, aepRoot] of [first, again].entries()) {
      await anchorReport(w, { ...samplePack().report, aepRoot, sequence: n + 1 }, { signing: 5 })
      await w.act(governor, 'dispute', 'open', aepRoot, ...WHY)
    }
    await w.act(deployer, 'dispute', 'rule', first, '--void', ...WHY)
    const token = { address: Object.values(manifest.assets)[0] as Hex, abi: testStablecoinAbi }
    await rpc.send(stranger, { ...token, functionName: 'mint', args: [stranger.address, 250n * UNIT] })
    await w.act(stranger, 'dispute', 'hear', again)
    await clock.moveBy(3600)

    const advance = ['dispute', 'advance', again]
    const { code, details } = (await w.nexus(stranger, ...advance, ...w.on, '--dry-run', '--json')).error()
    expect(code).to.equal('no-signature')
    const round = BigInt(details.round)
    expect(await w.read('dispute', 'show', again)).to.include(`drand has signed round ${round}`)
    expect(await w.refused(stranger, ...advance, '--signature', signed(round + 1n))).to.equal('Beacon_WrongSignature')
    await w.act(stranger, ...advance, '--signature', signed(round).slice(2))
    // this chain has no arbiters
    expect((await w.look('dispute', 'show', again)).json().hearing.state).to.equal('undecided')
  })
})

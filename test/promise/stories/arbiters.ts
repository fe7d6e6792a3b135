/** Stories of five arbiters. Only as many are free as a panel has seats, so no block hash changes who sits. */
import { DAY } from '@nexus/kit/time'
import { type Hex, toHex, zeroHash } from 'viem'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'
import { DRY, WET } from './sales.ts'

const [COMPONENT, PACK] = [1, 4]
const [SUSPENSION, CORRECTION, APOLOGY] = [1, 4, 8]
const APOLOGY_ORDER = 3
const [REVISION, GIFT] = [2, 3]
const [DISMISSED, UPHELD] = [0, 1]
const FINAL = 3
const REASONS = 'The gauge and its neighbours show it'
const SALT = hash('salt')

/** Returns the ruling that grants a whole claim, with these remedies. */
const upholdWith = (remedies: number) => (remedies << 4) | (4 << 1) | UPHELD

/** Accredits and lists the arbiters, and fills the reserve that pays them. */
async function listArbiters(stage: Stage) {
  const { manifest, keeper, token } = stage
  const credentials = stage.at('CompetenceCredentials', manifest.rails.competence)
  const register = stage.at('ArbiterRegister', manifest.grievance.register)
  const ledger = stage.at('GrievanceLedger', manifest.grievance.ledger)
  const panels = stage.at('GrievancePanels', manifest.grievance.panels)
  const issuer = stage.cast('issuer', { keys: ['arbiterIssuer'] })
  const arbiters = [1, 2, 3, 4, 5].map(n => stage.cast(`arbiter${n}`, { is: ['arbiter'], keys: ['arbiter', 'holder'] }))
  const field = await register.read('field')
  /** Lets the ledger take an account's bonds, and has the keeper send it what it is due. */
  async function openAccount(owner: Hex) {
    await token.write(owner, 'approve', ledger.address, usd(10_000))
    stage.serve(ledger.call('withdraw', owner))
  }

  await stage.decide(credentials.call('setIssuer', issuer, field, true))
  for (const arbiter of arbiters)
    await credentials.write(issuer, 'issue', arbiter, field, 3, stage.now() + 360 * DAY, hash('exam'))
  for (const arbiter of arbiters) {
    stage.serve(register.call('release', arbiter))
    await openAccount(arbiter)
    await register.write(arbiter, 'join')
  }
  await stage.wait(7)
  for (const arbiter of arbiters) await register.write(keeper, 'list', arbiter)
  await openAccount(keeper)
  await ledger.write(keeper, 'giveToReserve', usd(2000))

  async function commit(caseId: bigint, arbiter: Hex, ruling: number) {
    const commitment = await panels.read('commitmentFor', caseId, 1, arbiter, ruling, hash(REASONS), SALT)
    await panels.write(arbiter, 'commit', caseId, commitment)
  }
  const reveal = (caseId: bigint, arbiter: Hex, ruling: number) =>
    panels.write(arbiter, 'reveal', caseId, ruling, hash(REASONS), SALT)
  return { arbiters, register, ledger, panels, openAccount, commit, reveal }
}

/** Mines until a draw's block exists. A tape holds no empty blocks, so this belongs before `begin`. */
async function mineBeyond({ chain }: Stage, drawBlock: bigint) {
  // Blocks that are mined in bulk have no hashes, so the last ones are mined singly.
  const bulk = Number(drawBlock) - Number(await chain.ask('eth_blockNumber')) - 10
  await chain.ask('evm_setNextBlockTimestamp', chain.now())
  await chain.ask('hardhat_mine', toHex(bulk), '0x0')
  for (let n = 0; n < 20; n++) await chain.moveTo(chain.now() + 1)
}

/** Has the arbiters leave, so that what remains of their bonds shows in their balances. */
async function retire({ arbiters, register }) {
  for (const arbiter of arbiters) await register.write(arbiter, 'resign')
}

/**
 * A model's publisher meets three complaints. A whole panel upholds the first, which its bond and the commons pay. Of the second
 * panel one arbiter rules, one recuses and one stays away. The third complaint is settled.
 */
export async function complaints(stage: Stage) {
  const { manifest, keeper, token, model } = stage
  const court = await listArbiters(stage)
  const { arbiters, register, ledger, panels } = court
  const rail = stage.at('GrievanceRail', manifest.grievance.rail)
  const orders = stage.at('GrievanceOrders', manifest.grievance.orders)
  const bonds = stage.at('RespondentBonds', manifest.grievance.respondents)
  const commons = stage.at('CommonsFund', manifest.commons)
  const farmer = stage.cast('farmer', { is: ['complainant'], keys: ['party', 'holder'] })
  const filer = stage.cast('filer', { is: ['complainant'], keys: ['party'] })
  const respondent = stage.parties.publisher.address
  stage.parties.publisher = { address: respondent, is: ['respondent'], keys: ['publisher', 'party'] }
  stage.watch('commons', commons.address, ['commons'])

  await stage.decide(stage.components.call('certify', model, 2, 3, stage.now() + 700 * DAY, hash('tested again')))
  await token.write(keeper, 'approve', commons.address, usd(5000))
  await commons.write(keeper, 'deposit', token.address, usd(5000), GIFT, hash('gift'))
  for (const party of [farmer, filer, respondent]) await court.openAccount(party)
  await bonds.write(respondent, 'bondFor', respondent, usd(600))
  await bonds.write(respondent, 'commit', stage.now() + 90 * DAY)
  const panel = arbiters.slice(0, 3)
  for (const arbiter of arbiters.slice(3))
    await register.write(arbiter, 'declareConflict', await register.read('accountTopic', respondent), true)
  await stage.wait(14)

  const window = { feedId: hash('gauge'), from: stage.now() - DAY, to: stage.now() }
  const lie = await stage.anchor({ ...window, value: WET, truth: DRY })
  async function file(from: Hex, filing) {
    const common = {
      complainant: farmer,
      respondent,
      railId: 0,
      subjectKind: 0,
      subjectId: zeroHash,
      claimHash: hash('claim'),
      claimedAssets: 0,
      remedies: 0,
    }
    await rail.write(from, 'open', { ...common, ...filing })
    const caseId = await rail.read('caseCount')
    stage.serve(rail.call('advance', caseId))
    return caseId
  }
  const ofModel = await file(filer, {
    subjectKind: COMPONENT,
    subjectId: model,
    claimedAssets: usd(1000),
    remedies: SUSPENSION | APOLOGY,
  })
  const ofPack = await file(farmer, { subjectKind: PACK, subjectId: lie.aepId, remedies: CORRECTION | APOLOGY })
  const heard = [ofModel, ofPack]
  const settled = await file(farmer, { claimedAssets: usd(80) })
  const terms = { assets: usd(50), apology: false, textHash: hash('terms'), expiresAt: stage.now() + 10 * DAY }
  await rail.write(
    keeper,
    'settle',
    ...(await rail.sign([farmer, respondent], keeper, 'settle', settled, terms, '0x', '0x')),
  )
  await rail.write(farmer, 'withdraw', await file(farmer, {}))
  await mineBeyond(stage, (await rail.read('grievanceOf', settled)).drawBlock)
  const award = await commons.read(
    'compensationIdOf',
    orders.address,
    toHex(ofModel, { size: 32 }),
    token.address,
    farmer,
  )
  for (const call of [
    orders.call('award', ofModel),
    commons.call('collect', award),
    orders.call('proceed', ofModel),
    bonds.call('release', respondent),
  ])
    stage.serve(call)
  await stage.begin()

  await rail.may(farmer, 'takeOver', ofModel)
  await rail.write(farmer, 'citeEvidence', ofModel, lie.aepId)
  // The draw's block has come early. An answer keeps the draw at the end of the mediation, where the recorded rulings expect it.
  for (const caseId of heard) await rail.write(respondent, 'answer', caseId, hash('All is sound'))
  await rail.write(respondent, 'commitEvidence', ofModel, hash('its tests'))
  const revision = await stage.anchor({ ...window, value: DRY, flags: REVISION })
  await stage.wait(3)
  await stage.bonds.write(keeper, 'accuseMisstatement', lie.report, lie.statement)
  await rail.write(keeper, 'strikeEvidence', ofModel, lie.aepId)

  async function advance() {
    for (const caseId of heard) await rail.write(keeper, 'advance', caseId)
  }
  await stage.goTo((await rail.read('grievanceOf', ofPack)).deadline)
  await advance()
  await advance()
  for (const arbiter of panel) await court.commit(ofModel, arbiter, upholdWith(SUSPENSION | APOLOGY))
  await court.commit(ofPack, panel[0], upholdWith(CORRECTION | APOLOGY))
  await panels.write(panel[1], 'recuse', ofPack)
  await stage.wait(7)
  for (const arbiter of panel) await court.reveal(ofModel, arbiter, upholdWith(SUSPENSION | APOLOGY))
  await court.reveal(ofPack, panel[0], upholdWith(CORRECTION | APOLOGY))
  await advance()
  await rail.may(respondent, 'appeal', ofModel)
  await stage.wait(14)
  await advance()

  await register.write(panel[2], 'topUp')
  await ledger.write(keeper, 'forward', ofPack)
  await orders.write(keeper, 'award', ofModel)
  await orders.write(keeper, 'proceed', ofModel)
  await orders.write(keeper, 'proveCorrection', ofPack, revision.aepId)
  await orders.write(respondent, 'apologise', ofModel, hash('We are sorry'), 'data:,sorry')
  await stage.wait(15)
  await orders.write(keeper, 'proceed', ofModel)
  await stage.wait(16)
  await orders.write(keeper, 'miss', ofPack, APOLOGY_ORDER)
  await bonds.write(respondent, 'bondFor', respondent, usd(200))
  await bonds.write(respondent, 'giveNotice')
  await bonds.may(respondent, 'takeNoticeBack')
  await retire(court)
  stage.promise(
    'the model is suspended',
    ['complainant'],
    async () => stage.components.events('ComponentSuspended').length > 0,
  )
  return ['stranger', 'publisher', 'farmer', 'arbiter3', 'issuer']
}

/** Nobody disputes a false pack that matches its report. Four of five arbiters find it false, and its signers lose their bonds. */
export async function hearing(stage: Stage) {
  const { manifest, keeper, bonds, registry } = stage
  const court = await listArbiters(stage)
  const hearings = stage.at('EvidenceHearings', manifest.contracts.EvidenceHearings)
  const opener = stage.cast('opener', { is: ['disputer'] })
  await court.openAccount(opener)
  const committeeId = await stage.nextCommittee()
  const day = { from: stage.now() - DAY, to: stage.now() }
  const truth = await stage.anchor({ ...day, feedId: hash('river'), value: 12 })
  const { aepId, report } = await stage.anchor({ ...day, feedId: hash('gauge'), value: WET })
  await stage.wait(3)
  await hearings.may(opener, 'open', aepId)
  await hearings.write(opener, 'openUndisputed', aepId, bonds.address)
  await mineBeyond(stage, (await hearings.read('hearingOf', aepId)).drawBlock)
  const caseId = await hearings.read('caseOf', aepId)
  await stage.begin()

  await hearings.write(keeper, 'advance', aepId)
  const votes = court.arbiters.map((arbiter, n) => [arbiter, n < 4 ? UPHELD : DISMISSED])
  for (const [arbiter, ruling] of votes) await court.commit(caseId, arbiter, ruling)
  await stage.wait(4)
  for (const [arbiter, ruling] of votes) {
    await hearings.write(arbiter, 'explain', aepId, ruling, REASONS, SALT)
    await court.reveal(caseId, arbiter, ruling)
  }
  await hearings.write(keeper, 'advance', aepId)
  await stage.wait(7)
  await hearings.write(keeper, 'execute', aepId)
  await bonds.write(keeper, 'accuseCulpable', report)
  await retire(court)
  for (const call of [hearings.call('advance', aepId), bonds.call('withdraw', committeeId, stage.operators[3])])
    stage.serve(call)
  stage.promise('the lie is proved false', ['holder'], () => bonds.read('isFalse', aepId))
  stage.promise(
    'the true pack stays final',
    ['holder'],
    async () => (await registry.read('stateOf', truth.aepId)) === FINAL,
  )
  return ['stranger', 'operator1', 'opener', 'arbiter1', 'seat']
}

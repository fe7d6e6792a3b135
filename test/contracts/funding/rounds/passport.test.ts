import { expect } from 'chai'
import { id, zeroPadValue } from 'ethers'
import { DAY, deploy, ethers, gift, networkHelpers, personOf, started, UNIT, ZeroAddress, ZeroHash } from './world.ts'

/** It has no schema registry, so its ID is not the one that EAS derives. */
const SCHEMA = id('bytes32 identity,uint256 score')

const { time } = networkHelpers
/** 20, which Passport recommends, with its four decimals. */
const PASSING = 200_000

async function withPassport() {
  const w = await deploy()
  const decoder = await ethers.deployContract('TestPassportDecoder')
  const passport = await ethers.deployContract('PassportAttestations', [decoder])
  const gate = await ethers.deployContract('AttestationGate', [
    passport,
    SCHEMA,
    passport,
    PASSING,
    ZeroAddress,
    ZeroHash,
    0,
  ])
  return { ...(await started({ ...w, gate })), decoder, passport }
}

describe('A person by Human Passport', () => {
  const load = () => networkHelpers.loadFixture(withPassport)
  const uidOf = (account: string) => zeroPadValue(account, 32).toLowerCase()

  it('gives with the account as attestation, from the passing score on', async () => {
    const r = await load()
    const person = personOf(r, 0)
    const uid = uidOf(person.address)
    expect(await r.passport.attestationOf(person.address)).to.equal(uid)
    expect(await r.passport.SCHEMA()).to.equal(SCHEMA)
    await r.decoder.attest(person.address, PASSING - 1, 0)
    const give = () => r.round.connect(person).contribute(uid, [gift(0, UNIT)])
    await expect(give())
      .to.be.revertedWithCustomError(r.gate, 'Gate_ScoreTooLow')
      .withArgs(PASSING - 1, PASSING)
    await r.decoder.attest(person.address, PASSING, 0)
    await give()
    expect(await r.round.accountOf(uid)).to.equal(person.address)
  })

  it('is nobody without a passport, with an expired one, or with that of another account', async () => {
    const r = await load()
    const [ann, ben] = [personOf(r, 0).address, personOf(r, 1).address]
    const refused = (uid: string, error: string) =>
      expect(r.gate.identify(ann, uid)).to.be.revertedWithCustomError(r.gate, error)
    await refused(uidOf(ann), 'Gate_Revoked')
    await r.decoder.attest(ben, PASSING, 0)
    await refused(uidOf(ben), 'Gate_OtherRecipient')
    await refused(`0x01${uidOf(ann).slice(4)}`, 'Gate_Unknown')
    await refused(ZeroHash, 'Gate_Unknown')
    await r.decoder.attest(ann, PASSING, (await time.latest()) + DAY)
    expect(await r.gate.identify(ann, uidOf(ann))).to.equal(uidOf(ann))
    await time.increase(DAY + 1)
    await refused(uidOf(ann), 'Gate_Expired')
    await r.decoder.attest(ann, PASSING, 0)
    await time.increase(90 * DAY + 1)
    await refused(uidOf(ann), 'Gate_Expired')
  })

  it('stays one in a round when the score expires, and is struck when Passport revokes it', async () => {
    const r = await load()
    const person = personOf(r, 0)
    const uid = uidOf(person.address)
    await r.decoder.attest(person.address, PASSING, (await time.latest()) + DAY)
    await r.round.connect(person).contribute(uid, [gift(0, UNIT)])
    await time.increase(2 * DAY)
    await expect(r.round.strike(person.address)).to.be.revertedWithCustomError(r.round, 'Rounds_NotRevoked')
    await r.decoder.revoke(person.address)
    await expect(r.round.strike(person.address)).to.emit(r.round, 'PersonStruck').withArgs(person.address, uid)
  })

  it('is neither made nor struck while the decoder fails', async () => {
    const r = await load()
    const person = personOf(r, 0)
    const uid = uidOf(person.address)
    await r.decoder.attest(person.address, PASSING, 0)
    await r.round.connect(person).register(uid)
    await networkHelpers.setCode(await r.decoder.getAddress(), '0x60006000fd') // reverts without a reason
    for (const act of [() => r.gate.identify(person.address, uid), () => r.round.strike(person.address)])
      await expect(act())
        .to.be.revertedWithCustomError(r.passport, 'Passport_Unreadable')
        .withArgs(person.address, '0x')
  })
})

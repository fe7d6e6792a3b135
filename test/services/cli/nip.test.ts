import { createHash } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { parseVersion } from '@nexus/governance/registry/version'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { id } from 'ethers'
import { sendToNips } from '../../support/frozen/registries.ts'
import { type RecordsWorld, startRecords } from './records.ts'

const { governor, sponsor: author, keeper: stranger } = accounts
const [editor, maintainer] = accounts.holders
const DAY = 86_400
const SPEC = 'standards/report'
const FIRST = '# Reports\n\nA report says what was seen.\n'
const SECOND = '# Reports\n\nA report says what was seen, and by whom.\n'
const THIRD = `${SECOND}And when.\n`
/** As `sha256sum` prints it. */
const sha256 = (text: string) => `0x${createHash('sha256').update(text).digest('hex')}`

describe('nexus nip on a network with the frozen registry (long)', () => {
  let world: RecordsWorld
  const send = (who: Account, name: string, ...args: unknown[]) => sendToNips(world, who, name, ...args)
  before(async () => {
    world = await startRecords({ frozen: true })
    const until = (await world.clock.nowSeconds()) + 300 * DAY
    await send(governor, 'grantEditor', editor.address, until, id('elected'))
    await send(governor, 'grantMaintainer', id(SPEC), maintainer.address, until, id('elected'))
  })
  after(() => world?.stop())

  const submitOld = (version: string, text: string, days = 0) => {
    const draft = { specName: SPEC, version: parseVersion(version), specHash: sha256(text), uri: 'ipfs://spec' }
    return send(author, 'submit', { ...draft, activationSeconds: days * DAY }, id('it is needed'))
  }
  async function accept(nipId: bigint, text: string) {
    for (const [who, days] of [
      [editor, 2],
      [maintainer, 14],
      [stranger, 7],
    ] as const) {
      await world.clock.moveBy(days * DAY)
      await send(who, 'advance', nipId, id('read and found in order'))
    }
    await world.clock.moveBy(3 * DAY)
    await send(governor, 'recordOutcome', nipId, sha256(text), true, id('41 to 2'))
  }
  const submitting = async (version: string, text: string) => {
    await writeFile(world.file('spec.md'), text)
    return ['nip', 'submit', '--spec', SPEC, '--spec-version', version, '--file', world.file('spec.md')]
  }
  const look = async (...args: string[]) => (await world.look('nip', ...args)).json()
  const refusal = async (...args: string[]) => {
    const run = await world.nexus(author, ...args, ...world.on, '--key-env', 'THE_KEY', '--yes')
    expect(run.status, run.stdout).to.equal(2)
    return run.error()
  }

  it('shows an old proposal with each of its steps', async () => {
    await submitOld('1.0.0', FIRST)
    const draft = await look('show', 'old-1')
    expect(draft).to.include({ nipId: 'old-1', state: 'draft', specName: SPEC, version: '1.0.0', nextBy: 'an editor' })
    expect(Date.parse(draft.earliestAt) - Date.parse(draft.enteredAt)).to.equal(2 * DAY * 1000)

    await world.clock.moveBy(2 * DAY)
    await send(editor, 'advance', 1n, id('read'))
    await send(editor, 'sendBack', 1n, id('a word is missing'))
    await send(author, 'revise', 1n, sha256(SECOND), 'ipfs://second', id('added'))
    await accept(1n, SECOND)
    const final = await look('show', 'old-1')
    expect(final).to.deep.include({ state: 'final', sendBacks: 1, uri: 'ipfs://second', earliestAt: null })
    expect(final.moves.map((one: { to?: string }) => one.to ?? 'revised')).to.deep.equal([
      ...['draft', 'review', 'draft', 'revised', 'review', 'last-call', 'vote', 'final'],
    ])
    expect(final.moves.at(-1)).to.include({ by: governor.address, reasonHash: id('41 to 2') })
    expect(await world.read('nip', 'show', 'old-1'))
      .to.match(/proposes +standards\/report 1\.0\.0/)
      .and.to.include('vote → final by')
  })

  it('says which old version is in force since when, and that the next one breaks it', async () => {
    await submitOld('2.0.0', THIRD, 30)
    await accept(2n, THIRD)
    const before = await look('versions', SPEC)
    expect(before.inForce).to.equal('1.0.0')
    expect(before.versions.map((one: { version: string }) => one.version)).to.deep.equal(['1.0.0', '2.0.0'])
    const [first, second] = before.versions
    expect(first).to.include({ inForce: true, nipId: 'old-1', specHash: sha256(SECOND) })
    expect(first.inForceUntil).to.equal(second.inForceFrom)
    expect(second).to.include({ inForce: false, compatible: false, inForceUntil: null })
    await world.clock.moveBy(30 * DAY)
    expect((await look('versions', SPEC)).inForce).to.equal('2.0.0')
    expect((await look('show', 'old-1')).state).to.equal('superseded')
    expect(await world.read('nip', 'versions', SPEC)).to.match(/^ {2}1\.0\.0 +first .*\n\* 2\.0\.0 +breaking /)
  })

  it('submits a new proposal only above the old versions, and lists both', async () => {
    expect((await refusal(...(await submitting('1.1.0', FIRST)))).message).to.include('a version above 2.0.0')
    expect((await refusal(...(await submitting('2.1.0', THIRD)))).message).to.include('is ratified already')
    await submitOld('2.0.1', 'a draft that was left\n')
    await world.act(author, ...(await submitting('2.1.0', FIRST)))
    const listed = async (...more: string[]) =>
      (await look('list', ...more)).map(({ nipId, state }: Record<string, string>) => `${nipId} ${state}`)
    expect(await listed()).to.deep.equal(['old-1 superseded', 'old-2 final', 'old-3 draft', '1 review'])
    expect(await listed('--state', 'draft')).to.deep.equal(['old-3 draft'])
    expect(await look('show', '1')).to.include({ version: '2.1.0', specHash: sha256(FIRST) })
    expect(await look('show', 'old-1')).to.include({ version: '1.0.0' })
    expect((await look('versions', SPEC)).inForce).to.equal('2.0.0')
  })

  it('has the new version in force once it is ratified, after the old ones', async () => {
    await world.clock.moveBy(60 * DAY)
    await world.act(governor, 'nip', 'ratify', '1', '--reason', 'no objection')
    const { inForce, versions } = await look('versions', SPEC)
    expect(inForce).to.equal('2.1.0')
    expect(versions.map(({ nipId }: { nipId: string }) => nipId)).to.deep.equal(['old-1', 'old-2', '1'])
    expect((await world.read('nip', 'versions', SPEC)).match(/^\*.*/gm)?.join()).to.match(/^\* +1 +final .* 2\.1\.0$/)
  })

  it('changes no old proposal, and knows none that was not made', async () => {
    expect((await refusal('nip', 'withdraw', 'old-3')).message).to.include('can only be read')
    expect((await refusal('nip', 'withdraw', 'one')).code).to.equal('bad-nip')
    for (const nip of ['2', 'old-4']) {
      const none = await world.nexus(author, 'nip', 'show', nip, ...world.on)
      expect([none.status, none.error().code]).to.deep.equal([2, 'no-such-nip'])
    }
  })
})

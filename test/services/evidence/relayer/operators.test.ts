import { cpSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import type { Hex } from '@nexus/kit/canonical'
import { expect } from 'chai'
import { SigningKey } from 'ethers'
import { eventually } from '../../../support/process.ts'
import { deliver } from './support/cluster.ts'
import { type OperatorNode, type Operators, startOperators } from './support/operators.ts'
import { catalogue, OVER, sealed } from './support/parts.ts'

const DAY = 86_400
/** Signs for the last of them, as an HSM does. */
const DEVICE = path.resolve('test/services/runtime/support/device.mjs')
const START = Date.UTC(2012, 0, 1) / 1_000
/** Small data: seven relayers read them again for each pack. */
const feed = feedSpecOfDataset(catalogue, 'vega-seattle-weather', 'rain-sum-extreme', { days: 1 })

describe('seven operators who made their folders with nexus operator (long)', () => {
  let world: Operators
  let nodes: OperatorNode[]
  /** The packs that each key has signed, by sequence: never two packs for one. */
  const signed = new Map<string, Hex>()

  before(async () => {
    world = await startOperators('2018-03-01T00:00:00Z')
    nodes = []
    for (let index = 0; index < 6; index++) nodes.push(await world.init(`operator-${index}`))
    const [device, pin] = [path.join(world.root, 'device.json'), path.join(world.root, 'pin')]
    const { publicKey } = new SigningKey(`0x${'46'.repeat(32)}`)
    writeFileSync(device, JSON.stringify({ publicKey, command: [process.execPath, DEVICE] }))
    writeFileSync(pin, '1234', { mode: 0o600 })
    nodes.push(await world.init('operator-6', '--device', device, '--pin', pin))
    await world.announce(nodes, 0)
  })
  after(() => world?.stop())

  /** A pack of one day; its twin says the same under another root. */
  const pack = async (sequence: number, isTwin = false, day = sequence) => {
    const window = { from: START + day * DAY - DAY, to: START + day * DAY }
    const { pack: found, zip } = await sealed({
      ...{ feed, sequence, window },
      ...(isTwin
        ? {
            obtain: async (_, wanted) => {
              const clock = { nowSeconds: () => OVER }
              const { inputs } = await obtainSource({ catalogue, feed, window: wanted, clock })
              return inputs.map(input => ({ ...input, retrievedAt: '2020-01-01T00:00:00Z' }))
            },
          }
        : {}),
    })
    return { aepId: found.aepId, sequence, zip }
  }

  async function noteSignatures({ aepId, sequence }: { aepId: Hex; sequence: number }, asked = nodes): Promise<number> {
    let count = 0
    for (const node of asked) {
      if (!(await node.signs(aepId))) continue
      count++
      const key = `${node.operator} ${sequence}`
      expect(signed.get(key) ?? aepId, `${node.operator} signs one pack for sequence ${sequence}`).to.equal(aepId)
      signed.set(key, aepId)
    }
    return count
  }

  /** Hands a pack to one operator; the others get it from each other. */
  async function anchor(sequence: number, signers: number, day = sequence): Promise<Hex> {
    const sent = await pack(sequence, false, day)
    await eventually('a relayer to take the pack', async () => {
      const { status } = await deliver(nodes[sequence % nodes.length]?.url ?? '', sent.zip)
      return status === 202 || undefined
    })
    await eventually(`sequence ${sequence} to be anchored`, async () =>
      (await world.anchors()).includes(sent.aepId) ? true : undefined,
    )
    await eventually(`all to know sequence ${sequence}`, async () => {
      const outcomes = await Promise.all(nodes.map(node => node.outcome(sent.aepId)))
      return outcomes.every(outcome => outcome === 'signed' || outcome === 'archived') || undefined
    })
    expect(await noteSignatures(sent)).to.be.at.least(signers)
    return sent.aepId
  }

  const node = (index: number): OperatorNode => {
    const found = nodes[index]
    if (!found) throw new Error(`there is no operator ${index}`)
    return found
  }

  it('anchor evidence, and can be asked how they are while they run', async () => {
    await Promise.all(nodes.map(one => one.start()))
    const first = await anchor(1, 5)
    expect(await node(6).signs(first), 'the key in a device').to.equal(true)
    const { folder, operator } = node(0)
    const status = await world.command<Record<string, unknown>>(
      'operator',
      ...['status', '--config', path.join(folder, 'relayer.json'), '--json'],
    )
    expect(status).to.include({ operator, isRecovering: false })
    expect(status['committee']).to.deep.equal({ version: 1, quorum: 5, isMember: true })
    const [feed] = status['feeds'] as { signed: number; missed: number; latestSequence: number }[]
    expect(feed?.latestSequence).to.equal(1)
    expect((feed?.signed ?? 0) + (feed?.missed ?? 0)).to.equal(1)
  })

  /** Keeps a copy of an operator's folder. @returns what puts it in the place of the folder, which is lost */
  async function backUp(index: number): Promise<() => Promise<void>> {
    const lost = node(index)
    const [backup, restored, passphrase] = [`backup-${index}`, `restored-${index}`, `passphrase-${index}`]
    await world.command('node', 'backup', '--config', path.join(lost.folder, 'relayer.json'), '--out', backup, '--json')
    cpSync(path.join(lost.folder, 'passphrase'), path.join(world.root, passphrase))
    return async () => {
      await lost.stop()
      rmSync(lost.folder, { recursive: true })
      await world.command('node', 'restore', backup, '--passphrase', passphrase, '--dir', restored, '--json')
      nodes[index] = world.moved(lost, restored)
      await node(index).start()
    }
  }

  it('sign nothing twice when one of them loses its disk and restores an older backup', async () => {
    const restore = await backUp(2)
    const second = await anchor(2, 5)
    await restore()
    const twin = await pack(3, true)
    await deliver(node(2).url, twin.zip)
    await anchor(3, 5)
    expect(await node(2).signs(twin.aepId)).to.equal(false)
    expect(await node(2).outcome(second), 'it got the pack that it missed').to.equal('archived')
  })

  it('go on with the next sequence when three of them were restored, which sign no twin of what they forgot', async () => {
    const restore = [await backUp(1), await backUp(3)]
    const accept = async (indices: number[], { aepId, zip }: { aepId: Hex; zip: Uint8Array }) => {
      for (const one of indices.map(node)) await deliver(one.url, zip)
      for (const one of indices.map(node))
        await eventually('a receipt', async () => (await one.signs(aepId)) || undefined)
    }
    const [forgotten, twin] = [await pack(5), await pack(5, true)]
    await Promise.all([4, 5, 6].map(index => node(index).stop()))
    await accept([0, 1, 3], forgotten)
    await noteSignatures(forgotten, [0, 1, 3].map(node))
    await node(0).stop()
    await Promise.all(restore.map(again => again()))
    await Promise.all([4, 5, 6].map(index => node(index).start()))
    await accept([4, 5, 6], twin)
    await node(0).start() // the only one that still knows the forgotten pack
    for (const { url } of nodes) await deliver(url, twin.zip)
    await anchor(4, 5)
    expect(await noteSignatures(twin)).to.equal(3)
  })

  it('start a feed again that stopped because four of them were restored', async () => {
    const restoredAt = Date.UTC(2027, 2, 1) / 1_000
    await world.clock.moveTo(restoredAt)
    await (await backUp(4))()
    await eventually('the chain to be final for the last one', async () => {
      const config = path.join(node(4).folder, 'relayer.json')
      const { isRecovering } = await world.command<{ isRecovering: boolean }>(
        'operator',
        'status',
        '--config',
        config,
        '--json',
      )
      return !isRecovering || undefined
    })
    await world.clock.moveTo(restoredAt + 1_200)
    const stopped = await pack(6)
    for (const { url } of nodes) await deliver(url, stopped.zip)
    await anchor((restoredAt + 1_200) / 600, 5, 7)
    expect(await world.anchors()).to.not.include(stopped.aepId)
    expect(await noteSignatures(stopped), 'those that were not restored').to.be.at.most(3)
  })
})

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecOfDataset } from '@nexus/evidence/packs/feed-spec'
import { obtainSource } from '@nexus/evidence/packs/fetch'
import type { Hex } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import { coverContractsSchema } from '@nexus/runtime/unpaid/config'
import { expect } from 'chai'
import { layRelayer } from '../releases/relayer.ts'
import { nvmCommands } from '../services/cli/nvm-commands.ts'
import { deliver, type Outcome } from '../services/evidence/relayer/support/cluster.ts'
import { type OperatorNode, operatorsOn } from '../services/evidence/relayer/support/operators.ts'
import { catalogue, OVER, sealed } from '../services/evidence/relayer/support/parts.ts'
import {
  CHALLENGE_SECONDS,
  DAY,
  type GovernanceWorld,
  HOUR,
  holders,
  startGovernance,
} from '../services/governance/fixture.ts'
import { eventually, getJson, type Service } from '../support/process.ts'

const OPERATORS = 7
const START = Date.UTC(2012, 0, 1) / 1_000

interface Sent {
  aepId: Hex
  sequence: number
  zip: Uint8Array
}
type Obtain = NonNullable<Parameters<typeof sealed>[0]>['obtain']

/** The same data, said to be from another time: the pack then has another root. */
const obtainAt =
  (retrievedAt: string): Obtain =>
  async (feed, window) => {
    const { inputs } = await obtainSource({ catalogue, feed, window, clock: { nowSeconds: () => OVER } })
    return inputs.map(input => ({ ...input, retrievedAt }))
  }

/** The files of an operator of the first release: the same keys, a configuration without later fields, and no database yet. */
function asReleased({ folder }: OperatorNode): string {
  const file = path.join(folder, 'relayer.json')
  const { expectDatabase: _, scope: __, ...config } = JSON.parse(readFileSync(file, 'utf8'))
  const attestation = { takeOverMs: 1_500, roundMs: 250, peerTimeoutMs: 5_000, graceMs: 100 }
  const packs = { pullMs: 500, sourceRetryMs: 200 }
  const later = Object.keys(coverContractsSchema.shape)
  const released = Object.entries(config.chain).filter(([key]) => !later.includes(key))
  const chain = { ...Object.fromEntries(released), confirmations: 1, pollMs: 100 }
  writeFileSync(file, JSON.stringify({ ...config, chain, attestation, packs }))
  rmSync(path.join(folder, config.databaseFile))
  return file
}

/** As docs/how-to/operate.md says, each with a folder of its own. They begin with the first release. */
describe('seven operators that a decision of the NVM names', () => {
  let world: GovernanceWorld
  let operators: ReturnType<typeof operatorsOn>
  let feed: FeedSpec
  let nodes: OperatorNode[] = []
  /** The relayers of the first release, on the same folders. */
  const old: Service[] = []
  const anchored: Hex[] = []

  before(async () => {
    world = await startGovernance()
    const { folder: root, url, rpc, manifest, manifestFile } = world
    operators = operatorsOn({ root, url, rpc, registry: manifest.registry, manifestFile })
    await world.clock.moveTo(START + 30 * DAY) // every window is over
    const release = layRelayer(path.join(root, 'release-1'))
    const released = loadCatalogue(release.packs, release.code)
    feed = feedSpecOfDataset(released, 'vega-seattle-weather', 'rain-sum-extreme', { days: 1 })
    for (let index = 0; index < OPERATORS; index++) nodes.push(await operators.init(`operator-${index}`))
    await operators.committee(nodes, 0) // introduces them to each other
    for (const one of nodes) old.push(release.serve(asReleased(one)))
  })
  after(async () => {
    await Promise.all(old.map(service => service.stop()))
    await operators?.stop()
    await world?.stop()
  })

  /** They stand in a circle. */
  const node = (index: number): OperatorNode => nodes[index % OPERATORS] ?? expect.fail(`there is no operator ${index}`)

  async function pack(sequence: number, retrievedAt = '2018-03-01T00:00:00Z'): Promise<Sent> {
    const window = { from: START + sequence * DAY - DAY, to: START + sequence * DAY }
    const { pack: made, zip } = await sealed({ feed, sequence, window, obtain: obtainAt(retrievedAt) })
    return { aepId: made.aepId, sequence, zip }
  }
  const twin = (sequence: number) => pack(sequence, '2020-01-01T00:00:00Z')

  const signature = ({ url }: OperatorNode, { aepId }: Sent): Promise<string> =>
    eventually(`${url} to sign ${aepId}`, async () => {
      const answer = await fetch(`${url}/receipts/${aepId}`)
      return answer.ok ? answer.text() : undefined
    })
  const isAnchored = async ({ aepId }: Sent) => (await operators.anchors()).includes(aepId)

  async function untilAnchored(sent: Sent): Promise<void> {
    await eventually(`sequence ${sent.sequence}`, async () => (await isAnchored(sent)) || undefined)
    anchored.push(sent.aepId)
  }
  const untilItHas = (one: OperatorNode, { aepId }: Sent) =>
    eventually('it to have what it missed', async () => (await one.outcome(aepId)) === 'archived' || undefined)

  async function decide(calls: object, rationale: string): Promise<void> {
    const file = path.join(world.folder, 'calls.json')
    writeFileSync(file, JSON.stringify(calls))
    const nvm = nvmCommands(world)
    const [opener, ...others] = holders
    if (!opener) throw new Error('there are seats')
    const { effects } = await nvm.act(opener, 'open', '--seat', '0', '--calls', file, '--reason', rationale)
    expect(effects.class).to.equal('ratification')
    const vote = ['--decision', effects.decisionId, '--choice', 'yes', '--reason', rationale]
    for (const [index, holder] of [opener, ...others].slice(0, 4).entries())
      await nvm.act(holder, 'vote', '--seat', `${index}`, ...vote)
    await world.clock.moveBy(2 * DAY + 60)
    await nvm.act(opener, 'execute', '--decision', effects.decisionId)
  }

  /** @param meanwhile is done while the operator is down */
  async function upgrade(index: number, signed: Sent, meanwhile = async () => {}): Promise<void> {
    const before = await signature(node(index), signed)
    await old[index]?.stop()
    await meanwhile()
    await node(index).start()
    expect(await signature(node(index), signed), 'its signature of before').to.equal(before)
  }

  it('sign no second pack for a sequence that they signed before they were upgraded', async () => {
    await decide(await operators.committee(nodes, 0), 'These seven can sign')
    await Promise.all(old.slice(0, 3).map(service => service.start())) // too few to anchor anything
    const first = await pack(1)
    await deliver(node(0).url, first.zip)
    await upgrade(0, first)
    const other = await twin(1)
    await deliver(node(0).url, other.zip)
    const { differences } = await eventually('the other pack to be refused', async () => {
      const outcome = await getJson<Outcome>(`${node(0).url}/packs/${other.aepId}/outcome`)
      return outcome?.outcome === 'refused' ? outcome : undefined
    })
    expect(differences).to.deep.equal([{ check: 'root for this sequence', mine: first.aepId, theirs: other.aepId }])
    await Promise.all(old.slice(3).map(service => service.start()))
    await untilAnchored(first)
  })

  it('anchor every pack while they are upgraded one by one, and get those that they missed', async () => {
    let last = await pack(2)
    await deliver(node(1).url, last.zip)
    await untilAnchored(last)
    for (let index = 1; index < OPERATORS; index++) {
      const next = await pack(index + 2)
      await upgrade(index, last, async () => {
        await deliver(node(index + 1).url, next.zip)
        await untilAnchored(next)
      })
      await untilItHas(node(index), next)
      last = next
    }
  })

  it('go on when one loses its disk, which signs nothing twice after an older backup', async () => {
    const lost = node(2)
    await operators.command(
      'node',
      'backup',
      '--config',
      path.join(lost.folder, 'relayer.json'),
      '--out',
      'backup',
      '--json',
    )
    const passphrase = path.join(world.folder, 'passphrase')
    cpSync(path.join(lost.folder, 'passphrase'), passphrase)
    const [missed, signed] = [await pack(9), await pack(10)]
    await deliver(lost.url, missed.zip)
    await untilAnchored(missed)
    await lost.stop()
    rmSync(lost.folder, { recursive: true })
    await operators.command('node', 'restore', 'backup', '--passphrase', passphrase, '--dir', 'restored', '--json')
    nodes[2] = operators.moved(lost, 'restored')
    await node(2).start()
    const other = await twin(10)
    await deliver(node(2).url, other.zip)
    await deliver(node(3).url, signed.zip)
    await untilAnchored(signed)
    expect(await node(2).signs(other.aepId)).to.equal(false)
    await untilItHas(node(2), missed)
  })

  it('go on when one changes its key', async () => {
    const before = node(3)
    const members = nodes.map((one, index) => (index === 3 ? undefined : one))
    const next = await operators.init('new-key')
    const named = members.map(one => one ?? next)
    const activeFrom = (await world.clock.nowSeconds()) + 2 * DAY + CHALLENGE_SECONDS + 6 * HOUR
    await decide(await operators.committee(named, activeFrom), 'One has a new key')
    // each restarts with its new peers, two at a time: the others go on
    for (let first = 0; first < OPERATORS; first += 2)
      await Promise.all(
        named.slice(first, first + 2).map(async one => {
          await one.stop()
          await one.start()
        }),
      )
    const last = await pack(11)
    await deliver(before.url, last.zip)
    await untilAnchored(last)
    await world.clock.moveTo(activeFrom + HOUR)
    await before.stop()
    nodes = named
    const first = await pack(12)
    await deliver(next.url, first.zip)
    await untilAnchored(first)
    expect(await operators.anchors(), 'each pack once, and in order').to.deep.equal(anchored)
  })
})

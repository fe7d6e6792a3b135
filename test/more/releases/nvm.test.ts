import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { writeManifest } from '@nexus/chain/manifest'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { type Address, bytesToHex, getAddress, type Hex, zeroAddress } from 'viem'
import { fixture } from '../../releases/run-folder.ts'
import { nvmCommands } from '../../services/cli/nvm-commands.ts'
import { DAY, type GovernanceWorld, HOUR, holders, startGovernance } from '../../services/governance/fixture.ts'

const { keeper, deployer } = accounts
const holder = (seat: number): Account => {
  const account = holders[seat]
  if (!account) throw new Error(`no account holds seat ${seat}`)
  return account
}

/** Its module lives on as long as the six keep it. */
describe('an NVM of the first release', () => {
  let world: GovernanceWorld
  let nvm: ReturnType<typeof nvmCommands>

  before(async () => {
    world = await startGovernance()
    const { established, manifest, rpc } = world
    const { safe, actionClasses, constitution } = established
    const seats = await Promise.all(
      [0, 1, 2, 3, 4, 5].map(seat =>
        rpc.client.readContract({
          ...{ address: established.nvm, abi: nexusValidationModuleAbi, functionName: 'seatOf', args: [seat] },
        } as const),
      ),
    )
    const code = readFileSync(fixture('nvm-code.br'))
    const hash = await rpc.walletOf(deployer).deployContract({
      abi: nexusValidationModuleAbi,
      bytecode: bytesToHex(brotliDecompressSync(code)),
      args: [safe, actionClasses, constitution, seats],
    })
    const { contractAddress } = await rpc.client.waitForTransactionReceipt({ hash })
    if (!contractAddress) throw new Error('the module was not deployed')
    await obey(contractAddress)
    const manifestFile = path.join(world.folder, 'released.json')
    if (!manifest.governance) throw new Error('no governance')
    writeManifest(manifestFile, {
      ...manifest,
      governance: { ...manifest.governance, nvm: getAddress(contractAddress) },
    })
    nvm = nvmCommands({ url: world.url, manifestFile })
  })
  after(() => world?.stop())

  /** The Safe takes calls of the released module too, by a decision of today's. */
  async function obey(module: Address) {
    const today = nvmCommands(world)
    const calls = path.join(world.folder, 'obey.json')
    await writeFile(
      calls,
      JSON.stringify([
        { contract: 'Safe', function: 'setModuleGuard', args: [zeroAddress] },
        { contract: 'Safe', function: 'enableModule', args: [module] },
      ]),
    )
    const opening = ['open', '--seat', '0', '--calls', calls, '--reason', 'r']
    const decision = (await today.act(holder(0), ...opening)).effects.decisionId
    for (const seat of [0, 1, 2, 3, 4]) await today.act(holder(seat), ...voting(decision, seat))
    await world.clock.moveBy(7 * DAY)
    await today.act(keeper, 'execute', '--decision', decision)
  }

  const voting = (decision: Hex, seat: number) => [
    ...['vote', '--decision', decision, '--seat', `${seat}`, '--choice', 'yes', '--reason', 'r'],
  ]
  const opened = async (): Promise<Hex> => {
    const pause = ['--contract', 'EvidenceRegistry', '--function', 'pause', '--args', `[${HOUR}]`]
    return (await nvm.act(holder(0), 'open', '--seat', '0', ...pause, '--reason', 'because')).effects.decisionId
  }

  it('decides through the commands of today', async () => {
    const decision = await opened()
    await nvm.act(holder(1), ...voting(decision, 1))
    const ballot = path.join(world.folder, 'ballot.json')
    const chain = ['--rpc', world.url, '--manifest', path.join(world.folder, 'released.json')]
    const signed = await nvm.run(
      [...voting(decision, 2), ...chain, '--export', ballot, '--key-env', 'THE_KEY'],
      holder(2),
    )
    expect(signed.status, signed.stderr).to.equal(0)
    await nvm.act(keeper, 'relay', ballot)
    expect((await nvm.act(keeper, 'execute', '--decision', decision)).events).to.include('EmergencyPaused')
    const shown = await nvm.look('show')
    expect(shown.emergencies[0]).to.include({ state: 'paused', resting: null })
    expect(shown.replacement).to.equal(null)
    expect(await nvm.read('show')).to.match(/next pause +possible from/)
    expect((await nvm.look('seats')).seats).to.have.length(6)
  })

  it('says what else helps where it lacks a function', async () => {
    const decision = await opened()
    const { timestamp } = await world.rpc.client.getBlock()
    const later = (days: number) => new Date((Number(timestamp) + days * 24 * HOUR) * 1000).toISOString().slice(0, 10)
    const cases: [string[], RegExp][] = [
      [[...voting(decision, 3), '--until', later(3), '--export', path.join(world.folder, 'x.json')], /without --until/],
      [['withdraw', '--decision', decision, '--seat', '3'], /Vote with `nexus nvm vote` before/],
      [
        [
          ...['replace-lost', path.join(world.folder, 'lost.json'), '--seat', '4'],
          ...['--owner', keeper.address, '--term-ends', later(300)],
        ],
        /five seats can replace the key/,
      ],
      [['still-here', '--seat', '3'], /four seats cannot replace a holder here/],
      [['stand-in', '--seat', '3', '--name', keeper.address], /you need no stand-in/],
    ]
    for (const [args, message] of cases) {
      const refused = await nvm.refused(holder(3), ...args)
      expect(refused, args[0]).to.include({ status: 2, code: 'older-nvm' })
      expect(refused.message).to.match(message)
    }
  })
})

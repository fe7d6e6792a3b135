/** A developer follows docs/how-to/oracle.md with the installed package. The practice world's publisher plays her API. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { type Address, createWalletClient, getAddress, type Hex, http, parseAbi, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { readSteps } from '../more/guide/pages.ts'
import { useReader } from '../more/guide/suite.ts'

const PAGE = 'docs/how-to/oracle.md'
/** The API never has a row for this day of January. */
const MISSING_DAY = 16
const parcelsOn = (day: number) => 39 + day * day
const abi = parseAbi(['function checkedWad(address feed, uint256 heartbeatSeconds) view returns (int256)'])

describe("a developer's own API", () => {
  const reader = useReader()
  const at = (name: string) => path.join(reader().folder, name)
  let consumer: Address
  let feed: Address

  function type(command: string): string {
    const { status, stdout } = reader().type(command)
    expect(status, stdout).to.equal(0)
    return stdout.trim()
  }
  function openWallet() {
    const account = privateKeyToAccount(type('echo $DONOR_KEY') as Hex) // the world's keys are hex
    // Commands block this process, so it would not notice that an idle connection has closed.
    const transport = http(type('echo $NEXUS_RPC'), { fetchOptions: { headers: { connection: 'close' } } })
    return createWalletClient({ account, transport }).extend(publicActions)
  }
  function publish(): void {
    const days = Array.from({ length: 31 }, (_, n) => n + 1).filter(day => day !== MISSING_DAY)
    const data = days.map(day => ({ day: `2027-01-${`${day}`.padStart(2, '0')}`, parcels: parcelsOn(day) }))
    writeFileSync(at('world/tables/parcels.json'), JSON.stringify({ data }))
  }
  async function expectValueOf(day: number): Promise<void> {
    const args = [feed, BigInt(30 * DAY)] as const
    const wad = await openWallet().readContract({ address: consumer, abi, functionName: 'checkedWad', args })
    expect(wad, `the value of day ${day}`).to.equal(BigInt(parcelsOn(day)) * 10n ** 18n)
  }
  const waitUntilNoon = (day: number, more = '') => type(`nexus clock 2027-01-${day}T12:00:00Z --wait ${more}`)
  const show = () => JSON.parse(type(`nexus feed show --address ${feed} --rounds 99 --json`))

  it('reaches her contract in six commands', async () => {
    expect(readSteps(PAGE).filter(({ kind }) => kind === 'type')).to.have.length(6)
    await reader().follow(`${PAGE}#Start a network`)
    publish()
    await reader().follow(`${PAGE}#Add the feed`)
    feed = getAddress(JSON.parse(reader().read('network.lock.json')).feeds.parcels.contract)
    const { bytecode } = JSON.parse(readFileSync('test/generated/artifacts/FeedConsumers.json', 'utf8'))
    const wallet = openWallet()
    const hash = await wallet.deployContract({ abi, bytecode, chain: null })
    consumer = getAddress((await wallet.waitForTransactionReceipt({ hash })).contractAddress ?? '')
    await expectValueOf(9)
  })

  it('gives a new value on six days in a row, while newer ones can still be disputed', async () => {
    for (const day of [13, 14, 15, 16, 17, 18]) {
      waitUntilNoon(day)
      await expectValueOf(day - 3)
    }
    expect(show().waiting).to.include({ state: 'anchored', from: '2027-01-17T00:00:00Z' })
  })

  it('outlasts a missing day, and catches up after the API was down and the node slept', async () => {
    rmSync(at('world/tables/parcels.json'))
    waitUntilNoon(19, '--ignore-stuck --timeout 20')
    await expectValueOf(MISSING_DAY - 1)
    type('nexus clock 2027-01-22T06:00:00Z')
    publish()
    waitUntilNoon(25)
    await expectValueOf(22)
    const earlier: { value: string }[] = show().earlier
    const days = [21, 20, 19, 18, 17, 15, 14, 13, 12, 11, 10, 9]
    expect(earlier.map(({ value }) => Number(value))).to.deep.equal(days.map(parcelsOn))
  })

  it('was measured by two observatories that never raced', () => {
    expect(reader().read('.node.log')).to.include('pack sealed').and.not.include('pack refused')
  })

  it('refuses an edited feed and a wrong feed file, and ends a feed that she removes', () => {
    const file = JSON.parse(reader().read('network.json'))
    const write = (feeds: object) => writeFileSync(at('network.json'), JSON.stringify({ ...file, feeds }))
    expect(JSON.parse(type('nexus deploy plan --json')).changes).to.deep.equal([])
    write({ parcels: { ...file.feeds.parcels, decimals: 2 } })
    expect(reader().type('nexus deploy plan').stdout).to.include('decimals cannot change').and.include(feed)
    const window = { from: '2027-01-01T00:00:00Z', to: '2027-01-02T00:00:00Z' }
    const settings = { observatory: { jobs: [{ name: 'once', feedFile: 'once.json', window }] } }
    writeFileSync(at('once.json'), '{}')
    writeFileSync(at('network.json'), JSON.stringify({ ...file, settings }))
    expect(reader().type('nexus deploy plan').stdout).to.match(/cannot use .*once\.json: .*model/)
    write({})
    expect(type('nexus deploy apply --yes')).to.include('stop measuring the feed parcels')
    expect(reader().read(`node/${file.operators[0].name}/relayer.json`)).to.not.include('parcels')
  })
})

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { readManifest } from '@nexus/chain/manifest'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { runLayout } from '@nexus/practice/local/layout'
import { localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { type Address, erc20Abi, zeroHash } from 'viem'
import { releaseNamed } from '../../releases/releases.ts'
import { layRunFolder } from '../../releases/run-folder.ts'
import { nexus } from '../../support/nexus.ts'

const DAY = 86_400
const PAYEE: Address = '0x000000000000000000000000000000000000bEEF'
const everybody = Object.values(accounts)
  .flat()
  .filter(one => 'address' in one)

describe('the rail of the third release', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-release-'))
  const layout = runLayout(folder)
  let chain: LocalChain
  before(async () => {
    await layRunFolder(releaseNamed('v3'), folder)
    chain = await spawnLocalChain({ journal: layout.journal })
  })
  after(async () => {
    await chain?.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  const attempt = ({ privateKey }: Account, ...args: string[]) =>
    nexus([...args, '--json'], {
      cwd: folder,
      env: { KEY: privateKey, NEXUS_KEY_ENV: 'KEY', NEXUS_RPC: chain.url, NEXUS_MANIFEST: layout.manifest },
    })
  async function run(who: Account, ...args: string[]) {
    const { status, stdout, stderr } = await attempt(who, ...args)
    expect(status, `nexus ${args.join(' ')}: ${stderr}`).to.equal(0)
    return JSON.parse(stdout)
  }
  const send = (who: Account, ...args: string[]) => run(who, ...args, '--yes')

  it('says that it has no budget, and pays as before: by its votes and the consent of the NVM', async () => {
    const rpc = localRpc(chain.url)
    const clock = chainClock(rpc.request)
    const token = readManifest(layout.manifest).assets['nxUSD'] ?? expect.fail('no token')
    const rail = await run(accounts.keeper, 'rail', 'show')
    expect(rail).to.include({ isEarlierRelease: true, budget: null })
    expect(rail.proposals).to.have.length.above(0)
    const members: Account[] = rail.members.map(({ account }: { account: Address }) =>
      everybody.find(({ address }) => address === account),
    )
    const [proposer = expect.fail('no member')] = members
    const spending = ['rail', 'spend', '--to', PAYEE, '--amount', '7 nxUSD', '--description', 'A gauge', '--yes']
    expect(JSON.parse((await attempt(proposer, ...spending)).stderr).code).to.equal('earlier-rail')

    await rpc.send(proposer, {
      address: token,
      abi: testStablecoinAbi,
      functionName: 'mint',
      args: [rail.treasury, 7n],
    })
    const calls = [{ contract: 'RailTreasury', function: 'pay', args: [token, PAYEE, '7', zeroHash] }]
    writeFileSync(path.join(folder, 'pay.json'), JSON.stringify(calls))
    const proposed = await send(proposer, 'rail', 'propose', '--calls', 'pay.json', '--description', 'A gauge')
    const { proposalId } = proposed.effects
    await clock.moveBy(rail.settings.votingDelaySeconds + 1)
    for (const member of members.slice(0, Math.floor(members.length / 2) + 1))
      await send(member, 'rail', 'vote', proposalId, 'for')
    await clock.moveBy(rail.settings.votingPeriodSeconds)
    await send(proposer, 'rail', 'queue', proposalId)

    await run(proposer, 'rail', 'consent', proposalId, '--reason', 'It is needed', '--out', 'consent.json')
    const [opener = expect.fail('no seat')] = accounts.seats
    const opened = await send(opener, 'nvm', 'open', '--seat', '0', '--calls', 'consent.json', '--reason', 'Needed')
    const decision = ['--decision', opened.effects.decisionId]
    for (const [n, seat] of accounts.seats.slice(0, 4).entries())
      await send(seat, 'nvm', 'vote', ...decision, '--seat', `${n}`, '--choice', 'yes', '--reason', 'Needed')
    await clock.moveBy(3 * DAY)
    await send(proposer, 'nvm', 'execute', ...decision)
    await send(proposer, 'rail', 'execute', proposalId)
    const balanceOf = { address: token, abi: erc20Abi, functionName: 'balanceOf', args: [PAYEE] } as const
    expect(await rpc.client.readContract(balanceOf)).to.equal(7n)
  })
})

/** Today's code takes over a release's networks of one system each, which `alone.ts` recorded. */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { localRpc } from '@nexus/practice/local/rpc'
import { version } from '@nexus/runtime/version'
import { expect } from 'chai'
import { erc20Abi, getAddress } from 'viem'
import { releaseNamed } from '../releases.ts'
import type { Part } from './files.ts'
import { expectRecordedReports, FAUCET, usd } from './observe.ts'
import { type Opened, openPart } from './open.ts'

/** Opens a kept folder for a suite, and closes it afterwards. */
export function usePart(release: string, part: Part): () => Opened {
  let opened: Opened
  before(async () => {
    opened = await openPart(releaseNamed(release), part)
  })
  after(() => opened?.close())
  return () => opened
}

/** Opens a network of one system for a suite, and checks that today's code reads it as the release did. */
export function useNetwork(release: string, part: Part): () => Opened {
  const network = usePart(release, part)

  it('says the same as that release did', () => expectRecordedReports(network()))

  it('is as its network file says', async () => {
    expect(await network().run('deploy plan', 'ADMIN')).to.deep.nested.include({ permanent: [], 'cost.feesWei': '0' })
  })
  return network
}

/** Runs `deploy apply` as the admin. The site's pages count as current, because building them costs more than all else. */
export function applyNetwork({ folder, read, run }: Opened) {
  const lock = { ...JSON.parse(read('network.lock.json')), pages: version }
  writeFileSync(path.join(folder, 'network.lock.json'), JSON.stringify(lock))
  return run<{ done: string[]; left: { changes: string[]; waits: string[] } }>('deploy apply --yes', 'ADMIN')
}

/** Reads what a wallet, such as `$WELLS`, has beyond the dollars that the practice world gave it. */
export async function readGain({ expand }: Opened, wallet: string): Promise<bigint> {
  const balance = await localRpc(expand('$NEXUS_RPC')).client.readContract({
    address: getAddress(expand('$TOKEN')),
    abi: erc20Abi,
    functionName: 'balanceOf',
    args: [getAddress(expand(wallet))],
  })
  return balance - usd(FAUCET)
}

/**
 * Makes the round's matches final, and pays both milestones.
 * @param wallets of the projects, in their order
 * @returns what each project has received
 */
export async function payProjects(network: Opened, wallets: readonly string[]): Promise<bigint[]> {
  await network.run('round push terms.json --yes', 'ANA')
  for (const project of wallets.keys()) {
    await network.run(`round release terms.json ${project} --milestone 2 --reason Done --yes`, 'MAYOR')
    await network.run(`round collect terms.json ${project} --yes`, 'ANA')
  }
  return Promise.all(wallets.map(wallet => readGain(network, wallet)))
}

/** Runs the node until the feed has recorded the two signed periods and the next one, with the values of the user's API. */
export async function expectNextPeriod(network: Opened): Promise<void> {
  await network.startNode()
  const { events } = await network.run<{ events: { text: string }[] }>('clock 2027-01-15T12:00:00Z --wait')
  const recorded = events.flatMap(({ text }) => /recorded for (\S+: \d+)/.exec(text)?.[1] ?? [])
  expect(recorded).to.deep.equal(['2027-01-10: 139', '2027-01-11: 160', '2027-01-12: 183'])
  expect(await network.run('feed show --address $FEED')).to.nested.include({ 'latest.value': '183.00000000' })
}

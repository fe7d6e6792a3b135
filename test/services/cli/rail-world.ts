import { writeFile } from 'node:fs/promises'
import { testStablecoinAbi } from '@nexus/chain/abi/TestStablecoin'
import { formatUtcSeconds } from '@nexus/kit/time'
import { accounts } from '@nexus/practice/local/accounts'
import { handOver } from '@nexus/practice/local/governance/hand-over'
import { runLayout } from '@nexus/practice/local/layout'
import { suite } from '@nexus/practice/local/suite'
import { expect } from 'chai'
import { type Address, erc20Abi, keccak256 } from 'viem'
import { startRecords } from './records.ts'

export const UNIT = 10n ** 6n
export const HOUR = 3_600
export const DAY = 24 * HOUR
const { holders, operators, seats } = accounts
const [ana, ben] = holders

export const railFile = {
  name: 'River Town',
  metadataURI: 'https://river.example/dao.json',
  timelockDelaySeconds: DAY,
  reason: 'ward chairs',
  founders: [ana.address, ben.address],
  voting: {
    delaySeconds: HOUR,
    periodSeconds: DAY,
    lateQuorumSeconds: HOUR,
    quorumPercent: 40,
    superQuorumPercent: 80,
    proposalThreshold: '1',
  },
}

export const terms = {
  version: 1,
  feed: {
    model: 'dry-spell',
    modelVersion: '1.2.0',
    params: { days: 10 },
    datasetVersion: '2018',
    decimals: 1,
    source: { adapter: 'csv', dataset: 'village-rain', options: {} },
    uncertainty: null,
  },
  xDecimals: 1,
  formula: { rounding: 'down', knots: [{ x: '5 mm', below: '100 %', at: '100 %', above: '0 %' }] },
  coverAssets: '1',
  window: { from: '2018-03-11T00:00:00Z', to: '2018-03-21T00:00:00Z' },
  minEql: 1,
  waitingSeconds: DAY,
  reportingDeadline: '2018-10-01T00:00:00Z',
}

/** A network with operators and an NVM, on which rails of two members are opened and run by commands. */
export async function startRails(start: string) {
  const world = await startRecords({ start })
  const { rpc, clock, file, act, look } = world
  await suite(rpc, world.manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
  const { manifest } = await handOver({ rpc, manifest: world.manifest, clock, layout: runLayout(file('.')) })
  for (const { address: to } of seats) {
    const hash = await rpc.walletOf(ana).sendTransaction({ to, value: 10n ** 18n })
    await rpc.client.waitForTransactionReceipt({ hash })
  }
  const asset = manifest.assets['nxUSD']
  if (!asset) throw new Error('nothing was deployed')

  async function save(name: string, content: unknown): Promise<string> {
    await writeFile(file(name), typeof content === 'string' ? content : JSON.stringify(content))
    return file(name)
  }
  let decisions = 0
  /** Four seats pass the calls that a command prints. @returns the decision as they read it */
  async function decide(...args: string[]): Promise<string> {
    const prepared = await world.nexus(ana, ...args, ...world.on)
    expect(prepared.status, prepared.stderr).to.equal(0)
    const open = ['--seat', '0', '--calls', await save('decision.json', prepared.stdout)]
    const opened = await act(seats[0] ?? ana, 'nvm', 'open', ...open, '--reason', `Decision ${++decisions}`)
    const decision = ['--decision', opened.json().effects.decisionId]
    const text = await world.read('nvm', 'show', ...decision)
    for (const [n, seat] of seats.slice(0, 4).entries())
      await act(seat, 'nvm', 'vote', ...decision, '--seat', `${n}`, '--choice', 'yes', '--reason', 'Agreed')
    await clock.moveBy(3 * DAY)
    await act(ana, 'nvm', 'execute', ...decision)
    await clock.moveBy(60)
    return text
  }
  /** The commands of one rail. */
  function railNumber(id: number) {
    const of = ['--rail', `${id}`]
    let drafts = 0
    const draft = () => [...of, '--description', `Draft ${++drafts}`, '--out', file('proposal.json')]
    const proposal = async (proposalId: string) =>
      (await look('rail', 'show', `${id}`, '--proposal', proposalId)).json()
    const propose = async (...args: string[]): Promise<string> =>
      (await act(ana, 'rail', ...args, ...draft())).json().effects.proposalId
    async function queue(proposalId: string): Promise<void> {
      await clock.moveBy(HOUR + 1)
      for (const member of [ana, ben]) await act(member, 'rail', 'vote', proposalId, 'for', ...of)
      await act(ana, 'rail', 'queue', proposalId, ...of)
      await clock.moveBy(DAY + 1)
    }
    const execute = (proposalId: string) => act(ana, 'rail', 'execute', proposalId, ...of)
    return {
      of,
      proposal,
      propose,
      queue,
      execute,
      show: async () => (await look('rail', 'show', `${id}`)).json(),
      /** Takes a proposal to its execution, without the NVM. @returns what the members read of each call */
      async pass(...args: string[]): Promise<string[]> {
        const proposalId = await propose(...args)
        const { track, calls } = await proposal(proposalId)
        expect(track).to.equal('rail alone')
        await queue(proposalId)
        await execute(proposalId)
        return calls.map(({ words }: { words: string }) => words)
      },
      /** @returns why the proposal is refused before the vote */
      async refused(...args: string[]): Promise<{ code: string; message: string }> {
        const sending = ['--key-env', 'THE_KEY', '--yes', '--json']
        const ran = await world.nexus(ana, 'rail', ...args, ...draft(), ...world.on, ...sending)
        expect(ran.status, ran.stdout).not.to.equal(0)
        return ran.error()
      },
    }
  }
  return {
    ...world,
    asset,
    manifest,
    save,
    decide,
    railNumber,
    inDays: async (days: number) => formatUtcSeconds((await clock.nowSeconds()) + days * DAY),
    mint: (to: Address, whole: bigint) =>
      rpc.send(ana, { address: asset, abi: testStablecoinAbi, functionName: 'mint', args: [to, whole * UNIT] }),
    balance: (account: Address) =>
      rpc.client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [account] }),
  }
}
export type RailsWorld = Awaited<ReturnType<typeof startRails>>
export type RailCommands = ReturnType<RailsWorld['railNumber']>

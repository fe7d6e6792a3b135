import { randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { writeManifest } from '@nexus/chain/manifest'
import { approveCall } from '@nexus/chain/token'
import { openNetwork } from '@nexus/cli/shared/network'
import type { Call } from '@nexus/governance/call'
import { roleId } from '@nexus/governance/powers/roles'
import { batchOf } from '@nexus/governance/safe'
import { planSafeStep, requireSafe } from '@nexus/governance/signing/safe-step'
import { executeRailProposal } from '@nexus/lib/actions/execute-rail-proposal'
import { mined, placed, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { type Address, bytesToBigInt, encodeFunctionData, erc20Abi, getAddress, zeroHash } from 'viem'
import { planAsOwner } from '../../../services/cli/src/shared/safe.ts'
import { type DeployNexusReturnType, deployNexus } from '../../../services/lib/src/testing/deploy-nexus.ts'
import { shows } from '../../more/guide/pages.ts'
import { keyAt, type NetworkFolder, openNetworkFolder, person, startBareChain } from '../../support/growing-network.ts'
import { nexus } from '../../support/nexus.ts'
import { connectPerson, createOwnedSafe, type OwnedSafe } from '../../support/owned-safe.ts'
import { readSection } from '../../support/page-section.ts'
import type { PlainNode } from '../../support/plain-node.ts'
import { startEndpoint } from '../lib/sending/cases.ts'

const UNIT = 10n ** 6n
/** The page's people, in the order of their keys. Ana, Ben and Cem also own the Safe. */
const PEOPLE = ['ADMIN', 'ANA', 'BEN', 'CEM', 'CLERK', 'MAYOR', 'WELLS', 'STORE', 'ANYONE', 'PUMPS']
const OWNERS: Record<string, number> = { '# One owner': 1, '# Another owner': 2 }
const failure = (work: Promise<unknown>) =>
  work.then(
    () => 'it succeeded',
    (error: Error) => error.message,
  )

function readBlocks(page: string, heading: string, language = 'sh'): string[] {
  const parts = readSection(`docs/how-to/${page}.md`, heading).split('```')
  const blocks = parts.filter(part => part.startsWith(`${language}\n`))
  return blocks.map(part => part.slice(language.length).replace(/^ +/gm, '').trim())
}

describe('rounds and rails without seats, by their pages (long)', () => {
  let chain: PlainNode
  let wiring: Wiring
  let folder: NetworkFolder
  let safe: OwnedSafe
  let network: DeployNexusReturnType
  const names: Record<string, string> = Object.fromEntries(PEOPLE.map((name, n) => [name, person(n).address]))
  const [openingAsSafe = ''] = readBlocks('rounds', 'On a real network')

  const fill = (text = '') => text.replace(/\$([A-Z_]+)/g, (_, name: string) => names[name] ?? expect.fail(name))
  const send = (line: string, signer: number) => folder.run(`${fill(line).replace(/(\d=)"/g, '"$1')} --yes`, signer)
  const lastHex = (text: string) => `${text.match(/0x\w+/g)?.at(-1)}`
  const balance = async (name: string) =>
    (await wiring.client.readContract({
      address: network.token,
      abi: erc20Abi,
      functionName: 'balanceOf',
      args: [getAddress(fill(name))],
    })) / UNIT

  /** Types blocks of a page, and plays the practice world's `as` and `fill`. @returns what the commands printed */
  async function paste(...blocks: (string | undefined)[]): Promise<string> {
    let signer = 0
    const printed: string[] = []
    let opening: string | undefined
    for (const line of blocks.join('\n').split(/\n|; /)) {
      const [word = '', name = ''] = line.split(' ')
      const [, text, file] = /^echo "(.*)" > (.*)/.exec(line) ?? []
      if (word === '#') signer = OWNERS[line] ?? expect.fail(line)
      else if (word === 'as') signer = PEOPLE.indexOf(name)
      else if (word === 'fill') writeFileSync(folder.at(name), fill(readFileSync(folder.at(name), 'utf8')))
      else if (file) writeFileSync(folder.at(file), `${text}\n`)
      else if (word.endsWith('=…')) names[word.slice(0, -2)] = lastHex(printed.at(-1) ?? '')
      else if (line.endsWith(' --yes') || line.includes(' --safe '))
        printed.push(await send(line.replace(/^nexus | --yes$/g, ''), signer))
      else printed.push(await folder.run(fill(line.replace('nexus ', ''))))
      if (line.includes('nexus round open ')) opening = printed.at(-1)
    }
    if (opening) names['ROUND'] = lastHex(opening)
    return printed.join('\n')
  }
  /** Types a section's commands, and expects the output that it shows. */
  async function follow(page: string, heading: string): Promise<void> {
    const printed = await paste(...readBlocks(page, heading))
    const shown = readBlocks(page, heading, 'text').flatMap(block => block.split('\n'))
    expect(shows(printed, shown), `${printed}\nThe page shows:\n${shown.join('\n')}`).to.equal(true)
  }
  /** As Safe's app sends a file of its Transaction Builder. */
  function sendBatch(file: string) {
    const calls: Call[] = folder.read(file).calls.map((one: Call) => ({ ...one, value: 0n }))
    const { address: to } = placed(safeArtifact('libraries/MultiSendCallOnly.sol/MultiSendCallOnly'))
    return safe.execute({ to, value: 0n, data: batchOf(calls) }, { operation: 1 })
  }
  /** The endpoint goes down once it has passed on a transaction. @param skips so many go through before it */
  async function interrupt(words: string[], signer: number, skips = 0) {
    const endpoint = await startEndpoint(chain.url)
    void endpoint.arm({ answer: 'lost', goesDown: true, skips })
    const env = { ...folder.env, KEY: keyAt(signer), NEXUS_RPC: endpoint.url, NEXUS_RECEIPT_TIMEOUT: '0.001' }
    const ran = await nexus([...words.map(word => fill(word)), '--yes'], { cwd: folder.at('.'), env }).finally(
      endpoint.close,
    )
    expect(ran.status, ran.stderr).to.equal(75)
  }

  before(async () => {
    chain = await startBareChain()
    wiring = connectPerson(chain.url, 0)
    network = await deployNexus(wiring.wallet, { systems: ['rounds', 'rails'] })
    safe = await createOwnedSafe(wiring, [1, 2, 3])
    names['SAFE'] = safe.address
    for (const role of ['FUNDING_ROUNDS', 'CONSENTING'] as const) {
      const data = encodeFunctionData({
        abi: accessManagerAbi,
        functionName: 'grantRole',
        args: [roleId(role), safe.address, 0],
      })
      await mined(wiring, role, { to: network.manifest.accessManager, data })
    }
    for (const to of [safe.address, ...[1, 2, 3].map(n => person(n).address)] satisfies Address[]) {
      const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [to, 10_000n * UNIT] })
      await mined(wiring, 'money', { to: network.token, data })
    }
    folder = await openNetworkFolder(chain)
    writeManifest(folder.at('manifest.json'), network.manifest)
  })
  after(async () => {
    folder?.remove()
    await chain?.stop()
  })

  it('opens and funds a round in one transaction of a Safe', async () => {
    await paste(readBlocks('rounds', 'Open the round')[0])
    writeFileSync(folder.at('terms.json'), fill(readBlocks('rounds', 'Open the round', 'json')[0]))
    await paste(openingAsSafe)
    expect([await balance('$ROUND'), await balance('$SAFE'), await safe.read('nonce')]).to.deep.equal([
      5_000n,
      5_000n,
      1n,
    ])
    // A second round would have another address, so its batch differs.
    expect(await failure(paste(openingAsSafe))).to.include('add --again')
  })

  it('opens no round whose gate is another contract', async () => {
    for (const gate of [network.token, safe.address]) {
      folder.write('wrong.json', { ...folder.read('terms.json'), gate })
      expect(await failure(send('round open wrong.json --fund "1 nxUSD"', 0))).to.include('another kind of contract')
    }
  })

  it('names the field of a time with an offset', async () => {
    folder.write('wrong.json', { ...folder.read('terms.json'), reviewUntil: '2027-03-31T00:00:00-05:00' })
    expect(await failure(send('round open wrong.json', 0))).to.include('wrong.json: reviewUntil: ')
  })

  it('pays once, whichever owners repeat their commands', async () => {
    const fund = 'round fund $ROUND "600 nxUSD" --safe $SAFE'
    expect(await failure(send(fund, 8))).to.include('is no owner')
    await interrupt(['round', 'fund', '$ROUND', '600 nxUSD', '--safe', '$SAFE'], 1)
    const resumed = await send(fund, 1)
    expect(resumed).to.include('has not made the calls yet')
    const joining = `${fund} --safe-tx ${lastHex(resumed)}`
    expect(await send(fund, 1)).to.include('has 1 of 2 approvals')
    expect(await failure(send(joining.replace('"600', '"700'), 2))).to.include('other-safe-transaction')
    await send(joining, 2)
    expect(await failure(send(`${joining} --unsigned again.json`, 2))).to.include('would pay again')
    for (const owner of [1, 2, 3]) expect(await failure(send(fund, owner))).to.include('add --again')
    await send(`${fund} --again`, 1)
    for (const line of [joining, fund]) expect(await failure(send(line, 3))).to.include('other-safe-transaction')
    expect(await balance('$ROUND')).to.equal(5_600n)
  })

  it('refuses calls that the next owner could not plan', async () => {
    const opened = await openNetwork({ rpc: chain.url, manifest: folder.at('manifest.json') })
    const planning = planAsOwner({ network: opened, account: person(1), abi: [] }, safe.address, {}, async () => ({
      calls: [{ label: 'salted', ...approveCall(network.token, safe.address, bytesToBigInt(randomBytes(16))) }],
      effects: {},
      text: '',
    }))
    expect(await failure(planning)).to.include('add --unsigned FILE')
  })

  it('refuses a Safe before version 1.3, whose hash of a transaction names no chain', async () => {
    const opened = await openNetwork({ rpc: chain.url, manifest: folder.at('manifest.json') })
    const client = opened.client.extend(() => ({ readContract: async () => zeroHash as never })) // it reads only the hash
    const step = planSafeStep({ ...opened, client }, await requireSafe(opened, safe.address), {
      calls: [{ to: network.token, value: 0n, data: '0x' }],
      sender: person(1).address,
      expected: undefined,
    })
    expect(await failure(step)).to.include('no Safe of version 1.3 or later')
  })

  it("exports for Safe's app, and funds no round that was opened while the owners signed", async () => {
    await send('round fund $ROUND "400 nxUSD" --safe $SAFE --unsigned fund.json', 8)
    await sendBatch('fund.json')
    await send('round open terms.json --fund "900 nxUSD" --safe $SAFE --unsigned open.json', 8)
    const other = lastHex(await send('round open terms.json --fund "7 nxUSD" --again', 0))
    expect(await failure(sendBatch('open.json'))).to.match(/revert/i)
    expect([await balance('$ROUND'), await balance(other)]).to.deep.equal([6_000n, 7n])
    names['OTHER'] = other
  })

  it('prints calls by which the admin funds a round', async () => {
    const calls = JSON.parse(await send('round fund $OTHER "3 nxUSD" --as-calls', 8))
    for (const call of calls) await mined(wiring, 'a printed call', call)
    expect(await balance('$OTHER')).to.equal(10n)
  })

  it('pays again only with --again, if one owner is enough', async () => {
    const single = await createOwnedSafe(wiring, [1, 2])
    await single.execute(single.own('changeThreshold', 1n))
    const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [single.address, 9n * UNIT] })
    await mined(wiring, 'money', { to: network.token, data })
    const fund = `round fund $OTHER "2 nxUSD" --safe ${single.address}`
    await send(fund, 1)
    expect(await failure(send(fund, 2))).to.include('add --again')
    await send(`${fund} --again`, 2)
    expect(await balance(single.address)).to.equal(5n)

    // The first owner's run ends after its mark. The second sees no payment in the Safe's history, and makes it.
    const once = fund.replace('"2', '"1')
    await interrupt(['round', 'fund', '$OTHER', '1 nxUSD', '--safe', single.address], 1)
    await send(`${once} --again`, 2)
    expect(await failure(send(once, 1))).to.include('has sent another transaction since')
    expect(await balance(single.address)).to.equal(4n)
    await send(`${once} --again`, 1)
    expect(await balance(single.address)).to.equal(3n)
  })

  it('funds once after an interruption, also if the terms were copied or edited', async () => {
    const [terms, before] = [folder.read('terms.json'), await balance('$ADMIN')]
    const open = (file: string) => send(`round open ${file} --fund "5 nxUSD"`, 0)
    const words = ['round', 'open', 'own.json', '--fund', '5 nxUSD']
    for (const file of ['own.json', 'copy.json']) folder.write(file, { ...terms, capBps: 7_000 })
    await interrupt(words, 0)
    expect(await failure(open('copy.json --again'))).to.include('unfinished-run')
    const round = lastHex(await open('own.json'))
    expect(await balance(round)).to.equal(5n)
    expect(await failure(open('copy.json')))
      .to.include('already-opened')
      .and.include(round)

    folder.write('own.json', { ...terms, capBps: 6_000 })
    await interrupt(words, 0, 1)
    folder.write('own.json', { ...terms, capBps: 5_000 })
    expect(await failure(open('own.json')))
      .to.include('input-changed')
      .and.include('fundPool')
    expect(before - (await balance('$ADMIN'))).to.equal(10n)
  })

  it('pays out a round that the admin opens, with the numbers of the page', async () => {
    folder.write('terms.json', { ...folder.read('terms.json'), metadataURI: 'data:,Second%20round' }) // a Safe has used the others
    await paste(readBlocks('rounds', 'Open the round')[1])
    const before = await balance('$ADMIN')
    expect(await failure(paste(readBlocks('rounds', 'Open the round')[1]))).to.include('already-opened')
    expect(await balance('$ADMIN')).to.equal(before)
    for (const heading of ['Accept projects', 'Take donations', 'Pay out']) await follow('rounds', heading)
    expect([await balance('$WELLS'), await balance('$STORE'), await balance('$ROUND')]).to.deep.equal([
      4_048n,
      1_145n,
      0n,
    ])
  })

  it("takes a Safe's donation, and returns to the Safe what a cap leaves over", async () => {
    const dates = {
      applyUntil: '2027-04-08',
      contributeFrom: '2027-04-10',
      contributeUntil: '2027-04-24',
      reviewUntil: '2027-04-30',
    }
    folder.write('terms.json', { ...folder.read('terms.json'), ...dates, capBps: 4_500 })
    await paste(openingAsSafe.replaceAll('5000', '1000'), ...readBlocks('rounds', 'Accept projects'))
    await folder.run('clock 2027-04-10')
    await send('round give $ROUND 0="40 nxUSD"', 1)
    // A single donor draws no match, so a second one gives too: the Safe, which can sign no permit.
    const attestation = lastHex(await send('round attest terms.json $SAFE --person 1045', 4))
    await send(`round give $ROUND 0="10 nxUSD" --attestation ${attestation} --safe $SAFE --unsigned gift.json`, 8)
    await sendBatch('gift.json')
    await folder.run('clock 2027-04-30')
    for (const line of ['push $ROUND', 'collect $ROUND 0', 'refund-pool $ROUND $SAFE']) await send(`round ${line}`, 8)
    // The cap is 450, of which the first milestone is 270. The Safe had 4,000 before this round.
    expect([await balance('$WELLS'), await balance('$SAFE')]).to.deep.equal([4_048n + 50n + 270n, 4_000n - 10n - 450n])
  })

  it("pays from a rail, and changes its budget with the admin's consent (deep)", async () => {
    writeFileSync(folder.at('rail.json'), `${readBlocks('rails', 'Open a rail', 'json')[0]}`)
    const [voting, consenting, executing] = readBlocks('rails', 'Change the budget')
    await follow('rails', 'Open a rail')
    const readGift = async (amount: string) =>
      (
        await nexus(['rail', 'fund', '--amount', amount, '--dry-run'], {
          cwd: folder.at('.'),
          env: { ...folder.env, KEY: keyAt(0) },
        })
      ).stderr
    expect(await readGift('3000 nxUSD')).to.include('This gives it once more. To go on anyway, add --again')
    expect(await readGift('300 nxUSD'))
      .to.include('Give 300 nxUSD')
      .and.not.include('once more')
    await folder.passDays(1 / 1_440) // a founder's vote counts from the second after the opening
    expect(await paste(...readBlocks('rails', 'Pay from the treasury'))).to.match(
      /holds +2500 nxUSD\n.*1500 nxUSD left/,
    )
    await paste(voting)
    expect(await balance('$PUMPS')).to.equal(500n)
    const shown = await folder.run('rail show --proposal budget.json')
    expect(shown).to.include('2 of 3 for, 0 against, 0 abstain; quorum 2').and.not.include('NVM')
    expect(await folder.run('duties')).to.include('needs the consent of the admin')
    expect(await failure(send('rail consent budget.json --reason mine', 1))).to.include('Only the admin')

    await send('rail consent budget.json --reason audited --safe $SAFE --unsigned consent.json', 8)
    await sendBatch('consent.json')
    await send('rail consent budget.json --reason doubts --withdraw', 0)
    await paste(consenting)
    const proposalId = BigInt(folder.read('budget.json').proposalId)
    expect(await failure(executeRailProposal(network.client, { manifest: network.manifest, proposalId }))).to.match(
      /^This proposal cannot be executed yet\. Its delay lasts until 2027-05-02/,
    )
    await paste(executing)
    expect(await folder.run('rail show'))
      .to.include('4000 nxUSD every 365 days')
      .and.include(': 1 vote, member since')
  })

  it('refuses a corrected proposal while the wrong one is open (deep)', async () => {
    async function propose(amount: string): Promise<string> {
      const words = ['rail', 'spend', '--to', fill('$PUMPS'), '--amount', amount, '--description', 'A new pump']
      const env = { ...folder.env, KEY: keyAt(1) }
      return (await nexus([...words, '--out', 'pump.json', '--yes'], { cwd: folder.at('.'), env })).stderr
    }
    const afterExecuted = await propose('1.5 nxUSD')
    expect(afterExecuted).to.include('1.5 nxUSD').and.not.include('stays open')
    const { proposalId } = folder.read('pump.json')
    expect(await propose('1500 nxUSD')).to.include(`first run \`nexus rail cancel ${proposalId}\`. To pay both`)
    expect(folder.read('pump.json')).to.include({ proposalId })
    await send(`rail cancel ${proposalId}`, 1)
  })
})

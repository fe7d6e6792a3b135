import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { planDocument } from '@nexus/actions/documents'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { readManifest } from '@nexus/chain/manifest'
import { competenceAt } from '@nexus/governance/credentials'
import { createCredential, parseCredential } from '@nexus/governance/identity/credential'
import { addProof, createSigningKey } from '@nexus/governance/identity/proof'
import { planComment } from '@nexus/governance/nips/comments'
import { planSubmission } from '@nexus/governance/nips/plan'
import { DAY, formatUtcSeconds, parseUtcSeconds } from '@nexus/kit/time'
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { createWalletClient, http, keccak256, stringToBytes, stringToHex, toHex, zeroHash } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { startCredentialPeer } from '../../support/credential-peer.ts'
import { nexus } from '../../support/nexus.ts'
import { type PlainNode, startPlainNode } from '../../support/plain-node.ts'

function person(name: string) {
  const key = keccak256(stringToHex(name))
  return { ...privateKeyToAccount(key), key }
}
type Person = ReturnType<typeof person>
const deployer = person('deployer')
const office = person('office')
const ana = person('ana')
const ben = person('ben')
const seats = Array.from({ length: 6 }, (_, n) => person(`seat ${n}`))

// The tests follow one network, so each needs those before it.
describe('credentials and NIPs on a network that `nexus deploy` makes (long)', () => {
  let folder: string
  let node: PlainNode
  const file = (name: string) => path.join(folder, name)
  const readJson = (name: string) => JSON.parse(readFileSync(file(name), 'utf8'))
  const network = () => ({ client: localRpc(node.url).client, manifest: readManifest(file('manifest.json')) })
  function save(name: string, content: unknown): string {
    writeFileSync(file(name), typeof content === 'string' ? content : JSON.stringify(content))
    return name
  }
  const attempt = (by: Person, line: string) =>
    nexus(line.split(' '), {
      cwd: folder,
      env: { ...process.env, KEY: by.key, NEXUS_KEY_ENV: 'KEY', NEXUS_RPC: node.url, NEXUS_MANIFEST: 'manifest.json' },
    })
  async function run(line: string, by = deployer): Promise<string> {
    const { status, stdout, stderr } = await attempt(by, line)
    expect(status, `nexus ${line}: ${stderr}`).to.equal(0)
    return stdout
  }
  const look = async (line: string) => JSON.parse(await run(`${line} --json`))
  const send = async (by: Person, line: string) => JSON.parse(await run(`${line} --yes --json`, by))
  async function refusal(by: Person, line: string): Promise<string> {
    const { status, stderr } = await attempt(by, `${line} --yes --json`)
    expect(status, stderr).to.be.oneOf([2, 3])
    return stderr
  }
  /** As a program of someone else would, without the checks of our commands. */
  async function sendCalls(account: Person, calls: readonly PlannedCall[]): Promise<void> {
    const wallet = createWalletClient({ account, transport: http(node.url) })
    for (const { address, abi, functionName, args } of calls) {
      const hash = await wallet.writeContract({ address, abi, functionName, args, chain: null })
      await node.client.waitForTransactionReceipt({ hash, pollingInterval: 20 })
    }
  }
  const skipDays = async (days: number) =>
    run(`clock ${formatUtcSeconds(Number((await node.client.getBlock()).timestamp) + days * DAY)}`)
  /** Four seats pass the calls of a command. @returns the decision as they read it */
  async function decide(line: string): Promise<string> {
    const calls = save('calls.json', await run(`${line} --as-calls`))
    const { effects } = await send(seats[0] ?? ana, `nvm open --seat 0 --calls ${calls} --reason sound`)
    const decision = `--decision ${effects.decisionId}`
    const shown = await run(`nvm show ${decision}`)
    for (const [n, seat] of seats.slice(0, 4).entries())
      await send(seat, `nvm vote ${decision} --seat ${n} --choice yes --reason sound`)
    await skipDays(3)
    await send(ana, `nvm execute ${decision}`)
    return shown
  }
  async function verdict(source: string | object): Promise<string> {
    const name = typeof source === 'string' ? source : save('shown.json', source)
    const { status, stdout, stderr } = await attempt(ben, `credential verify ${name} --json`)
    const found = JSON.parse(stdout || stderr).verdict
    expect(status, stderr).to.equal(found === 'valid' ? 0 : 3)
    return found
  }
  const state = async (id: number) => (await look(`nip show ${id}`)).state
  const submit = (version: string, text: string) =>
    `nip submit --spec gauges --spec-version ${version} --file ${save('nip.md', text)}`
  const TERMS = '--field instruments --until 2028-06-01 --reason trained'
  let held: string

  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-standards-'))
    const rich = [deployer, office, ana, ben, ...seats].map(({ address }) => address)
    node = await startPlainNode({ rich, blockTime: 3_600, startsAt: parseUtcSeconds('2027-02-01') })
    await node.request('evm_setIntervalMining', 0)
    await node.request('evm_setAutomine', true)
    await run('deploy --preset testnet --yes')
    await send(deployer, `credential issuer add ${office.address} --field instruments`)
  })
  after(async () => {
    await node?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('issues a file that a peer accepts, and records one that the peer has signed', async () => {
    const { manifest } = network()
    const did = `did:pkh:eip155:${manifest.chainId}:${ana.address}`
    ;[held] = (await send(office, `credential issue ${did} ${TERMS} --signing-key key.json`)).effects.files
    const peer = await startCredentialPeer()
    expect([await verdict(held), await peer.verify(readJson(held))]).to.deep.equal(['valid', true])
    expect(await run(`credential show ${held}`)).to.include(readJson('key.json').controller)
    expect(statSync(file('key.json')).mode & 0o077).to.equal(0)

    const CONTRACT = competenceAt(manifest).address
    save(
      'peer.json',
      await peer.issue({ CHAIN: `${manifest.chainId}`, CONTRACT, ISSUER: office.address, HOLDER: ben.address }),
    )
    expect(await verdict('peer.json')).to.equal('not-recorded')
    expect(await refusal(ben, 'credential record peer.json')).to.include('not-issuer')
    await send(office, 'credential record peer.json')
    expect(await verdict('peer.json')).to.equal('valid')
  })

  it('refuses a changed credential, and one that a stranger has signed', async () => {
    const { proof, ...unsigned } = readJson(held)
    const claims = { ...parseCredential(unsigned).claims, reasonHash: zeroHash }
    const key = createSigningKey()
    expect(await verdict({ ...unsigned, proof, name: 'Chief inspector' })).to.equal('bad-proof')
    expect(await verdict(addProof(unsigned, key, proof.created))).to.equal('bad-proof')
    expect(await verdict(createCredential(claims, key).document)).to.equal('not-recorded')
    expect(await verdict(createCredential({ ...claims, contract: ben.address }, key).document)).to.equal(
      'other-network',
    )
  })

  it('refuses a credential that says more than its record', async () => {
    const { claims } = parseCredential(readJson(held))
    const cases = [
      [{}, 'valid'],
      [{ level: 5 }, 'not-recorded'],
      [{ issuer: deployer.address }, 'not-recorded'],
      [{ validUntil: claims.validUntil + 1 }, 'not-recorded'],
      [{ validFrom: claims.validUntil - 1 }, 'not-yet-valid'],
    ] as const
    for (const [n, [change, expected]] of cases.entries()) {
      const holder = toHex(n + 1, { size: 20 })
      const holderDid = `did:pkh:eip155:${claims.chainId}:${holder}`
      const { document, fieldId, hash } = createCredential(
        { ...claims, holderDid, reasonHash: zeroHash, ...change },
        createSigningKey(),
      )
      const args = [holder, fieldId, claims.level, claims.validUntil, hash]
      await sendCalls(office, [{ ...competenceAt(network().manifest), label: 'issue', functionName: 'issue', args }])
      expect(await verdict(document), Object.keys(change).join()).to.equal(expected)
    }
  })

  it('follows a revocation, and the removal of an issuer', async () => {
    await refusal(ana, 'credential revoke peer.json --reason envy')
    await send(ben, 'credential revoke peer.json --reason retired')
    expect(await verdict('peer.json')).to.equal('revoked')
    expect(await refusal(office, 'credential record peer.json')).to.include('revoked')
    await send(deployer, `credential issuer remove ${office.address} --field instruments`)
    expect(await verdict(held)).to.equal('issuer-removed')
  })

  it('gives reviewers the text, and shows only comments that their authors signed', async () => {
    expect((await send(ana, `${submit('1.0.0', 'Read daily.')} --reason first`)).nipIds).to.deep.equal(['1'])
    expect((await send(ana, submit('1.0.0', 'Read daily.'))).sent).to.equal(false)
    expect(await refusal(ana, submit('1.0.0', 'Read never.'))).to.include('above 1.0.0')
    expect(await refusal(ana, submit('1.0.1', 'PK\u0003\u0004\u0000'))).to.include('not UTF-8 text')
    await send(ben, 'nip comment 1 vague')
    const { componentId } = await look('nip show 1 --out read.md')
    expect(readFileSync(file('read.md'), 'utf8')).to.equal('Read daily.')
    await sendCalls(ben, await planComment(network(), { ...ben, address: office.address }, componentId, 'forged'))
    await sendCalls(ben, await planDocument(network(), 'junk', stringToBytes(`{"about":"${componentId}"`)))
    expect((await run('nip show 1')).match(/0x\w+: ".*"/g)).to.deep.equal([
      `${ana.address}: "first"`,
      `${ben.address}: "vague"`,
    ])
  })

  it('counts no ratification before 14 days of review of the text', async () => {
    const draft = { specName: 'gauges', version: '9.0.0', text: stringToBytes('Late.'), uri: '' }
    const { calls } = await planSubmission(network(), ben.address, draft)
    await sendCalls(ben, calls.slice(1))
    await skipDays(13)
    expect(await refusal(deployer, 'nip ratify 1 --reason haste')).to.include('public review lasts until')
    await send(deployer, 'registry certify nip:gauges@1.0.0 --cl 1 --eql 1 --expires 2028-01-01 --reason haste')
    await skipDays(1)
    expect([await state(1), await state(2)]).to.deep.equal(['vote', 'no-text'])
    await sendCalls(ben, calls.slice(0, 1))
    expect(await state(2)).to.equal('review')
    await refusal(ana, 'nip ratify 1 --reason mine')
    await send(deployer, 'nip ratify 1 --reason sound')
    expect(await state(1)).to.equal('final')
    await refusal(ana, 'nip withdraw 2')
    await send(ben, 'nip withdraw 2 --reason late')
    expect(await state(2)).to.equal('withdrawn')
  })

  it('lets the institutions ratify the standards and a new version in one decision', async () => {
    const written = seats.map(({ address }, n) => ({ name: `seat ${n}`, owner: address, until: `2030-0${n + 1}-01` }))
    await send(
      deployer,
      `deploy hand-over ${save('seats.json', { version: 1, disputeBond: '500 nxUSD', seats: written })}`,
    )
    expect(await refusal(office, submit('0.9.0', 'Read weekly.'))).to.include('above 1.0.0')
    await send(office, submit('1.1.0', 'Read hourly.'))
    const { nipIds } = await send(deployer, 'nip submit-standards')
    await skipDays(14)
    expect(await decide(`nip ratify 3-${nipIds.at(-1)} --reason sound`))
      .to.include('ratification')
      .and.include(`ratify NIP 3: gauges 1.1.0, by ${office.address}`)
    expect([(await look('nip versions gauges')).inForce, await state(1)]).to.deep.equal(['1.1.0', 'superseded'])
    expect(await look('nip list --state final')).to.have.length(nipIds.length + 1)
    await run(`nip show ${(await look('nip versions standards/aep')).versions[0].nipId} --out aep.md`)
    expect(readFileSync(file('aep.md'))).to.deep.equal(readFileSync('standards/aep.md'))
  })

  it('lets credentials and ratifications expire', async () => {
    await skipDays(730)
    expect([await verdict(held), await state(3)]).to.deep.equal(['expired', 'expired'])
  })
})

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { planSignerUpdate } from '@nexus/deploy/apply/signers'
import { mlDsaSigner, verifyReceipt } from '@nexus/evidence/aep/receipt'
import { selfSigned } from '@nexus/evidence/relayer/operator/certificate'
import { requestReceipt } from '@nexus/evidence/relayer/receipts'
import { signReport } from '@nexus/evidence/relayer/signatures'
import { readStatement, signStatement } from '@nexus/evidence/scope/statement'
import { openKey } from '@nexus/runtime/keys/keystore'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import { readSignerFile, testSignature } from '@nexus/runtime/signer/open'
import { expect } from 'chai'
import { SigningKey, Transaction, Wallet } from 'ethers'
import { zeroAddress, zeroHash } from 'viem'
import { startWeb3Signer } from '../../../support/web3signer.ts'

const auditor: { receiptKeyHash(bytes: Uint8Array, report: object, operator: string): string | null } = await import(
  new URL('../../../../standards/auditor/reconstruct.mjs', import.meta.url).href
)

const KEY = `0x${'46'.repeat(32)}` as const
const wallet = new Wallet(KEY)
const { publicKey } = wallet.signingKey
const report = {
  feedId: zeroHash,
  aepRoot: zeroHash,
  value: 1n,
  from: 1,
  to: 2,
  sequence: 1,
  eql: 3,
  flags: 0,
} as const
const inputs = [{ name: 'a.csv', sha256: zeroHash, obtained: 'own-copy', retrievedAt: '2020-01-01T00:00:00Z' }] as const
const failureOf = (work: Promise<unknown>) =>
  work.then(
    () => 'no failure',
    (error: Error) => error.message,
  )

describe("an operator's signer", () => {
  let root: string
  let remote: Awaited<ReturnType<typeof startWeb3Signer>>
  function write(name: string, text: string): string {
    writeFileSync(path.join(root, name), text, { mode: 0o600 })
    return path.join(root, name)
  }
  /** As a service does, from the files in its folder. */
  async function open(signer: object) {
    const { files } = await createAccountFiles(readSignerFile(write('signer.json', JSON.stringify(signer))))
    expect(files['keystore.json']).not.to.include('BEGIN PRIVATE KEY')
    return openKey({
      keystoreFile: write('keystore.json', files['keystore.json']),
      passphraseFile: write('passphrase', files.passphrase),
    })
  }
  async function signReceipt(signer: object) {
    const { account, publicKey: ecPublicKey } = await open(signer)
    const { bytes } = await requestReceipt(
      { account, ecPublicKey, ...mlDsaSigner(new Uint8Array(32)) },
      report,
      1,
      inputs,
    )
    expect(verifyReceipt(bytes).operator).to.equal(wallet.address)
    return JSON.parse(Buffer.from(bytes).toString())
  }
  beforeEach(async () => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-signer-'))
    remote = await startWeb3Signer([KEY])
  })
  afterEach(() => {
    remote.stop()
    rmSync(root, { recursive: true })
  })

  it('signs transactions and reports in Web3Signer as the key itself does', async () => {
    const { account } = await open({ url: remote.url, publicKey: remote.publicKeys[0] })
    for (const fees of [{ gasPrice: 1n }, { maxFeePerGas: 1n }])
      expect(Transaction.from(await account.signTransaction({ chainId: 10, to: zeroAddress, ...fees })).from).to.equal(
        wallet.address,
      )
    const signed = [
      { chainId: 10, registry: zeroAddress },
      { ...report, receiptsRoot: zeroHash, configVersion: 1 },
    ] as const
    expect(await signReport(...signed, account)).to.equal(await signReport(...signed, KEY))
  })

  it('signs a receipt in Web3Signer as a personal message', async () => {
    const receipt = await signReceipt({ url: remote.url, publicKey })
    const [first] = receipt.signatures
    const sign = (text: string) => Buffer.from(wallet.signMessageSync(text).slice(2, 130), 'hex').toString('base64url')
    expect(first.signature).to.equal(sign(`${first.protected}.${receipt.payload}`))
    const anchored = { ...report, aepId: zeroHash, from: 1n, to: 2n, sequence: 1n, eql: 3n, configVersion: 1n }
    const audit = () => auditor.receiptKeyHash(Buffer.from(JSON.stringify(receipt)), anchored, wallet.address)
    expect(audit()).to.match(/^0x/)
    first.signature = sign('something else')
    expect(audit()).to.equal(null)
    expect(() => verifyReceipt(Buffer.from(JSON.stringify(receipt)))).to.throw('its EIP191 signature is wrong')
  })

  it('signs its scope in Web3Signer', async () => {
    const { account } = await open({ url: remote.url, publicKey })
    const scope = { datasets: [], code: [], feeds: null, assets: null, pools: [], schedules: [], maxPacksPerDay: null }
    const fields = { chainId: 10, registry: zeroAddress, statedAt: 1, hasObservatory: true, scope }
    for (const operator of [account.address, zeroAddress]) {
      const statement = await readStatement(await signStatement({ ...fields, operator }, account), fields)
      expect(statement !== undefined).to.equal(operator === account.address)
    }
  })

  it('follows a key to another place, and refuses another key', async () => {
    await open({ url: remote.url, publicKey })
    remote.stop()
    remote = await startWeb3Signer([KEY])
    const plan = (key: string) =>
      planSignerUpdate(
        root,
        readSignerFile(write('next.json', JSON.stringify({ url: remote.url, publicKey: key }))),
        'rename it',
      )
    await (await plan(publicKey))?.()
    const files = { keystoreFile: path.join(root, 'keystore.json'), passphraseFile: path.join(root, 'passphrase') }
    await testSignature((await openKey(files)).account)
    expect(await plan(publicKey)).to.equal(undefined)
    expect(await failureOf(plan(Wallet.createRandom().signingKey.publicKey))).to.include('rename it')
  })

  it('keeps ES256K for a device', async () => {
    const command = [process.execPath, path.resolve('test/services/runtime/support/device.mjs')]
    const { signatures } = await signReceipt({ publicKey, command, pinFile: write('pin', '1234\r\n') })
    expect(Buffer.from(signatures[0].protected, 'base64url').toString()).to.include('"alg":"ES256K"')
  })

  it('lets the process work while a device waits', async () => {
    // This device ends only when this process has answered it.
    const script = `require('http').get('${remote.url}', ({ statusCode }) => { console.error('got', statusCode); process.exit(1) })`
    const device = { publicKey, command: [process.execPath, '-e', script], timeoutMs: 600_000 }
    expect(await failureOf(open(device))).to.include('did not sign: got 400')
  })

  it('shows its certificate, and checks that of the signer', async () => {
    const [server, client] = [
      selfSigned('127.0.0.1', 'signer', new Date()),
      selfSigned('127.0.0.1', 'node', new Date()),
    ]
    remote.stop()
    remote = await startWeb3Signer([KEY], {
      cert: server.certificate,
      key: server.key,
      ca: client.certificate,
      requestCert: true,
    })
    const trust = { caFile: write('ca', server.certificate) }
    const own = { certFile: write('cert', client.certificate), keyFile: write('key', client.key) }
    await testSignature((await open({ url: remote.url, publicKey, tls: { ...trust, ...own } })).account)
    for (const tls of [trust, own])
      expect(await failureOf(open({ url: remote.url, publicKey, tls }))).to.include('did not sign')
  })

  it('says what is wrong', async () => {
    const { url, keys, state } = remote
    const other = new SigningKey(`0x${'47'.repeat(32)}`)
    expect(await failureOf(open({ url, publicKey: '0x12' }))).to.include('publicKey: an uncompressed')
    expect(await failureOf(open({ url, publicKey: other.publicKey }))).to.include('HTTP 404: load the key')
    for (const id of keys.keys()) keys.set(id, other)
    expect(await failureOf(open({ url, publicKey }))).to.include('signed with another key')
    state.isHanging = true
    for (const place of [{ url }, { command: ['sleep', '600'] }])
      expect(await failureOf(open({ ...place, publicKey, timeoutMs: 20 }))).to.include('no answer within 20 ms')
  })
})

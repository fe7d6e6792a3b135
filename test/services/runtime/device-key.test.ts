import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { addressIn, openKey } from '@nexus/runtime/keys/keystore'
import { expect } from 'chai'
import { computeAddress, SigningKey, Transaction, verifyMessage, verifyTypedData } from 'ethers'

const device = fileURLToPath(new URL('./support/device.mjs', import.meta.url))
const { publicKey } = new SigningKey(`0x${'46'.repeat(32)}`)
const address = computeAddress(publicKey)

describe('a key in a device (long)', () => {
  let folder: string
  const files = () => ({ keystoreFile: path.join(folder, 'device.json'), passphraseFile: path.join(folder, 'pin') })
  const describeDevice = (document: object) => writeFileSync(files().keystoreFile, JSON.stringify(document))
  const writePin = (pin: string) => writeFileSync(files().passphraseFile, `${pin}\n`, { mode: 0o600 })
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-device-'))
    describeDevice({ publicKey, command: [process.execPath, device] })
    writePin('1234')
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  it('signs transactions, messages and typed data that others take for the signature of its account', async () => {
    const { account } = await openKey(files())
    expect(account.address).to.equal(address)
    expect(await addressIn(files())).to.equal(address.toLowerCase())
    const domain = { name: 'Nexus', chainId: 1 }
    const types = { Note: [{ name: 'number', type: 'uint256' }] }
    // Several of each, since the device gives the higher s for some of them only.
    for (let nonce = 0; nonce < 3; nonce++) {
      const signed = await account.signTransaction({
        ...{ chainId: 1, nonce, to: address as `0x${string}`, gas: 21_000n },
        ...{ type: 'eip1559', maxFeePerGas: 2n, maxPriorityFeePerGas: 1n },
      })
      expect(Transaction.from(signed).from).to.equal(address)
      expect(verifyMessage(`${nonce}`, await account.signMessage({ message: `${nonce}` }))).to.equal(address)
      const message = { number: BigInt(nonce) }
      const note = await account.signTypedData({ domain, types, primaryType: 'Note', message })
      expect(verifyTypedData(domain, types, message, note)).to.equal(address)
    }
  })

  it('says what is wrong with the device', async () => {
    const digest = `0x${'12'.repeat(32)}` as const
    writePin('0000')
    const refusal = async () =>
      (await openKey(files())).account.sign({ hash: digest }).catch((error: Error) => error.message)
    expect(await refusal()).to.contain('did not sign: wrong PIN')
    writePin('1234')
    describeDevice({ publicKey: new SigningKey(`0x${'47'.repeat(32)}`).publicKey, command: [process.execPath, device] })
    expect(await refusal()).to.contain('did not sign with the public key')
    describeDevice({ publicKey: '0x12', command: ['x'] })
    const refused = await openKey(files()).catch((error: Error) => error.message)
    expect(refused).to.contain('publicKey: an uncompressed secp256k1 key')
  })
})

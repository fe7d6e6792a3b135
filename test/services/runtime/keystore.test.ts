import { generateKeyPairSync } from 'node:crypto'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { localReceiptSigner } from '@nexus/evidence/aep/receipt'
import { encryptKey, readPqSeed, unlockKeystore } from '@nexus/runtime/keys/keystore'
import { createAccountFiles } from '@nexus/runtime/keys/new-account'
import { expect } from 'chai'
import { encryptKeystoreJson, Wallet } from 'ethers'

describe('keys on the disk', () => {
  let folder: string
  const at = (name: string) => path.join(folder, name)
  const write = (name: string, text: string, mode = 0o600) => {
    writeFileSync(at(name), text)
    chmodSync(at(name), mode)
    return at(name)
  }
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-keys-'))
  })
  after(() => rmSync(folder, { recursive: true }))
  const codeOf = async (work: () => unknown) => {
    try {
      await work()
      return 'none'
    } catch (error) {
      return (error as { code?: string }).code
    }
  }

  for (const N of [2, 2 ** 17])
    it(`unlocks a version 3 keystore of another library (scrypt, N = ${N})`, async () => {
      const wallet = Wallet.createRandom()
      const json = await encryptKeystoreJson(
        { address: wallet.address, privateKey: wallet.privateKey },
        'correct horse',
        { scrypt: { N, r: 8, p: 1 } },
      )
      const files = { keystoreFile: write('k.json', json), passphraseFile: write('p', 'correct horse\n') }
      const { account, privateKey } = await unlockKeystore(files)
      expect(account.address).to.equal(wallet.address)
      expect(privateKey).to.equal(wallet.privateKey)
    })

  it('unlocks a keystore whose key was derived by PBKDF2: the example of the definition of Web3 secret storage', async () => {
    const crypto = {
      cipher: 'aes-128-ctr',
      cipherparams: { iv: '6087dab2f9fdbbfaddc31a909735c1e6' },
      ciphertext: '5318b4d5bcd28de64ee5559e671353e16f075ecae9f99c7a79a38af5f869aa46',
      kdf: 'pbkdf2',
      kdfparams: {
        c: 262144,
        dklen: 32,
        prf: 'hmac-sha256',
        salt: 'ae3cd4e7013836a3df6bd7241b12db061dbe2c6785853cce422d148a624ce0bd',
      },
      mac: '517ead924a9d0dc3124507e3393d175ce3ff7c1e96529c6c555ce9e51205e9b2',
    }
    const files = {
      keystoreFile: write('k.json', JSON.stringify({ Crypto: crypto, version: 3 })),
      passphraseFile: write('p', 'testpassword'),
    }
    const { privateKey } = await unlockKeystore(files)
    expect(privateKey).to.equal('0x7a28b5ba57c53603b0b07b56bba752f7784bf506fa95edc395f5cf6c7514fe9d')
  })

  it('writes a keystore that ethers unlocks, with the names of the standard', async () => {
    const { privateKey, address } = Wallet.createRandom()
    const json = await encryptKey(privateKey as `0x${string}`, 'Ünsere ﬁsche', 2)
    const wallet = await Wallet.fromEncryptedJson(json, 'Ünsere ﬁsche')
    expect(wallet.privateKey).to.equal(privateKey)
    expect(JSON.parse(json)).to.have.keys('address', 'id', 'version', 'crypto')
    expect(JSON.parse(json).address).to.equal(address.slice(2).toLowerCase())
  })

  it('spares the costly scrypt only where it has drawn a passphrase of 256 bits itself', async () => {
    const costOf = (json: string) => JSON.parse(json).crypto.kdfparams.n
    const { address, files } = await createAccountFiles()
    expect(files.passphrase).to.match(/^[0-9a-f]{64}\n$/)
    expect(costOf(files['keystore.json'])).to.equal(1_024)
    const wallet = await Wallet.fromEncryptedJson(files['keystore.json'], files.passphrase.trim())
    expect(wallet.address).to.equal(address)
    // A person's passphrase can look like a drawn one.
    expect(costOf(await encryptKey(wallet.privateKey as `0x${string}`, 'ab'.repeat(32)))).to.equal(131_072)
  })

  it('unlocks a keystore that an earlier release wrote without ethers, whose passphrase has a combining accent', async () => {
    const stored = {
      version: 3,
      id: '842f85a8-5193-4c74-8e76-e4ea39c7997f',
      address: '1a642f0e3c3af545e7acbd38b07251b3990914f1',
      crypto: {
        cipher: 'aes-128-ctr',
        cipherparams: { iv: 'f01a4e8c14633ff2cd9589082145e557' },
        ciphertext: '04ed5fc7ea9ee0d5f5553f80886e988661c323ebb80fd10ddee0b4dd7dcf0cdd',
        mac: 'b7d6bf867892b6477ec947634445319fb07571b05d95f04d3f48998d20df47ab',
        kdf: 'scrypt',
        kdfparams: {
          salt: '25238fbd2cd2d0b270b457a41c752593bc76ab74726db8494fb99809a316f060',
          n: 2,
          r: 8,
          p: 1,
          dklen: 32,
        },
      },
    }
    const files = { keystoreFile: write('k.json', JSON.stringify(stored)), passphraseFile: write('p', 'Cafe\u0301') }
    expect((await unlockKeystore(files)).privateKey).to.equal(`0x${'01'.repeat(32)}`)
  })

  it('says nothing of a bare key that is taken for a keystore', async () => {
    const key = 'ab'.repeat(32)
    const files = { keystoreFile: write('k.json', key), passphraseFile: write('p', 'x') }
    const message = await unlockKeystore(files).then(
      () => 'unlocked',
      (error: Error) => error.message,
    )
    expect(message).to.contain('it is not JSON').and.not.to.contain('abab')
  })

  it('refuses another passphrase, and a file that is no keystore', async () => {
    const json = await encryptKeystoreJson(new Wallet(`0x${'01'.repeat(32)}`), 'right', {
      scrypt: { N: 2, r: 8, p: 1 },
    })
    const passphraseFile = write('p', 'wrong')
    expect(await codeOf(() => unlockKeystore({ keystoreFile: write('k.json', json), passphraseFile }))).to.equal(
      'bad-keystore',
    )
    expect(await codeOf(() => unlockKeystore({ keystoreFile: write('k.json', '{}'), passphraseFile }))).to.equal(
      'bad-keystore',
    )
  })

  it('refuses secrets that others may read', async () => {
    const { privateKey } = generateKeyPairSync('ml-dsa-65')
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
    expect(await codeOf(() => readPqSeed(write('open.pem', pem, 0o644)))).to.equal('secret-readable')
    const files = { keystoreFile: write('k.json', '{}'), passphraseFile: write('open', 'x', 0o604) }
    expect(await codeOf(() => unlockKeystore(files))).to.equal('secret-readable')
  })

  it('takes a secret that its group may read, laid out as Kubernetes mounts it', async () => {
    const { privateKey } = generateKeyPairSync('ml-dsa-65')
    mkdirSync(at('..2027_03_01'))
    symlinkSync('..2027_03_01', at('..data'))
    symlinkSync('..data/mounted.pem', at('mounted.pem'))
    const target = write('..2027_03_01/mounted.pem', privateKey.export({ type: 'pkcs8', format: 'pem' }).toString())
    for (const mode of [0o400, 0o440, 0o640, 0o660]) {
      chmodSync(target, mode)
      expect(readPqSeed(at('mounted.pem')), mode.toString(8)).to.have.length(32)
    }
    for (const mode of [0o444, 0o644, 0o442]) {
      chmodSync(target, mode)
      expect(await codeOf(() => readPqSeed(at('mounted.pem'))), mode.toString(8)).to.equal('secret-readable')
    }
  })

  it('reads the seed of an ML-DSA-65 key, from which the same public key follows', () => {
    const { privateKey, publicKey } = generateKeyPairSync('ml-dsa-65')
    const seed = readPqSeed(write('pq.pem', privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()))
    const signer = localReceiptSigner({ ecPrivateKey: new Uint8Array(32).fill(1), mlDsaSeed: seed })
    const raw = publicKey.export({ type: 'spki', format: 'der' }).subarray(-1952)
    expect(Buffer.compare(raw, signer.mlDsaPublicKey)).to.equal(0)
  })

  it('refuses a key of another kind', async () => {
    const { privateKey } = generateKeyPairSync('ed25519')
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
    expect(await codeOf(() => readPqSeed(write('ed.pem', pem)))).to.equal('bad-pq-key')
  })
})

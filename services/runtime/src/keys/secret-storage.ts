/** Reads and writes keystores of Web3 secret storage, version 3, with ethers. It is loaded only when a key is opened or made. */
import { type BinaryLike, randomBytes, type ScryptOptions, scrypt } from 'node:crypto'
import { promisify } from 'node:util'
import { privateKeyToAddress } from 'viem/accounts'

const nodeScrypt = promisify<BinaryLike, BinaryLike, number, ScryptOptions, Buffer>(scrypt)

async function loadKeystores() {
  const [wallet, crypto] = await Promise.all([import('ethers/wallet'), import('ethers/crypto')])
  // Node's scrypt is faster than that of ethers, and leaves the event loop free.
  crypto.scrypt.register((passphrase, salt, N, r, p, length) =>
    nodeScrypt(passphrase, salt, length, { N, r, p, maxmem: 2 ** 25 + 256 * N * r * p }),
  )
  return wallet
}

/** The private key in a keystore. @throws Error that says what is wrong with the file or the passphrase */
export async function decryptKey(text: string, passphrase: string): Promise<`0x${string}`> {
  const { decryptKeystoreJson, isKeystoreJson } = await loadKeystores()
  // An error of JSON.parse would quote the file, and somebody may take the file of a bare key for a keystore.
  if (!isKeystoreJson(text)) throw new Error('it is not JSON of a keystore')
  const { privateKey } = await decryptKeystoreJson(text, passphrase).catch(
    (error: Error & { shortMessage?: string }) => {
      throw new Error((error.shortMessage ?? error.message).replace('password', 'passphrase')) // the long message quotes values
    },
  )
  return privateKey as `0x${string}` // ethers writes hex
}

/** Writes what `decryptKey` reads. @param cost of scrypt, a power of 2: what each guess of the passphrase costs */
export async function encryptKey(privateKey: `0x${string}`, passphrase: string, cost = 2 ** 17): Promise<string> {
  const { encryptKeystoreJson } = await loadKeystores()
  const account = { address: privateKeyToAddress(privateKey), privateKey }
  const json = await encryptKeystoreJson(account, passphrase, { scrypt: { N: cost } })
  return json.replace('"Crypto"', '"crypto"') // the standard's spelling, which some wallets insist on
}

/**
 * Encrypts a key under a new passphrase of 256 random bits. To guess that is as hard as to guess the key, so a costly scrypt would protect
 * nothing, and would slow down each start of a service.
 */
export async function createKeystore(privateKey: `0x${string}`): Promise<{ keystore: string; passphrase: string }> {
  const passphrase = randomBytes(32).toString('hex')
  return { keystore: await encryptKey(privateKey, passphrase, 2 ** 10), passphrase }
}

/** A key in Web3Signer, by its REST API for secp256k1 keys. */
import { request as httpRequest, type IncomingMessage } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { type Hex, hexToBytes, keccak256 } from 'viem'
import { parseConfig } from '../service/parse-config.ts'
import { hostOf } from '../service/secrets.ts'
import { completeSignature, createAccount, REMOTE_SOURCE } from './account.ts'
import { remoteSchema } from './schema.ts'

const MAX_ANSWER_LENGTH = 1_000
const REMEDIES: Readonly<Record<number, string>> = {
  403: ': add this host name to its --http-host-allowlist',
  404: ': load the key there, and run it in eth1 mode',
}

export function openRemote(json: unknown, file: string, passphrase: string) {
  const { publicKey, url, tls, timeoutMs } = parseConfig(json, remoteSchema, file)
  const name = `the signer at ${hostOf(url)}, which ${file} names,`
  const endpoint = new URL(`${url.replace(/\/+$/, '')}/api/v1/eth1/sign/0x${publicKey.slice(4)}`)
  const request = endpoint.protocol === 'https:' ? httpsRequest : httpRequest

  async function post(data: Hex, signal: AbortSignal): Promise<string> {
    const headers = { 'content-type': 'application/json' }
    // Without the global agent, no proxy of the environment stands between a service and its key.
    const options = { ...tls, passphrase, method: 'POST', headers, signal, agent: false }
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(endpoint, options, resolve).on('error', reject).end(JSON.stringify({ data }))
    })
    let text = ''
    for await (const chunk of response) {
      text += chunk
      if (text.length > MAX_ANSWER_LENGTH) break
    }
    const { statusCode = 0 } = response
    if (statusCode !== 200) throw new Error(`it answered HTTP ${statusCode}${REMEDIES[statusCode] ?? ''}`)
    const [, compact] = /^0x([0-9a-f]{128})[0-9a-f]{2}$/i.exec(text.trim()) ?? []
    if (!compact) throw new Error('its answer is not a signature: check the URL')
    return compact
  }

  async function signData(data: Hex): Promise<Hex> {
    const signal = AbortSignal.timeout(timeoutMs)
    const compact = await post(data, signal).catch((cause: NodeJS.ErrnoException) => {
      const reason = signal.aborted ? `no answer within ${timeoutMs} ms` : cause.message || cause.code
      throw tryAgainError('device-refused', `${name} did not sign: ${reason}`, { file }, cause)
    })
    const signature = completeSignature(hexToBytes(`0x${compact}`), keccak256(data), publicKey)
    if (signature) return signature
    throw inputError('wrong-device-key', `${name} signed with another key than "publicKey"`, { file })
  }

  async function signHash(): Promise<never> {
    throw inputError('bad-key', `${name} cannot sign a bare digest: use a keystore, a device or a wallet for this`)
  }

  const account = createAccount(publicKey, { signData, signHash })
  return { account: { ...account, source: REMOTE_SOURCE }, publicKey: hexToBytes(publicKey) }
}

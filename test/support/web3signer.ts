/** Web3Signer's signing route in eth1 mode, after its OpenAPI file and its handler (26.4). */
import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { isHexString, keccak256, SigningKey } from 'ethers'

export async function startWeb3Signer(privateKeys: readonly string[], tls?: https.ServerOptions) {
  /** By identifier: the 64 bytes of the public key. */
  const keys = new Map(privateKeys.map(one => new SigningKey(one)).map(key => [`0x${key.publicKey.slice(4)}`, key]))
  const state = { isHanging: false }
  const answer: http.RequestListener = async (request, response) => {
    const { data } = (await json(request).catch(() => ({}))) as { data?: string }
    if (state.isHanging) return
    const key = keys.get(/^\/api\/v1\/eth1\/sign\/(\w+)$/.exec(request.url ?? '')?.[1]?.toLowerCase() ?? '')
    if (request.method !== 'POST' || !isHexString(data, true)) response.writeHead(400).end()
    else if (!key) response.writeHead(404).end()
    else
      response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(key.sign(keccak256(data)).serialized)
  }
  const server = tls ? https.createServer(tls, answer) : http.createServer(answer)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `${tls ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    publicKeys: [...keys.keys()],
    keys,
    state,
    stop: () => server.close().closeAllConnections(),
  }
}

/**
 * Hardhat's server puts each byte of a request into an array of its own: 20 ms of processor time for one that deploys a large contract. Here it
 * keeps them as they come. Import this before Hardhat.
 */
import { registerHooks } from 'node:module'

export const slow = /bytes\.push\(\.\.\.chunk\)(.*?)new Uint8Array\(bytes\)/s

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context)
    if (!url.endsWith('/json-rpc/handler.js') || !loaded.source) return loaded
    const source = Buffer.from(loaded.source as Uint8Array).toString('utf8')
    return { ...loaded, source: source.replace(slow, 'bytes.push(chunk)$1Buffer.concat(bytes)') }
  },
})

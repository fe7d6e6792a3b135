/** Runs at the top of index.html, so that the request for a payout's summary leaves before the rest of that file has come. */

import { type Summary, type SummaryFile, signedText } from './summary.ts'

declare global {
  interface Window {
    /** Only on the page of a payout. `summary` is null where there is none, or its signature is wrong. */
    nexusSigned?: { tx: `0x${string}`; summary: Promise<Summary | null> }
  }
}

const bytesOf = (base64: string) => Uint8Array.from(atob(base64), letter => letter.charCodeAt(0))

async function fetchSigned(tx: string, publicKey: string, genesis: string): Promise<Summary | null> {
  const ecdsa = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const [response, key] = await Promise.all([
    fetch(`payouts/${tx}.json`, { cache: 'no-cache' }),
    crypto.subtle.importKey('spki', bytesOf(publicKey), ecdsa, false, ['verify']),
  ])
  const { summary, signature }: SummaryFile = await response.json() // the signature vouches for it
  const signed = new TextEncoder().encode(signedText(genesis, tx, summary))
  return (await crypto.subtle.verify(ecdsa, key, bytesOf(signature), signed)) ? summary : null
}

const [, hash] = /^#\/payout\/0x([0-9a-f]{64})$/.exec(location.hash) ?? []
const [key, genesis] = document.querySelector<HTMLMetaElement>('[name=summary-key]')?.content.split(' ') ?? []
if (hash && key && genesis) {
  const tx = `0x${hash}` as const
  window.nexusSigned = { tx, summary: fetchSigned(tx, key, genesis).catch(() => null) } // the page reads the chain anyway
}

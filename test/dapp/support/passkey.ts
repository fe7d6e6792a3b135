import { createHash, generateKeyPairSync, sign } from 'node:crypto'
import type { CDPSession, Page } from 'playwright-core'

/** Gives a page a device that makes passkeys and knows the finger. @returns its ID */
export async function addFingerprintSensor(devTools: CDPSession): Promise<string> {
  await devTools.send('WebAuthn.enable')
  const sensor = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true }
  const options = { protocol: 'ctap2', transport: 'internal', ...sensor } as const
  return (await devTools.send('WebAuthn.addVirtualAuthenticator', { options })).authenticatorId
}

const sha256 = (data: Buffer | string) => createHash('sha256').update(data).digest()
/** The flags "user present" and "user verified", and a counter of 0. */
const VERIFIED = [0b101, 0, 0, 0, 0]

/** Qt WebEngine 6.4 crashes when any page makes a passkey. There, a key of the test answers in the browser's place, until the page is left. */
export async function addSoftwarePasskey(page: Page): Promise<void> {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const { origin, hostname } = new URL(page.url())
  await page.exposeFunction('signChallenge', (bytes: number[]) => {
    const challenge = Buffer.from(bytes).toString('base64url')
    const clientData = Buffer.from(JSON.stringify({ type: 'webauthn.get', challenge, origin }))
    const authenticatorData = Buffer.from([...sha256(hostname), ...VERIFIED])
    const signature = sign('sha256', Buffer.concat([authenticatorData, sha256(clientData)]), privateKey)
    return [clientData, authenticatorData, signature].map(part => [...part])
  })
  await page.evaluate(`{
    const rawId = Uint8Array.of(1).buffer
    const key = Uint8Array.of(${[...publicKey.export({ type: 'spki', format: 'der' })]}).buffer
    navigator.credentials.create = async () => ({ rawId, response: { getPublicKey: () => key } })
    navigator.credentials.get = async ({ publicKey }) => {
      const parts = await signChallenge([...publicKey.challenge])
      const [clientDataJSON, authenticatorData, signature] = parts.map(part => Uint8Array.from(part).buffer)
      return { rawId, response: { clientDataJSON, authenticatorData, signature } }
    }
    0
  }`)
}

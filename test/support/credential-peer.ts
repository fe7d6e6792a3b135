/** Digital Bazaar's libraries, as an outside issuer and verifier. They have no types, and get no network. */
import { readFileSync } from 'node:fs'

const load = (name: string) => import(`@digitalbazaar/${name}`)

export async function startCredentialPeer() {
  const names = [
    'vc',
    'data-integrity',
    'eddsa-jcs-2022-cryptosuite',
    'ed25519-multikey',
    'did-method-key',
    'credentials-context',
  ]
  const [vc, { DataIntegrityProof }, jcs, multikey, didKey, { contexts }] = await Promise.all(names.map(load))
  const driver = didKey.driver()
  driver.use({ multibaseMultikeyHeader: 'z6Mk', fromMultibase: multikey.from })
  async function documentLoader(url: string) {
    const document = url.startsWith('did:key:') ? await driver.get({ url }) : contexts.get(url)
    if (!document) throw new Error(`the peer asked for ${url}`)
    return { contextUrl: null, documentUrl: url, document }
  }
  const key = await multikey.generate()
  key.controller = `did:key:${key.publicKeyMultibase}`
  key.id = `${key.controller}#${key.publicKeyMultibase}`
  const now = new Date('2028-01-01')
  return {
    did: `${key.controller}`,
    exportKey: (): Promise<unknown> => key.export({ publicKey: true, secretKey: true }),
    /** Signs the example of the standard, with these values for its words in capitals. */
    issue(values: Record<'CHAIN' | 'ISSUER' | 'HOLDER' | 'CONTRACT', string>): Promise<Record<string, unknown>> {
      let [, text = ''] = /```json(.*?)```/s.exec(readFileSync('standards/credential.md', 'utf8')) ?? []
      for (const [name, value] of Object.entries({ ...values, KEY: key.publicKeyMultibase }))
        text = text.replaceAll(name, value)
      const suite = new DataIntegrityProof({ signer: key.signer(), cryptosuite: jcs.createSignCryptosuite() })
      return vc.issue({ credential: JSON.parse(text), suite, documentLoader, now })
    },
    /** Checks all but the status, which is on chain. */
    async verify(credential: unknown): Promise<boolean> {
      const suite = new DataIntegrityProof({ cryptosuite: jcs.createVerifyCryptosuite() })
      const checkStatus = async () => ({ verified: true })
      return (await vc.verifyCredential({ credential, suite, documentLoader, now, checkStatus })).verified
    },
  }
}

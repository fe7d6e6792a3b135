import { readFileSync } from 'node:fs'
import path from 'node:path'
import { createCredential, parseCredential } from '@nexus/governance/identity/credential'
import { resolveAccount } from '@nexus/governance/identity/did'
import { decodeCredential, toCredentialLink } from '@nexus/governance/identity/encoding'
import { decodeMultibase, encodeMultibase, encodeMultikey } from '@nexus/governance/identity/multibase'
import { addProof, createSigningKey, hasProofBy, importSigningKey, verifyProof } from '@nexus/governance/identity/proof'
import { expect } from 'chai'
import { encodeBase58 } from 'ethers'
import { hexToBytes, toHex, zeroHash } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { startCredentialPeer } from '../../support/credential-peer.ts'

const address = (n: number) => toHex(n, { size: 20 })

describe('a Verifiable Credential', () => {
  const claims = {
    chainId: 1,
    contract: address(1),
    issuer: address(2),
    holderDid: `did:pkh:eip155:1:${address(3)}`,
    field: 'hydrométrie',
    level: 2,
    validFrom: 1_800_000_000,
    validUntil: 1_900_000_000,
    reasonHash: zeroHash,
  }
  const ours = createCredential(claims, createSigningKey())

  it("passes W3C's vectors for eddsa-jcs-2022 and did:key", () => {
    const folder = process.env['NEXUS_TEST_SCHEMAS']
    if (!folder) {
      console.log("      skipped: set NEXUS_TEST_SCHEMAS to a folder with W3C's vectors in vc-eddsa/ and did-key/")
      return
    }
    const read = (name: string) => JSON.parse(readFileSync(path.join(folder, name), 'utf8'))
    const signed = read('vc-eddsa/eddsa-jcs-2022/signedJCS.json')
    const key = importSigningKey({ secretKeyMultibase: read('vc-eddsa/keyPair.json').privateKeyMultibase })
    expect(addProof(read('vc-eddsa/unsigned.json'), key, signed.proof.created)).to.deep.equal(signed)
    expect(verifyProof(signed)).to.equal(key.did)
    function readSeeds(name: string) {
      const all = Object.entries<{ seed?: string }>(read(`did-key/${name}.json`)).filter(([, { seed }]) => seed)
      expect(all).to.have.length.above(3)
      return all.map(([did, { seed }]) => [did, `0x${seed}`] as const)
    }
    for (const [did, seed] of readSeeds('ed25519-x25519')) expect(createSigningKey(hexToBytes(seed)).did).to.equal(did)
    for (const [did, seed] of readSeeds('secp256k1')) expect(resolveAccount(did, 1)).to.equal(privateKeyToAddress(seed))
  })

  it("is exchanged with Digital Bazaar's libraries in both directions, unless it was changed", async () => {
    const peer = await startCredentialPeer()
    const theirs = await peer.issue({ CHAIN: '1', CONTRACT: address(1), ISSUER: address(2), HOLDER: address(3) })
    expect([await peer.verify(ours.document), verifyProof(theirs)]).to.deep.equal([true, peer.did])
    expect(parseCredential(theirs).claims).to.include({ issuer: address(2), holder: address(3), level: 2 })
    const longer = { validUntil: '2040-01-01T00:00:00Z' }
    expect(await peer.verify({ ...ours.document, ...longer })).to.equal(false)
    expect(verifyProof({ ...theirs, ...longer })).to.equal(null)
    expect(importSigningKey(await peer.exportKey()).did).to.equal(peer.did)
  })

  it('can have a list of proofs, of which one must be by the issuer', () => {
    const { proof, ...unsigned } = ours.document
    const { proof: other } = addProof(unsigned, createSigningKey(), '2030-01-01T00:00:00Z')
    const holds = (proofs: unknown, changes = {}) =>
      hasProofBy({ ...unsigned, ...changes, proof: proofs }, ours.claims.issuerDid)
    expect([holds(proof), holds([proof]), holds([other, proof])]).to.deep.equal([true, true, true])
    expect([holds([]), holds([other]), holds([proof], { name: 'changed' })]).to.deep.equal([false, false, false])
  })

  it('has a signature that decodes whatever its first byte is', () => {
    for (const first of [0, 1, 15, 16, 255]) {
      const bytes = new Uint8Array(64).fill(7).fill(first, 0, 1)
      expect(decodeMultibase(`z${encodeBase58(bytes)}`, 64)).to.deep.equal(bytes)
      expect(decodeMultibase(`z1${encodeBase58(bytes)}`, 64)).to.equal(null)
    }
  })

  it('refuses the key of small order whose signature fits every document', () => {
    const neutral = new Uint8Array(64).fill(1, 0, 1)
    const key = encodeMultikey('ed25519', neutral.slice(0, 32))
    const proof = {
      ...Object(ours.document['proof']),
      verificationMethod: `did:key:${key}#${key}`,
      proofValue: encodeMultibase(neutral),
    }
    expect(verifyProof({ ...ours.document, proof })).to.equal(null)
  })

  it('travels in a link, and says what is wrong with other text', () => {
    const link = toCredentialLink('https://nexus.example/#/pools', ours)
    expect(decodeCredential(`${link}\n`)).to.deep.equal(ours)
    expect(() => decodeCredential(link.slice(0, -40))).to.throw('its whole link')
    expect(() => decodeCredential('['.repeat(20_000))).to.throw('more than 16384')
    expect(() => decodeCredential('null')).to.throw('not a competence credential')
    for (const did of ['did:web:nexus.example', `did:pkh:eip155:2:${address(3)}`, ours.claims.issuerDid])
      expect(() => resolveAccount(did, 1)).to.throw('names no account of chain 1')
  })
})

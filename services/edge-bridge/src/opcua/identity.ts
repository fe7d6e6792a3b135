import { createPrivateKey, randomUUID, X509Certificate } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import type { Library } from './library.ts'

/** How the gateway shows itself to OPC UA servers. */
export interface Identity {
  uri: string
  certificate: Buffer
  keyPem: string
  /** The copy of the certificate that a server's owner has to trust. */
  certificateFile: string
}

export const identityFiles = { key: 'opcua-key.pem', certificate: 'opcua-certificate.der' }

/** Fixed dates: the clock of a new gateway is often wrong, and nobody visits it to renew a certificate. */
const VALIDITY = { notBefore: new Date('2020-01-01T00:00:00Z'), notAfter: new Date('2049-12-31T00:00:00Z') }

/** A new key and its certificate, in PEM. */
async function newPem({ crypto_utils: tools }: Library): Promise<string> {
  const privateKey = await tools.generatePrivateKey(2_048)
  const { cert } = await tools.createSelfSignedCertificate({
    ...VALIDITY,
    privateKey,
    subject: '/CN=Nexus gateway/O=Nexus',
    applicationUri: `urn:nexus:gateway:${randomUUID()}`,
    dns: ['nexus-gateway'],
    purpose: tools.CertificatePurpose.ForApplication,
  })
  return `${(await tools.privateKeyToPEM(privateKey)).privPem.trim()}\n${cert.trim()}\n`
}

function parse(pem: string, folder: string): Identity {
  const file = path.join(folder, identityFiles.key)
  try {
    const [key, certificate] = [createPrivateKey(pem), new X509Certificate(pem)]
    const [, uri] = /URI:([^,]+)/.exec(certificate.subjectAltName ?? '') ?? []
    if (!uri || !certificate.checkPrivateKey(key)) throw new Error('no URI, or the certificate of another key')
    return {
      uri,
      certificate: certificate.raw,
      keyPem: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
      certificateFile: path.join(folder, identityFiles.certificate),
    }
  } catch (cause) {
    const message = `${file} must hold a private key and its certificate with an application URI: restore it, or delete it to get a new one`
    throw inputError('bad-key', message, { file }, cause)
  }
}

/** @returns undefined before the first start @throws NexusError `bad-key`, `secret-readable` */
export function readIdentity(folder: string): Identity | undefined {
  const file = path.join(folder, identityFiles.key)
  if (!existsSync(file)) return undefined
  requirePrivate(file)
  return parse(readFileSync(file, 'utf8'), folder)
}

/** One that is not kept: enough to ask a server for its certificate. */
export const temporaryIdentity = async (library: Library): Promise<Identity> => parse(await newPem(library), '')

/** The pollers of several servers start at once, and must not make a key each. */
const opening = new Map<string, Promise<Identity>>()

/** Reads the identity in the gateway's folder, or makes it. @throws NexusError as `readIdentity` */
export function openIdentity(library: Library, folder: string): Promise<Identity> {
  const open = async () => {
    const pem = readIdentity(folder) ? undefined : await newPem(library)
    const file = path.join(folder, identityFiles.key)
    if (pem) await writeFileDurably(file, Buffer.from(pem), 0o600)
    const identity = parse(readFileSync(file, 'utf8'), folder)
    const { certificateFile, certificate } = identity
    if (!existsSync(certificateFile) || !readFileSync(certificateFile).equals(certificate))
      await writeFileDurably(certificateFile, certificate, 0o644)
    return identity
  }
  const pending = opening.get(folder) ?? open().finally(() => opening.delete(folder))
  opening.set(folder, pending)
  return pending
}

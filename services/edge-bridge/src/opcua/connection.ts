import { createHash } from 'node:crypto'
import { inputError, NexusError, tryAgainError, verificationError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import type { OpcuaConfig } from './config.ts'
import type { Identity } from './identity.ts'
import type { Client, Library } from './library.ts'
import { openSession, type Session } from './session.ts'

export interface ConnectionDeps {
  library: Library
  identity: Identity
  signal?: AbortSignal | undefined
}

const SIGN_AND_ENCRYPT = 3
const USER_NAME = 1
/** The best first. The older ones rest on SHA-1. */
const POLICIES = ['Aes256_Sha256_RsaPss', 'Aes128_Sha256_RsaOaep', 'Basic256Sha256']

/**
 * Asks the server for its certificate, and compares it with the pinned one. The secure channel then proves that the server has its key.
 * @throws NexusError `opcua-unreachable`, `opcua-insecure`, `opcua-untrusted`
 */
export async function findEndpoint(deps: ConnectionDeps, config: OpcuaConfig) {
  const offered = await withClient(deps, config, {}, client => client.getEndpoints())
  const [best] = POLICIES.flatMap(policy =>
    offered.filter(one => one.securityMode === SIGN_AND_ENCRYPT && one.securityPolicyUri.endsWith(`#${policy}`)),
  )
  const [certificate] = best?.serverCertificate ? deps.library.crypto_utils.split_der(best.serverCertificate) : []
  if (!best || !certificate)
    throw verificationError('opcua-insecure', `it does not offer SignAndEncrypt with one of: ${POLICIES.join(', ')}`, {
      remedy: 'Turn one of them on in the server.',
    })
  const sha256 = createHash('sha256').update(certificate).digest('hex')
  if (sha256 !== config.serverSha256) {
    const which = config.serverSha256 ? 'not the pinned one' : 'not pinned yet'
    throw verificationError('opcua-untrusted', `its certificate is ${which}: it has the SHA-256 ${sha256}`, {
      remedy: 'Compare that with the certificate on the server itself. If they agree, set it as "serverSha256".',
    })
  }
  return { securityPolicy: best.securityPolicyUri, serverCertificate: certificate }
}

/**
 * Works with a server over a connection of its own, signed and encrypted.
 * @throws NexusError as `findEndpoint`; `opcua-refused`, `bad-config`, `secret-readable`, and what `work` throws
 */
export async function withOpcua<T>(
  deps: ConnectionDeps,
  config: OpcuaConfig,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  const security = { ...(await findEndpoint(deps, config)), securityMode: SIGN_AND_ENCRYPT }
  const user = userOf(config)
  const explain = (cause: unknown) => Promise.reject(explained(cause, deps.identity, true))
  return withClient(deps, config, security, async client =>
    work(await openSession(deps.library, await client.createSession(user).catch(explain))),
  )
}

function userOf({ login }: OpcuaConfig): object | undefined {
  if (!login) return undefined
  try {
    requirePrivate(login.passwordFile)
    const password = readLimited(login.passwordFile)
      .toString()
      .replace(/^\ufeff|\r?\n$/g, '')
    return { type: USER_NAME, userName: login.user, password }
  } catch (cause) {
    if (cause instanceof NexusError) throw cause
    throw inputError('bad-config', `${login.passwordFile} cannot be read`, { remedy: 'Put the password there.' }, cause)
  }
}

async function withClient<T>(
  { library, identity, signal }: ConnectionDeps,
  { endpoint, timeoutMs }: OpcuaConfig,
  security: object,
  work: (client: Client) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted()
  const client = library.OPCUAClient.create({
    ...security,
    applicationName: 'Nexus gateway',
    applicationUri: identity.uri,
    // with this, the library keeps no files of its own
    certificateKeyPairProvider: {
      getCertificate: () => identity.certificate,
      getCertificateChain: () => [identity.certificate],
      getPrivateKey: () => library.crypto_utils.makePrivateKeyFromPem(identity.keyPem),
    },
    endpointMustExist: false, // servers name themselves by host names that only they know
    connectionStrategy: { maxRetry: 0 },
    transportTimeout: timeoutMs,
    defaultTransactionTimeout: timeoutMs,
  })
  const stopped = Promise.withResolvers<never>()
  const stop = () => stopped.reject(signal?.reason)
  signal?.addEventListener('abort', stop)
  const connect = () =>
    client.connect(endpoint).catch(cause => Promise.reject(explained(cause, identity, 'securityMode' in security)))
  try {
    return await Promise.race([connect().then(() => work(client)), stopped.promise])
  } catch (cause) {
    throw explained(cause, identity, false)
  } finally {
    signal?.removeEventListener('abort', stop)
    await client.disconnect().catch(() => {}) // it closes the session too; a broken line has done that already
  }
}

/** @param isAdmission the server has just answered, and now decides whether it lets us in */
function explained(cause: unknown, { certificateFile }: Identity, isAdmission: boolean): NexusError {
  if (cause instanceof NexusError) return cause
  const text = cause instanceof Error ? cause.message : String(cause)
  const [status = ''] = /\bBad[A-Z]\w+/.exec(text) ?? []
  const trust = `Have the server trust ${certificateFile}.`
  if (/^Bad(Certificate|SecurityChecks)/.test(status))
    return verificationError('opcua-refused', `it refuses the gateway's certificate (${status})`, { remedy: trust })
  if (/^Bad(UserAccess|IdentityToken)/.test(status) || /user token policy/i.test(text))
    return verificationError('opcua-refused', `it refuses the login (${status || 'it takes no such kind of user'})`, {
      remedy: 'Set "login" to a user of the server who may read.',
    })
  const [why] = /\bE[A-Z_]{5,}\b/.exec(text) ?? [status || text.replace(/\s+/g, ' ').slice(0, 200)]
  // some servers only hang up on a certificate that they do not know
  const remedy = isAdmission ? `${trust} If it does, see its log.` : 'Check the address, the network and the server.'
  return tryAgainError('opcua-unreachable', `the connection failed (${why})`, { remedy }, cause)
}

/** What is wrong, and what to do, of an error of `withOpcua` or `loadLibrary`. */
export function problemOf(error: unknown): { found: string; remedy: string } {
  const remedy = error instanceof NexusError ? error.details['remedy'] : undefined
  return { found: (error as Error).message, remedy: typeof remedy === 'string' ? remedy : '' }
}

import { importOnDemand, prefetch } from '@nexus/runtime/on-demand'

/** The parts of `node-opcua-client` that we use. A checkout does not have the package, and so not its types. It is never asked to write. */
export interface Library {
  OPCUAClient: { create(options: object): Client }
  makeBrowsePath(start: string, path: string): object
  setLogLevel(level: number): void
  crypto_utils: {
    generatePrivateKey(bits: number): Promise<object>
    privateKeyToPEM(key: object): Promise<{ privPem: string }>
    createSelfSignedCertificate(options: object): Promise<{ cert: string }>
    makePrivateKeyFromPem(pem: string): object
    split_der(chain: Buffer): Buffer[]
    CertificatePurpose: { ForApplication: number }
  }
}

export interface Client {
  connect(endpoint: string): Promise<void>
  disconnect(): Promise<void>
  getEndpoints(): Promise<{ securityMode: number; securityPolicyUri: string; serverCertificate: Buffer | null }[]>
  createSession(user?: object): Promise<RawSession>
}

interface Status {
  name: string
}

export interface DataValue {
  statusCode: Status
  value: { dataType: number; arrayType: number; value: unknown }
  sourceTimestamp: Date | null
}

export interface RawSession {
  read(nodes: { nodeId: unknown; attributeId: number }[]): Promise<DataValue[]>
  translateBrowsePath(paths: object[]): Promise<{ statusCode: Status; targets: { targetId: unknown }[] | null }[]>
  readHistoryValue(
    node: { nodeId: string; continuationPoint: Buffer | null },
    start: Date,
    end: Date,
    options: object,
  ): Promise<{
    statusCode: Status
    continuationPoint: Buffer | null
    historyData: { dataValues?: DataValue[] | null } | null
  }>
}

const NAME = 'node-opcua-client'
/** Below its errors, which it would print. */
const SILENT = 0

let loaded: Library | undefined

/** Fetches the package if need be; the gateway works on meanwhile. @throws NexusError `not-fetched` */
export async function loadLibrary(signal?: AbortSignal): Promise<Library> {
  if (loaded) return loaded
  await prefetch(NAME, signal)
  loaded = await importOnDemand<Library>(NAME)
  loaded.setLogLevel(SILENT)
  return loaded
}

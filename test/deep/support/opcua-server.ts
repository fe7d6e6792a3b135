import { spawn } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { freePorts } from '@nexus/runtime/http/ports'
import { findEngine } from './engines.ts'

export const NAMESPACE = 'urn:test:plant'

export interface OpcuaServerOptions {
  /** For its key. A server that starts in the same folder has the same certificate. */
  folder: string
  /** By name. `type` is one of OPC UA, such as `Double`; `unit` is a UNECE code and a name, such as `['KWH', 'kWh']`. */
  nodes: Record<string, { type: string; unit?: [code: string, name: string] }>
  port?: number
  /** Namespaces before ours, which move its index. */
  otherNamespaces?: string[]
  /** As asyncua's `SecurityPolicyType` names it. */
  policy?: string
  /** After so many values of a history, it answers with a continuation point. */
  pageSize?: number
}

type Value = [value: number | boolean, status?: string]

/** Times are in unix seconds. What is left out stays as it is. */
export interface OpcuaChange {
  /** Its clock stands at this time. The gateway reads no history from a server whose clock differs from its own. */
  now?: number
  startedAt?: number
  values?: Record<string, Value>
  /** Added to the history, oldest first. */
  history?: Record<string, [at: number, ...Value][]>
  /** False: it has no history service, like many controllers. */
  hasHistory?: boolean
  /** The certificates of the clients that it lets in, in hex; null for all. */
  trusted?: string[] | null
  login?: [user: string, password: string] | null
}

/** Starts Python's asyncua on 127.0.0.1. It ends with this process at the latest. */
export async function startOpcuaServer(options: OpcuaServerOptions) {
  const { folder, nodes, otherNamespaces = [], policy = 'Basic256Sha256_SignAndEncrypt', pageSize = 10_000 } = options
  const port = options.port ?? (await freePorts(1))[0]
  // the Python that has asyncua is beside its commands
  const python = path.join(path.dirname(findEngine('uaserver')), 'python3')
  const child = spawn(python, [path.join(import.meta.dirname, 'opcua-server.py')], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const ended = once(child, 'exit')
  const answers = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const send = async (json: object) => {
    child.stdin.write(`${JSON.stringify(json)}\n`)
    if ((await answers.next()).done) throw new Error('the OPC UA server has ended: see its output above')
  }
  await send({ folder, nodes, port, policy, pageSize, namespaces: [...otherNamespaces, NAMESPACE] })
  return {
    port,
    endpoint: `opc.tcp://127.0.0.1:${port}/`,
    serverSha256: new X509Certificate(readFileSync(path.join(folder, 'server.der'))).fingerprint256,
    /** A node, as a configuration names it. */
    node: (name: string) => `nsu=${NAMESPACE};s=${name}`,
    set: (change: OpcuaChange) => send(change),
    async stop() {
      child.kill('SIGKILL')
      await ended
    },
  }
}
export type OpcuaServer = Awaited<ReturnType<typeof startOpcuaServer>>

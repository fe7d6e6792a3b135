/** The control plane of Kubernetes on the loopback interface: etcd, the API server, and the controller of StatefulSets. It has no nodes. */
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { freePorts } from '@nexus/runtime/http/ports'
import { eventually } from '../../support/process.ts'
import { type Daemon, findEngine, runEngine, startDaemon } from './engines.ts'

export const NAMESPACE = 'operator'
export type Cluster = Awaited<ReturnType<typeof startCluster>>

export async function startCluster(folder: string) {
  mkdirSync(folder, { recursive: true })
  const at = (name: string) => path.join(folder, name)
  const [etcdPort, peerPort, port] = await freePorts(3)
  const [etcd, peer, url] = [
    `http://127.0.0.1:${etcdPort}`,
    `http://127.0.0.1:${peerPort}`,
    `https://127.0.0.1:${port}`,
  ]
  const token = randomUUID()
  const authority = at('certificates/apiserver.crt')
  writeFileSync(at('tokens.csv'), `${token},admin,admin,system:masters\n`)
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 })
  writeFileSync(at('accounts.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }))
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server: url, 'certificate-authority': authority } }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace: NAMESPACE } }],
    'current-context': 'test',
  }
  writeFileSync(at('kubeconfig'), JSON.stringify(kubeconfig), { mode: 0o600 })

  const daemons: Daemon[] = []
  const start = (name: Parameters<typeof findEngine>[0], flags: Record<string, unknown>) => {
    const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)
    daemons.unshift(startDaemon([findEngine(name), ...args], { logFile: at(`${name}.log`), cwd: folder }))
  }
  const stop = async () => {
    for (const daemon of daemons) await daemon.stop('SIGKILL')
  }

  async function api<T>(method: string, resource: string, body?: object): Promise<T> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
    const headers = { authorization: `Bearer ${token}`, 'content-type': type }
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      request(`${url}${resource}`, { method, headers, ca: readFileSync(authority) }, resolve)
        .on('error', reject)
        .end(body && JSON.stringify(body)),
    )
    const answer = await text(response)
    if ((response.statusCode ?? 500) >= 300) throw new Error(`${method} ${resource}: ${answer}`)
    return JSON.parse(answer)
  }

  try {
    start('etcd', {
      'data-dir': at('etcd'),
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': peer,
      'initial-advertise-peer-urls': peer,
      'initial-cluster': `default=${peer}`,
      'unsafe-no-fsync': true,
    })
    start('kube-apiserver', {
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': port,
      'cert-dir': at('certificates'),
      'token-auth-file': at('tokens.csv'),
      'authorization-mode': 'RBAC',
      'service-account-issuer': url,
      'service-account-key-file': at('accounts.key'),
      'service-account-signing-key-file': at('accounts.key'),
      'service-cluster-ip-range': '10.96.0.0/24',
    })
    // The API server refuses any pod that breaks the strictest Pod Security Standard.
    const metadata = { name: NAMESPACE, labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } }
    await eventually('the API server', async () => {
      for (const daemon of daemons) daemon.requireRunning()
      await pause(500)
      if (!existsSync(authority)) return undefined
      return api('POST', '/api/v1/namespaces', { metadata }).catch(() => undefined)
    })
    start('kube-controller-manager', {
      kubeconfig: at('kubeconfig'),
      controllers: 'statefulset,serviceaccount',
      'secure-port': 0,
      'leader-elect': false,
    })
  } catch (error) {
    await stop()
    throw error
  }

  /** @param kind such as `pods` or `apps/v1/statefulsets` */
  const pathOf = (kind: string) => {
    const group = kind.includes('/') ? `/apis/${path.dirname(kind)}` : '/api/v1'
    return `${group}/namespaces/${NAMESPACE}/${path.basename(kind)}`
  }
  return {
    api,
    pathOf,
    stop,
    get: <T>(kind: string, name: string) => api<T>('GET', `${pathOf(kind)}/${name}`),
    list: async <T>(kind: string) => (await api<{ items: T[] }>('GET', pathOf(kind))).items,
    helm: (args: readonly string[], input?: string) =>
      runEngine('helm', ['--kubeconfig', at('kubeconfig'), ...args], { HOME: folder }, input),
    /** Lets the API server keep resources of the Prometheus Operator. It does not check their fields. */
    async addMonitoringKind(kind: string) {
      const [group, plural] = ['monitoring.coreos.com', `${kind.toLowerCase()}s`]
      const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
      const versions = [{ name: 'v1', served: true, storage: true, schema }]
      await api('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        metadata: { name: `${plural}.${group}` },
        spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
      })
      await eventually(kind, () => api('GET', pathOf(`${group}/v1/${plural}`)).catch(() => undefined))
    },
  }
}

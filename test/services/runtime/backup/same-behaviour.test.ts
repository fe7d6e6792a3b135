import { once } from 'node:events'
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import path from 'node:path'
import { getCACertificates, setDefaultCACertificates, TLSSocket } from 'node:tls'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { selfSigned } from '@nexus/evidence/relayer/operator/certificate'
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, listAlarms, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { readNodeConfig } from '@nexus/runtime/node/config'
import { startNode } from '@nexus/runtime/node/run'
import { expect } from 'chai'
import { mailServer } from '../../../support/mail-server.ts'
import { nexus } from '../../../support/nexus.ts'
import { eventually } from '../../../support/process.ts'
import { deliver } from '../../evidence/relayer/support/cluster.ts'
import { type OperatorNode, type Operators, startOperators } from '../../evidence/relayer/support/operators.ts'
import { catalogue, sealed } from '../../evidence/relayer/support/parts.ts'
import { weaken } from '../../evidence/relayer/support/weaken.ts'

const PASSWORD = 'night-shift-7'
const BEFORE = 'date,precipitation\n2018-02-01,0.0\n2018-02-02,31.5\n'
const NEXT_DAY = '2018-02-03,44.0\n'
const feed = feedSpecFor({
  catalogue,
  model: 'rain-sum-extreme',
  params: { days: 1 },
  adapter: 'csv',
  dataset: 'village-rain',
  datasetVersion: '2018',
  uncertainty: null,
})

/** Lets a client through to a mail server after STARTTLS and a login (RFC 3207, RFC 4954). */
function loginServer(inner: Server, tls: { certificate: string; key: string }): Server {
  const answer = async (socket: Socket, text: string) => {
    socket.write(`${text}\r\n`)
    return String((await once(socket, 'data'))[0]).trim()
  }
  return createServer(async plain => {
    await answer(plain, '220 mail')
    await answer(plain, '250-mail\r\n250 STARTTLS')
    plain.write('220 go on\r\n')
    const secure = new TLSSocket(plain, { isServer: true, cert: tls.certificate, key: tls.key }).on('error', () => {})
    await once(secure, 'data')
    const login = await answer(secure, '250-mail\r\n250 AUTH PLAIN')
    if (login !== `AUTH PLAIN ${btoa(`\0nexus\0${PASSWORD}`)}`) return void secure.end('535 no\r\n')
    const mail = connect((inner.address() as AddressInfo).port, '127.0.0.1').on('error', () => {})
    await once(mail, 'data')
    secure.pipe(mail).pipe(secure).write('235 welcome\r\n')
  })
}

describe('a restored node, compared with the original (long)', () => {
  const mails: string[] = []
  const trusted = getCACertificates()
  const tls = selfSigned('localhost', 'mail', new Date())
  const mail = mailServer(mails, () => true)
  const login = loginServer(mail, tls)
  let world: Operators
  let operators: OperatorNode[]
  const at = (...names: string[]) => path.join(world.root, ...names)
  const run = (...args: string[]) => nexus(args, { cwd: world.root })

  /** Operators without ether sign, and anchor nothing. So a pack stays open for the restored one. */
  async function addOperator(dir: string): Promise<OperatorNode> {
    const url = `http://127.0.0.1:${(await freePorts(1))[0]}`
    const { stdout, stderr } = await run(
      ...['node', 'add', 'relayer', '--dir', dir, '--url', url, '--source', 'village-rain=rain.csv', '--json'],
      ...['--rpc', world.url, '--manifest', 'manifest.json'],
    )
    expect(stderr).to.equal('')
    await weaken(readRelayerConfig(at(dir, 'relayer', 'relayer.json')).operator)
    return world.moved({ operator: JSON.parse(stdout).operator, url }, path.join(dir, 'relayer'))
  }

  before(async () => {
    setDefaultCACertificates([tls.certificate])
    for (const server of [mail, login]) await once(server.listen(0, '127.0.0.1'), 'listening')
    world = await startOperators('2018-03-01T00:00:00Z')
    writeFileSync(at('rain.csv'), BEFORE)
    operators = []
    for (const dir of ['node', 'peer-1', 'peer-2', 'peer-3']) operators.push(await addOperator(dir))
    await world.announce(operators, 0)
    const { port } = login.address() as AddressInfo
    const addresses = { from: 'nexus@example.org', to: ['night@example.org'] }
    const alerts = { mail: { host: 'localhost', port, user: 'nexus', passwordFile: 'mail-password', ...addresses } }
    const written = JSON.parse(readFileSync(at('node', 'node.json'), 'utf8'))
    writeFileSync(
      at('node', 'node.json'),
      JSON.stringify({ ...written, listen: { port: 0 }, alerts, logLevel: 'silent' }),
    )
    writeFileSync(at('node', 'mail-password'), PASSWORD, { mode: 0o600 })
  })
  after(async () => {
    await world?.stop()
    forgetAlarms()
    setDefaultCACertificates(trusted)
    for (const server of [mail, login]) server.close()
  })

  const forgetAlarms = () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  }

  /** The evidence for the day after the backup, from a file that ends with this line. */
  async function packOf(line: string, sequence: number) {
    const file = at(`rain-${sequence}.csv`)
    writeFileSync(file, `${BEFORE}${line}`)
    const window = { from: Date.UTC(2018, 1, 3) / 1_000, to: Date.UTC(2018, 1, 4) / 1_000 }
    const access = {
      kind: 'pinned',
      path: file,
      url: 'file:///rain.csv',
      licence: 'none',
      retrievedAt: '2018-02-05T00:00:00Z',
    } as const
    const { pack, zip } = await sealed({ feed, window, sequence, access })
    return { aepId: pack.aepId, zip }
  }

  async function verdictOf(relayer: OperatorNode, { aepId, zip }: { aepId: Hex; zip: Uint8Array }) {
    await eventually(
      'the relayer to take the pack',
      async () => (await deliver(relayer.url, zip)).status < 500 || undefined,
    )
    return eventually('a verdict', async () => {
      if (await relayer.signs(aepId)) return 'signed'
      const answer = await fetch(`${relayer.url}/packs/${aepId}/outcome`)
      const { outcome, differences = [] } = (await answer.json()) as {
        outcome: string
        differences?: { check: string }[]
      }
      const checks = differences.map(({ check }) => check)
      return outcome === 'refused' && !checks.includes('signed before') ? `refused: ${checks}` : undefined
    })
  }

  /** The mail that the node sends for an alarm, without its ID and times. */
  async function mailOf(dir: string): Promise<string> {
    forgetAlarms()
    raiseAlarm({ code: 'flood', subject: 'cellar', message: 'water in the cellar' })
    mails.length = 0
    const node = await startNode(at(dir), readNodeConfig(at(dir)), [])
    try {
      const text = await eventually('a mail', async () => mails[0])
      return text.replace(/^(Message-ID|Date):.*$/gim, '').replace(/\d{4}-\d\d-\d\dT[\d:]+Z/g, '')
    } finally {
      await node.stop()
    }
  }

  it('signs the same true pack, refuses the same false one, and sends the same mail', async () => {
    const [original, ...peers] = operators as [OperatorNode, ...OperatorNode[]]
    await Promise.all(operators.map(one => one.start()))
    expect((await run('node', 'backup', '--out', 'backup')).stderr).to.equal('')
    appendFileSync(at('rain.csv'), NEXT_DAY)
    const [lie, truth] = [await packOf('2018-02-03,99.0\n', 2), await packOf(NEXT_DAY, 1)]
    const behaviourOf = async (relayer: OperatorNode, dir: string) => ({
      lie: await verdictOf(relayer, lie),
      truth: await verdictOf(relayer, truth),
      mail: await mailOf(dir),
    })
    const expected = await behaviourOf(original, 'node')
    expect(expected.truth).to.equal('signed')
    expect(expected.lie).to.match(/^refused: \w/)
    expect(expected.mail).to.include('water in the cellar').and.include('To: night@example.org')
    for (const peer of peers) expect(await verdictOf(peer, truth)).to.equal('signed')

    await original.stop()
    const secrets = ['mail-password', 'relayer/passphrase']
    for (const name of secrets) cpSync(at('node', name), at('safe', name))
    rmSync(at('node'), { recursive: true })
    const { stdout } = await run('node', 'restore', 'backup', '--dir', 'restored', '--json')
    const asked = JSON.parse(stdout).missing.map(({ file }: { file: string }) => file)
    expect(asked).to.deep.equal(secrets.map(name => at('restored', name)))
    cpSync(at('safe'), at('restored'), { recursive: true })
    const restored = world.moved(original, 'restored/relayer')
    const { isRecovering } = await world.command<{ isRecovering: boolean }>(
      'operator',
      'status',
      '--config',
      'restored/relayer/relayer.json',
      '--json',
    )
    expect(isRecovering, 'it may have signed since the backup').to.equal(true)
    await restored.start()
    expect(await behaviourOf(restored, 'restored')).to.deep.equal(expected)
  })
})

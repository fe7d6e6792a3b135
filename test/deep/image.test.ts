/** The shipped Dockerfile, built with buildah and run in a chroot. It needs root, Debian's packages and the npm registry. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { chown } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { writeManifest } from '@nexus/chain/manifest'
import { freePorts } from '@nexus/runtime/http/ports'
import { type LocalChain, spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { expect } from 'chai'
import { createClient, http } from 'viem'
import { parse } from 'yaml'
import { deployNexus } from '../../services/lib/src/testing/deploy-nexus.ts'
import { type Inbox, startInbox } from '../support/inbox.ts'
import { installedPackage } from '../support/installed.ts'
import { eventually, getJson } from '../support/process.ts'
import { type Daemon, findEngine, runEngine, startDaemon } from './support/engines.ts'

const CA_BUNDLE = '/etc/ssl/certs/ca-certificates.crt'

describe('the image, built with buildah', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-image-'))
  const at = (name: string) => path.join(folder, name)
  const env = { PATH: process.env['PATH'], HOME: folder, TMPDIR: folder, BUILDAH_ISOLATION: 'chroot' }
  const storage = ['--root', at('storage'), '--runroot', at('run'), '--storage-driver', 'vfs']
  let chain: LocalChain | undefined
  let inbox: Inbox | undefined
  let node: Daemon | undefined

  async function must(name: 'buildah' | 'debootstrap', args: readonly string[]): Promise<string> {
    const { ok, stdout, stderr } = await runEngine(name, args, env)
    expect(ok, `${name} ${args.join(' ')}\n${stdout.slice(-2_000)}${stderr.slice(-4_000)}`).to.equal(true)
    return stdout.trim()
  }
  const buildah = (...args: string[]) => must('buildah', [...storage, ...args])

  /** No registry of images is asked: Debian's base system stands in for both, one with this Node and npm. */
  async function createBaseImages(): Promise<void> {
    const container = await buildah('from', 'scratch')
    const root = await buildah('mount', container)
    await must('debootstrap', ['--variant=minbase', 'bookworm', root])
    rmSync(path.join(root, 'var/cache/apt'), { recursive: true })
    await buildah('config', '--env', 'PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', container)
    await buildah('commit', container, 'docker.io/library/debian:bookworm-slim')
    await buildah('run', container, '--', 'apt-get', 'update')
    await buildah('run', container, '--', 'apt-get', 'install', '--yes', 'libatomic1') // as Node's own image has it
    const local = (name: string) => path.join(root, 'usr/local', name)
    cpSync(process.execPath, local('bin/node'))
    cpSync(path.resolve(realpathSync(findEngine('npm')), '../..'), local('lib/node_modules/npm'), { recursive: true })
    symlinkSync('../lib/node_modules/npm/bin/npm-cli.js', local('bin/npm'))
    cpSync(CA_BUNDLE, local('share/ca.crt'), { dereference: true })
    await buildah('config', '--env', 'npm_config_cafile=/usr/local/share/ca.crt', container)
    await buildah('commit', '--rm', container, 'docker.io/library/node:26-bookworm-slim')
  }

  after(async () => {
    await node?.stop()
    await chain?.stop()
    inbox?.stop()
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  })

  it("sets up a node and runs it as user 1000, with Compose's command, and its alarm reaches a webhook", async () => {
    await createBaseImages()
    const context = path.join(installedPackage().modules, 'nexus')
    const shipped = path.join(context, 'dist/deploy/operate')
    await buildah('bud', '--pull-never', '--file', `${shipped}/Dockerfile`, '--tag', 'nexus', context)
    const { Entrypoint, WorkingDir } = JSON.parse(await buildah('inspect', '--type', 'image', 'nexus')).OCIv1.config
    const container = await buildah('from', '--pull-never', 'nexus')
    mkdirSync(at('home'))
    await chown(at('home'), 1000, 1000)
    const inside = ['run', '--volume', `${at('home')}:${WorkingDir}`, container, '--']
    expect(await buildah(...inside, 'id', '-u')).to.equal('1000')

    chain = await spawnLocalChain({ journal: at('journal') })
    inbox = await startInbox()
    writeManifest(at('home/manifest.json'), (await deployNexus(createClient({ transport: http(chain.url) }))).manifest)
    const [port, relayerPort, keeperPort] = await freePorts(3)
    const on = ['--rpc', chain.url, '--manifest', 'manifest.json']
    const add = (...args: string[]) => buildah(...inside, ...Entrypoint, 'node', 'add', ...args, ...on)
    await add('relayer', '--url', `https://127.0.0.1:${relayerPort}`)
    await add('keeper', '--listen', `${keeperPort}`)
    const file = at('home/node/node.json')
    const alerts = { ...inbox.alerts, pauseSeconds: 0 }
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), listen: { port }, alerts }))

    const { command } = parse(readFileSync(`${shipped}/compose/compose.yaml`, 'utf8')).services.node
    node = startDaemon([findEngine('buildah'), ...storage, ...inside, ...Entrypoint, ...command], {
      logFile: at('node.log'),
      env,
    })
    const alarm = eventually('the alarm', async () => inbox?.take().find(({ kind }) => kind === 'not-in-committee'))
    await Promise.race([alarm, node.ended])
    node.requireRunning()
    expect((await alarm).message).to.include('relayer: version 1 of the committee does not name')
    expect(await getJson(`http://127.0.0.1:${keeperPort}/health`)).to.deep.equal({ ok: true })
  })
})

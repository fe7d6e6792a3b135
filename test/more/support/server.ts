/** A server of docs/how-to/go-live.md: real nginx with TLS, and the command of the systemd unit. Its `/etc` is a folder of the test. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { getCACertificates, setDefaultCACertificates } from 'node:tls'
import { portOffsets } from '@nexus/deploy/apply/addresses'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { findEngine } from '../../deep/support/engines.ts'
import { eventually } from '../../support/process.ts'
import { type Network, words } from './installed-network.ts'

const HOST = '127.0.0.1'

/** Stands in for certbot. The test and all its commands trust the certificate. */
export function issueCertificate({ file, env }: Network): void {
  mkdirSync(file('certificate'))
  const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout privkey.pem'
  const request = `req -x509 ${key} -out fullchain.pem -subj /CN=nginx -addext subjectAltName=IP:${HOST}`
  execFileSync('openssl', words(request), { cwd: file('certificate'), stdio: 'pipe' })
  env['NODE_EXTRA_CA_CERTS'] = file('certificate/fullchain.pem')
  setDefaultCACertificates([...getCACertificates(), readFileSync(file('certificate/fullchain.pem'), 'utf8')])
}

/** @param folder stands for /var/lib/nexus/network @param port of the node's status page */
export async function prepareServer(network: Network, name: string, folder: string, port: number) {
  const etc = (...names: string[]) => path.join(network.file(`${name}-etc`), ...names)
  const [httpsPort] = await freePorts(1)
  const url = `https://${HOST}:${httpsPort}`
  for (const one of [folder, etc('systemd/system'), etc('nginx/conf.d')]) mkdirSync(one, { recursive: true })
  cpSync(network.file('certificate'), etc('letsencrypt/live', HOST), { recursive: true })
  let nginx: ChildProcess | undefined

  async function startUnit(unitName: string, probe: string): Promise<void> {
    const unit = etc('systemd/system', `${unitName}.service`)
    const { status, stderr } = spawnSync(findEngine('systemd-analyze'), ['verify', unit], { encoding: 'utf8' })
    expect([status, stderr]).to.deep.equal([0, ''])
    const [, line = ''] = /^ExecStart=(.+)$/m.exec(readFileSync(unit, 'utf8')) ?? []
    expect(line).to.include('/var/lib/nexus/network/')
    const [command = '', ...args] = words(line.replace('/var/lib/nexus/network', folder))
    // Like systemd, it passes on neither the shell's folder nor its variables.
    const env = {
      HOME: folder,
      PATH: `${path.dirname(network.installed.command)}:${network.installed.env['PATH']}`,
      NODE_EXTRA_CA_CERTS: network.env['NODE_EXTRA_CA_CERTS'],
    }
    await network.start(name, args.join(' '), `http://127.0.0.1:${port}${probe}`, { command, cwd: etc(), env })
  }

  async function startNginx(): Promise<void> {
    const site = readFileSync(etc('nginx/conf.d/nexus.conf'), 'utf8')
      .replace('listen 443', `listen ${HOST}:${httpsPort}`)
      .replace(':7410', `:${port + portOffsets.site}`)
      .replaceAll('/etc/', `${etc()}/`)
    const scratch = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(kind => `${kind}_temp_path ${kind};`)
    const main = 'daemon off; master_process off; pid nginx.pid; error_log error.log; events {}'
    writeFileSync(etc('nginx/nginx.conf'), `${main}\nhttp { access_log off; ${scratch.join(' ')}\n${site}}\n`)
    const args = ['-p', etc('nginx'), '-c', 'nginx.conf', '-e', 'stderr']
    execFileSync(findEngine('nginx'), [...args, '-t'], { stdio: 'pipe' })
    nginx = spawn(findEngine('nginx'), args, { stdio: 'ignore' })
    await eventually('nginx', async () => (await fetch(`${url}/health`).catch(() => undefined))?.ok || undefined)
  }

  return {
    url,
    /** Runs the page's lines that copy the two files. */
    install(script: string): void {
      const local = script.replace('$(npm root --global)', network.installed.modules).replaceAll('/etc/', `${etc()}/`)
      execFileSync('sh', ['-euc', local], { env: { ...process.env, HOST } })
    },
    /** Does what the page's lines ask of systemd. @param probe the path that answers once the node has started */
    async start(script: string, probe: string): Promise<void> {
      for (const line of script.split('\n'))
        if (line === 'systemctl reload nginx') await startNginx()
        else await startUnit(/^systemctl enable --now (\S+)$/.exec(line)?.[1] ?? expect.fail(line), probe)
    },
    async stop(): Promise<void> {
      if (nginx?.kill()) await once(nginx, 'exit')
      nginx = undefined
      await network.stopProcess(name)
    },
  }
}

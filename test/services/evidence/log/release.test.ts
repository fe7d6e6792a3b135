import { execFileSync } from 'node:child_process'
import { createPublicKey, verify } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { newKey, readPublicKey, readSecretKey } from '@nexus/evidence/log/notes'
import { hashFolder, readStatement, releaseStatement, signStatement } from '@nexus/evidence/log/release'
import { expect } from 'chai'
import { partsOf } from '../../../../scripts/parts.ts'
import { nexus } from '../../../support/nexus.ts'

const key = readSecretKey(newKey('example.org/releases'))
const release = {
  version: '1.2.3',
  files: [{ name: 'nexus-1.2.3.tgz', digest: { sha256: 'aa', dirHash: 'bb' } }],
  ...{ commit: 'cc', lockSha256: 'dd', tools: { node: '24.8.0' }, builtAt: '2027-01-01T00:00:00Z' },
}

describe('statements of releases', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-statement-'))
  })
  after(() => rmSync(folder, { recursive: true, force: true }))

  it('are signed as DSSE says', () => {
    const { payloadType, payload, signatures } = JSON.parse(signStatement(releaseStatement(release, key.name), key))
    const text = Buffer.from(payload, 'base64').toString('utf8')
    const message = `DSSEv1 28 application/vnd.in-toto+json ${text.length} ${text}`
    expect(payloadType).to.equal('application/vnd.in-toto+json')
    const signature = Buffer.from(signatures[0].sig, 'base64')
    expect(verify(null, Buffer.from(message), createPublicKey(key.secret), signature)).to.equal(true)
    expect(JSON.parse(text)).to.include({
      _type: 'https://in-toto.io/Statement/v1',
      predicateType: 'https://slsa.dev/provenance/v1',
    })
  })

  it('are refused with another key, or another word', () => {
    const envelope = signStatement(releaseStatement(release, key.name), key)
    expect(readStatement(envelope, key).subject).to.deep.equal(release.files)
    const other = readSecretKey(newKey('example.org/releases'))
    expect(() => readStatement(envelope, other)).to.throw('not signed by example.org/releases')
    const changed = JSON.parse(envelope)
    changed.payload = Buffer.from(Buffer.from(changed.payload, 'base64').toString().replace('"aa"', '"ab"')).toString(
      'base64',
    )
    expect(() => readStatement(JSON.stringify(changed), key)).to.throw('not signed by')
    expect(() => readStatement('{}', key)).to.throw('no signed statement of a release')
  })

  it('name a folder by the hash of what sha256sum prints', () => {
    const files = { 'b.txt': 'two', 'a/c.txt': 'one', 'a.txt': '' }
    mkdirSync(path.join(folder, 'tree/a'), { recursive: true })
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, 'tree', name), text)
    const script = 'sha256sum a.txt a/c.txt b.txt | sha256sum'
    const printed = execFileSync('sh', ['-c', script], { cwd: path.join(folder, 'tree'), encoding: 'utf8' })
    expect(hashFolder(path.join(folder, 'tree'))).to.equal(printed.slice(0, 64))
  })

  it('say of a checkout with changes, or of another commit, that it was not released', async () => {
    const file = path.join(folder, 'nexus-1.2.3.intoto.json')
    writeFileSync(file, signStatement(releaseStatement(release, key.name), key))
    const text = JSON.parse(signStatement(releaseStatement(release, key.name), key)).signatures[0].keyid
    expect(readPublicKey(text).name).to.equal('example.org/releases')
    const { status, stdout } = await nexus(['doctor', '--release', file, '--release-key', text])
    expect(stdout).to.match(
      /✗ software +a checkout (with changes of its own|of commit [0-9a-f]{40}: it is not release 1\.2\.3)/,
    )
    expect(status).to.equal(3)
  })
})

describe('the list of parts of a release', () => {
  const component = (name: string, version: string) => ({ 'bom-ref': `${name}@${version}`, name, version })
  const all = {
    serialNumber: 'urn:uuid:1',
    metadata: { timestamp: 'now', component: component('folder', '1.2.3') },
    components: [
      component('zod', '4.0.0'),
      component('zod', '3.0.0'),
      component('mocha', '12.0.0'),
      component('hardhat', '3.0.0'),
    ],
    dependencies: [
      { ref: 'zod@4.0.0', dependsOn: ['mocha@12.0.0'] },
      { ref: 'mocha@12.0.0', dependsOn: [] },
    ],
  }

  it('has what is in the package, and the same for the same commit', () => {
    const { components, metadata, dependencies, ...rest } = partsOf(
      all,
      { parts: ['zod@4.0.0'], fetched: { hardhat: '3.0.0' } },
      '2027-01-01T00:00:00Z',
    )
    expect(components.map(one => [one['bom-ref'], one.scope])).to.deep.equal([
      ['zod@4.0.0', 'required'],
      ['hardhat@3.0.0', 'optional'],
    ])
    expect([metadata.timestamp, metadata.component.name]).to.deep.equal(['2027-01-01T00:00:00Z', 'nexus'])
    expect(dependencies).to.deep.equal([{ ref: 'zod@4.0.0', dependsOn: [] }])
    expect(rest).to.deep.equal({})
  })

  it('fails rather than leave one out', () => {
    expect(() => partsOf(all, { parts: ['viem@2.0.0'], fetched: {} }, '')).to.throw('does not list viem@2.0.0')
  })
})

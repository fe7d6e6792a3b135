import { globSync, readFileSync } from 'node:fs'
import { expect } from 'chai'
import { commands } from '../../../services/cli/src/commands.ts'
import { listenField } from '../../../services/cli/src/shared/address.ts'
import { action, build, group, invocation } from '../../../services/cli/src/shared/define.ts'
import { nexus } from '../../support/nexus.ts'

async function help(command: string): Promise<string> {
  const { status, stdout, stderr } = await nexus(`${command} --help`.trim().split(' '))
  expect(status, stderr).to.equal(0)
  return stdout
}

describe('the help', () => {
  const blocks = globSync('docs/guide/[0-9]*.md')
    .sort()
    .flatMap(page => readFileSync(page, 'utf8').split('```'))
    .filter(part => part.startsWith('sh\n'))
    .join('')
  const namesIn = (text: string) => [...text.matchAll(/^ {2}([a-z][a-z-]*) {2}/gm)].map(([, name = '']) => name)

  /** @returns the subcommands that the guide uses */
  async function expectGuideFirst(group: string): Promise<string[]> {
    const text = await help(group || '--all')
    const lists = text.split('\n\n').filter(part => !/^(Arguments|Options):/.test(part) && namesIn(part).length > 0)
    const typed = [...blocks.matchAll(new RegExp(`\\b${`nexus ${group}`.trim()} ([a-z-]+)`, 'g'))].map(
      ([, name = '']) => name,
    )
    const used = [...new Set(typed)].filter(name => name !== 'help' && lists.flatMap(namesIn).includes(name))
    if (used.length === 0) expect(text).not.to.include('Main commands')
    else expect(namesIn(`${lists[0]}`), `nexus ${group}: run \`npm run commands\``).to.deep.equal(used)
    return used
  }

  it('begins with the commands that the guide runs, in its order, for nexus and for each group', async () => {
    const groups = await expectGuideFirst('')
    expect(groups).to.include.members(['cover', 'pool', 'reconstruct'])
    for (const group of groups) await expectGuideFirst(group)
  })

  it('fits one screen, with the five systems and every group that the guide runs', async () => {
    const text = await help('')
    const lines = text.trimEnd().split('\n')
    expect(lines).to.have.length.at.most(30)
    expect(lines.filter(line => line.length > 80 && !line.startsWith('The guide: '))).to.deep.equal([])
    for (const [system, group] of [
      ['NVM multisig governance', 'nvm'],
      ['Rail DAOs', 'rail'],
      ['Parametric payouts', 'cover'],
      ['Quadratic funding', 'round'],
      ['Staking and slashing', 'operator'],
    ])
      expect(text).to.include(`\n${system}:\n  ${group} `)
    // The city's page also plays gauges' owners, residents and an engineer, whose commands do not fit.
    const groups = (await expectGuideFirst('')).filter(name => !['station', 'residents', 'credential'].includes(name))
    expect(namesIn(text)).to.include.members([...groups, 'dispute', 'pay'])
    expect(Object.keys(commands)).to.include.members(namesIn(text))
    expect(text).to.include('nexus --help --all')
    expect((await nexus(['help'])).stdout).to.equal(text)
  })

  for (const words of ['--help --all', '--all', 'help --all', '--all -h'])
    it(`has every command as: nexus ${words}`, async () => {
      const { status, stdout } = await nexus(words.split(' '))
      const legacy = /^For earlier contracts: (.*)/m.exec(stdout)?.[1]?.split(', ') ?? []
      expect(status).to.equal(0)
      expect([...namesIn(stdout), ...legacy]).to.have.members([
        ...Object.keys(commands).filter(name => !['aep', 'grievance'].includes(name)),
        'evidence',
        'complaint',
        'help',
      ])
    })

  it('explains and suggests a command that its first screen leaves out', async () => {
    expect(namesIn(await help(''))).not.to.include('complaint')
    expect((await nexus(['help', 'grievance'])).stdout).to.include('Usage: nexus grievance')
    expect((await nexus(['greivance'])).stderr).to.include('Did you mean grievance?')
  })

  for (const command of [
    'round attest',
    'round gate',
    'round index',
    'round teller',
    'residents open',
    'feed open',
    'feed gateway',
    'nip submit-standards',
  ])
    it(`offers no Safe for ${command}, which needs a key`, async () => {
      expect(await help(command))
        .to.include('--keystore')
        .and.not.match(/--safe|--unsigned|--again|--from/)
    })

  it('leaves --all to a command', async () => {
    const { status, stderr } = await nexus(['clock', '+1d', '--all'])
    expect(status).to.equal(2)
    expect(stderr).to.include("unknown option '--all'")
  })
})

describe('names of commands and flags', () => {
  for (const [former, usual] of [
    ['aep verify', 'evidence verify'],
    ['grievance arbiters join', 'complaint arbiters join'],
  ] as const)
    it(`${former} and ${usual} are one command`, async () => {
      expect((await help(former)).replace(`Usage: nexus ${former} `, `Usage: nexus ${usual} `))
        .to.equal(await help(usual))
        .and.include(`Usage: nexus ${usual} `)
        .and.not.include(`nexus ${former}`)
    })

  it('a run has the same path under either name, so that a repeat is recognised', async () => {
    const paths: unknown[] = []
    const guarantee = action({ description: '', example: '', run: () => paths.push(invocation.getStore()?.path) })
    for (const name of ['guarantee', 'list-for-compensation'])
      await build('pool', group('', { guarantee })).parseAsync([name], { from: 'user' })
    expect(paths).to.deep.equal([
      ['pool', 'guarantee'],
      ['pool', 'guarantee'],
    ])
  })

  it('pool guarantee leads to list-for-compensation, and the help has only that', async () => {
    expect(await help('pool guarantee')).to.include('Usage: nexus pool list-for-compensation [options]')
    expect(await help('pool'))
      .to.include('\n  list-for-compensation ')
      .and.not.include('\n  guarantee ')
  })

  it('leaves out the commands that `nexus node` or `pool create` repeats, and still has them', async () => {
    const doctors = ['operator', 'keeper', 'observatory', 'station'].map(name => `${name} doctor`)
    for (const command of ['operator init', 'operator backup', 'operator restore', ...doctors, 'pool offer']) {
      const [name = '', verb] = command.split(' ')
      expect(await help(name), command).not.to.include(`\n  ${verb} `)
      expect(await help(command)).to.include(`Usage: nexus ${command.replace('offer', 'create')} `)
    }
  })

  it('--listen takes a port on this machine', async () => {
    async function parse(...words: string[]): Promise<unknown> {
      let result: unknown
      const run = (input: unknown) => {
        result = input
      }
      return build('serve', action({ description: '', example: '', options: { listen: listenField('', '7440') }, run }))
        .exitOverride()
        .configureOutput({ writeErr: () => {} })
        .parseAsync(words, { from: 'user' })
        .then(
          () => result,
          error => error.code,
        )
    }
    expect(await parse()).to.deep.equal({ listen: 7440 })
    expect(await parse('--listen', '82')).to.deep.equal({ listen: 82 })
    expect(await parse('--listen', '127.0.0.1:83')).to.deep.equal({ listen: 83 })
    expect(await parse('--listen', '0.0.0.0:84')).to.equal('bad-port')
    expect(await parse('--listen', '65536')).to.equal('bad-port')
  })

  it('pool list shows no way to send, and fails for a script that lost its pool', async () => {
    expect(await help('pool list')).not.to.match(/\[pool\]|Arguments|--yes|--as-calls/)
    const { status, stderr } = await nexus(['pool', 'list', '--as-calls'])
    expect(status).to.equal(2)
    expect(stderr).to.include('nexus pool list-for-compensation POOL')
  })
})

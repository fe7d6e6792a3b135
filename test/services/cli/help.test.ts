import { globSync, readFileSync } from 'node:fs'
import { expect } from 'chai'
import { commands } from '../../../services/cli/src/commands.ts'
import { listenField } from '../../../services/cli/src/shared/address.ts'
import { action, build } from '../../../services/cli/src/shared/define.ts'
import { toIntent } from '../../../services/cli/src/shared/intent.ts'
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
        ...Object.keys(commands).filter(name => name !== 'aep'),
        'evidence',
        'help',
      ])
    })

  it('explains and suggests a command that its first screen leaves out', async () => {
    expect(namesIn(await help(''))).not.to.include('complaint')
    expect((await nexus(['help', 'complaint'])).stdout).to.include('Usage: nexus complaint')
    expect((await nexus(['complain'])).stderr).to.include('Did you mean complaint?')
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
  it('aep and evidence are one command', async () => {
    expect((await help('aep verify')).replace('Usage: nexus aep verify ', 'Usage: nexus evidence verify '))
      .to.equal(await help('evidence verify'))
      .and.include('Usage: nexus evidence verify ')
      .and.not.include('nexus aep')
  })

  it('an interrupted run keeps the name that its journal has', () => {
    const paths = ['complaint arbiters join', 'pool list-for-compensation', 'pool collect']
    expect(paths.map(path => toIntent(path.split(' '), {}))).to.deep.equal([
      { command: 'nexus grievance arbiters join' },
      { command: 'nexus pool guarantee' },
      { command: 'nexus pool collect' },
    ])
  })

  for (const [line, said] of [
    ['grievance list', "unknown command 'grievance'"],
    ['pool offer pool.json', "unknown command 'offer'"],
    ['pool guarantee', "unknown command 'guarantee'"],
    ['operator backup', "unknown command 'backup'"],
    ['station doctor', "unknown command 'doctor'"],
    ['keeper doctor --config keeper.json', "unknown command 'doctor'"],
    ['observatory doctor', "unknown command 'doctor'"],
    ['pool list-for-compensaton', 'Did you mean list-for-compensation?'],
    ['keeper int', 'Did you mean init?'],
  ] as const)
    it(`nexus ${line} is refused: ${said}`, async () => {
      const { status, stderr } = await nexus(line.split(' '))
      expect(status).to.equal(2)
      expect(JSON.parse(stderr).message).to.include(said)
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

  it('pool list takes no pool and no way to send', async () => {
    expect(await help('pool list')).not.to.match(/\[pool\]|Arguments|--yes|--as-calls/)
    const pool = `0x${'0f'.repeat(30)}0000`
    for (const words of [[pool, '--yes'], [pool], ['--as-calls']]) {
      const { status, stderr } = await nexus(['pool', 'list', ...words])
      expect(status).to.equal(2)
      expect(JSON.parse(stderr).message).to.match(/^(unknown option|too many arguments)/)
    }
  })
})

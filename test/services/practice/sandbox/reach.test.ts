import { globSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'chai'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const { resolve } = createRequire(import.meta.url)

/** The files that an entry imports, directly or through others; packages of the project are followed, others are not. */
function reachedFrom(entry: string): Set<string> {
  const reached = new Set<string>()
  const pending = [entry]
  for (let file = pending.pop(); file; file = pending.pop()) {
    if (reached.has(file)) continue
    reached.add(file)
    const text = readFileSync(path.join(root, file), 'utf8')
    for (const [, target = ''] of text.matchAll(/(?:from|import)\s*\(?\s*'([^']+)'/g)) {
      if (target.startsWith('.')) pending.push(path.relative(root, path.resolve(root, path.dirname(file), target)))
      if (target.startsWith('@nexus/')) pending.push(path.relative(root, resolve(target)))
    }
  }
  return reached
}

describe('the operators that lie', () => {
  it('are out of reach of every service that runs in earnest', () => {
    const entries = [
      'services/evidence/src/relayer/main.ts',
      'services/evidence/src/observatory/main.ts',
      'services/payout/src/keeper/main.ts',
      'services/payout/src/reconstruct/reconstruct.ts',
      ...globSync(
        'services/cli/src/{relayer,operator,observatory,keeper,aep,policy,payout,index,reconstruct}/command.ts',
        {
          cwd: root,
        },
      ),
    ]
    expect(entries.length).to.be.greaterThan(8)
    for (const entry of entries) {
      const reached = [...reachedFrom(entry)]
      expect(reached.length, `files that ${entry} reaches`).to.be.greaterThan(3)
      expect(
        reached.filter(file => file.startsWith('services/practice/src/sandbox/')),
        entry,
      ).to.deep.equal([])
    }
  })

  it('reach the real services, of which each is one with one thing replaced', () => {
    expect([...reachedFrom('services/practice/src/sandbox/run-forging-relayer.ts')]).to.include(
      'services/evidence/src/relayer/relayer.ts',
    )
    expect([...reachedFrom('services/practice/src/sandbox/run-forging-observatory.ts')]).to.include(
      'services/evidence/src/observatory/observatory.ts',
    )
  })
})

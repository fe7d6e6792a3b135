import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'

const CLOCK = /\bblock\.(timestamp|number)\b|\bTime\.timestamp\(|\bclock\(\)/
const MEMBER = /^ {4}(?:(?:function|modifier) (\w+)|(constructor))\b/m

/** Each `Contract.function` whose body reads the time or the block number. */
export function listClockReaders(): string[] {
  const readers = globSync('contracts/**/*.sol').flatMap(file => {
    const code = readFileSync(file, 'utf8').replace(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '')
    return code.split(new RegExp(`(?=${MEMBER.source.replace(/\((?!\?)/g, '(?:')})`, 'm')).flatMap(member => {
      const [, name, ofConstructor] = MEMBER.exec(member) ?? []
      const body = member.slice(member.indexOf('{'))
      return (name ?? ofConstructor) && CLOCK.test(body)
        ? `${path.basename(file, '.sol')}.${name ?? ofConstructor}`
        : []
    })
  })
  return [...new Set(readers)].sort()
}

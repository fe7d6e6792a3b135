import { globSync, readFileSync } from 'node:fs'

/** Returns the `@example` blocks in the doc comments of the SDK's functions, by the function's name. */
export function readExamples(): Map<string, string[]> {
  const examples = new Map<string, string[]>()
  for (const file of globSync('services/lib/src/**/*.ts')) {
    const documented = /\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\nexport (?:async )?(?:function|const) (\w+)/g
    for (const [, comment = '', name = ''] of readFileSync(file, 'utf8').matchAll(documented)) {
      const blocks = comment.replace(/^ \* ?/gm, '').split(/^(?=@\w)/m)
      const found = blocks.filter(block => block.startsWith('@example')).map(block => block.slice('@example'.length))
      examples.set(name, [...(examples.get(name) ?? []), ...found])
    }
  }
  return examples
}

import ts from 'typescript'
import type { Fact, Facts } from './fact.ts'
import { nodesIn, parse, sourcesOf, stringsOf } from './sources.ts'

/**
 * The codes that monitoring rules and webhooks match. An alarm is an object with `code` and `subject`; an alert that is sent without an
 * alarm has `kind` and `subject`. Both reach a webhook in the same field, so a code may change from one to the other.
 */
export function alarmsOf(root: string): Facts {
  const found: Record<string, Fact> = {}
  for (const source of sourcesOf(root).filter(({ text }) => /\bsubject\b/.test(text)))
    for (const { properties } of nodesIn(parse(source), ts.isObjectLiteralExpression)) {
      const field = (name: string) => properties.find(property => property.name?.getText() === name)
      const code = field('code') ?? field('kind')
      if (!field('subject') || !code) continue
      for (const name of stringsOf(ts.isPropertyAssignment(code) ? code.initializer : code.name))
        found[name] = { is: 'alarm' }
    }
  // The payment bridge's alarms all have one subject, which a function adds.
  for (const { text } of sourcesOf(root))
    for (const [, name = ''] of text.matchAll(/\bsetAlarm\(\s*(?:\w+|\{[^}]*\}),\s*'([a-z-]+)'/g))
      found[name] = { is: 'alarm' }
  return found
}

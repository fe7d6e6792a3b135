import { readFileSync } from 'node:fs'
import type { Fact, Facts } from './fact.ts'
import { fileOf, importerIn } from './resolve.ts'
import { importsOf } from './sources.ts'

/** The programs that answer HTTP, and the module that each begins with. */
const programs = {
  relayer: '@nexus/evidence/relayer/main',
  observatory: '@nexus/evidence/observatory/main',
  keeper: '@nexus/payout/keeper/main',
  'fund-watch': '@nexus/funding/legacy/watch/main',
  'edge-bridge': '@nexus/edge-bridge/main',
  'fiat-bridge': '@nexus/payments/bridge/bridge',
  'fiat-member': '@nexus/payments/bridge/member',
  'web application': '@nexus/practice/local/web-application',
  'rail documents': '@nexus/practice/local/rail-documents',
}

/** `server.get<{ … }>('/packs/:name', …` */
const ROUTE = /\.(get|head|post|put|patch|delete)(?:<[^(]*>)?\(\s*['`](\/[^'`]*)['`]/g

/** The routes that a module adds: `GET /packs/…`. */
export const routesIn = (text: string): string[] =>
  [...text.matchAll(ROUTE)].map(
    ([, method = '', place = '']) => `${method.toUpperCase()} ${place.replace(/:\w+|\$\{[^}]*\}/g, '…')}`,
  )

/** Every route that a program serves, read from the modules that it loads: `relayer GET /packs/…`. */
export function routesOf(root: string): Facts {
  const found: Record<string, Fact> = {}
  for (const [program, entry] of Object.entries(programs)) {
    const files = new Set([fileOf(importerIn(root), entry)])
    for (const file of files) {
      if (!file?.endsWith('.ts')) continue
      const text = readFileSync(file, 'utf8')
      for (const route of routesIn(text)) found[`${program} ${route}`] = { is: 'route' }
      for (const imported of importsOf({ file, text })) files.add(imported) // the loop comes to it
    }
  }
  return found
}

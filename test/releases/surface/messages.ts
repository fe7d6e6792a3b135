import type { Fact, Facts } from './fact.ts'
import { load } from './resolve.ts'

const PAGES = ['complaint', 'evidence', 'operators', 'payments', 'rail', 'receipt', 'round']

/** The keys of the web app's texts, which the second and third release exported. */
export async function listMessages(root: string): Promise<Facts> {
  const found: Record<string, Fact> = {}
  for (const folder of ['words', 'words/money', ...PAGES.map(page => `${page}/words`)]) {
    const module = await load<{ en: object }>(root, `@nexus/dapp/src/${folder}/en.ts`)
    if (module) found[folder] = { is: 'texts', fields: Object.keys(module.en) }
  }
  return found
}

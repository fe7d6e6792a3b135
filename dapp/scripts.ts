/** The two scripts that run apart from the application: the headline of a payout inside index.html, and the service worker. */
import { createHash } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import { build, type Plugin, type Rolldown } from 'vite'

async function bundle(file: string, target: string[], define: Record<string, string> = {}): Promise<string> {
  const input = fileURLToPath(new URL(file, import.meta.url))
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    define,
    build: { target, write: false, modulePreload: false, rolldownOptions: { input, output: { format: 'iife' } } },
  })) as Rolldown.RolldownOutput // of one input, without watching
  return output[0].code.trim()
}

/** The few texts of a headline, in all languages. */
async function headlineTexts(): Promise<string> {
  const load = (file: string) => import(new URL(file, import.meta.url).href)
  const { headlineKeys } = await load('src/summary/summary.ts')
  const all: Record<string, object> = {}
  for (const language of ['en', 'fr', 'es', 'sw', 'ar']) {
    const [shared, ofPools] = await Promise.all([
      load(`src/words/${language}.ts`),
      load(`src/pools/words/${language}.ts`),
    ])
    const texts = { ...shared[language], ...ofPools[language] }
    all[language] = Object.fromEntries([...headlineKeys, 'summary.unchecked'].map(key => [key, texts[key]]))
  }
  return JSON.stringify(all)
}

export const ownScripts = (target: string[]): Plugin => ({
  name: 'own-scripts',
  apply: 'build',
  /** Before the styles, which a script would wait for. The content policy names it by its hash. */
  async transformIndexHtml(html) {
    const code = await bundle('src/summary/early.ts', target, { TEXTS: await headlineTexts() })
    const hash = createHash('sha256').update(code).digest('base64')
    return html
      .replace("script-src 'self'", `script-src 'self' 'sha256-${hash}'`)
      .replace('</title>', () => `</title>\n    <script>${code}</script>`)
  },
  async generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'offline.js', source: await bundle('src/offline/worker.ts', target) })
  },
})

/** The parts that run apart from the application: the styles and the headline of a payout inside index.html, and the service worker. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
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
  const read = (file: string) => JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'))
  const { headlineKeys } = await load('src/summary/summary.ts')
  const all: Record<string, object> = {}
  for (const language of ['en', 'fr', 'es', 'sw', 'ar']) {
    const texts = read(`src/words/${language}.json`)
    all[language] = Object.fromEntries([...headlineKeys, 'summary.unchecked'].map(key => [key, texts[key]]))
  }
  return JSON.stringify(all)
}

const allowed = (code: string) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`

export const ownScripts = (target: string[]): Plugin => ({
  name: 'own-scripts',
  apply: 'build',
  /** A browser draws nothing before it has the styles, so the shared ones are in the first answer. A page loads its own. */
  async transformIndexHtml(html, { bundle: files = {} }) {
    const code = await bundle('src/summary/early.ts', target, { TEXTS: await headlineTexts() })
    const signed = await bundle('src/summary/signed.ts', target)
    const styles = Object.values(files).find(({ fileName }) => fileName.endsWith('.css') && html.includes(fileName))
    if (styles?.type !== 'asset') throw new Error('the build has no styles')
    delete files[styles.fileName]
    for (const file of Object.values(files))
      if (file.type === 'chunk') file.viteMetadata?.importedCss.delete(styles.fileName)
    return html
      .replace("script-src 'self'", `script-src 'self' ${allowed(signed)} ${allowed(code)}`)
      .replace('<title>', () => `<script>${signed}</script>\n    <title>`)
      .replace("style-src 'self'", `style-src 'self' ${allowed(`${styles.source}`)}`)
      .replace(/<link rel="stylesheet"[^>]*>/, () => `<style>${styles.source}</style>`)
      .replace('<noscript>', () => `<script>${code}</script>\n    <noscript>`)
  },
  async generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'offline.js', source: await bundle('src/offline/worker.ts', target) })
  },
})

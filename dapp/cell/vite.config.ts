/** The cashier's app is built apart from the other pages, and adds nothing to them. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { defineConfig, type Plugin } from 'vite'
import { standIn } from '../../scripts/browser.ts'

const here = (file: string) => path.join(import.meta.dirname, file)

/** Writes the service worker with the names of all files, so that one visit stores the whole app. */
const worker: Plugin = {
  name: 'worker',
  enforce: 'post',
  generateBundle(_, bundle) {
    const built = Object.keys(bundle).filter(name => /\.(js|css)$/.test(name))
    const files = JSON.stringify(['./', ...built, ...readdirSync(here('public'))])
    const version = createHash('sha256')
      .update(files)
      .update(readFileSync(here('index.html')))
      .digest('hex')
    const source = `const FILES = ${files}\nconst VERSION = '${version}'\n${readFileSync(here('worker.js'), 'utf8')}`
    this.emitFile({ type: 'asset', fileName: 'worker.js', source })
  },
}

export default defineConfig({
  root: here('.'),
  base: './',
  plugins: [worker],
  resolve: {
    alias: [
      { find: /^react(-dom)?$/, replacement: 'preact/compat' },
      { find: /^react(?:-dom)?\/(client|jsx-runtime|jsx-dev-runtime)$/, replacement: 'preact/compat/$1' },
      { find: 'node:crypto', replacement: standIn('crypto') },
    ],
  },
  build: {
    target: 'chrome106',
    assetsDir: '',
    modulePreload: false,
    reportCompressedSize: false,
    license: { fileName: 'licences.json' },
    rolldownOptions: { transform: { inject: { Buffer: [here('buffer.ts'), 'Buffer'] } } },
  },
})

/** The demo's controls are built apart from the pages. Only `nexus up` serves them. */
import path from 'node:path'
import { defineConfig } from 'vite'

export default defineConfig({
  root: import.meta.dirname,
  resolve: {
    alias: [
      { find: /^react(-dom)?$/, replacement: 'preact/compat' },
      { find: /^react(?:-dom)?\/(client|jsx-runtime|jsx-dev-runtime)$/, replacement: 'preact/compat/$1' },
    ],
  },
  build: {
    target: 'chrome106',
    modulePreload: false,
    reportCompressedSize: false,
    license: { fileName: 'licences.json' },
    rolldownOptions: {
      input: path.join(import.meta.dirname, 'main.tsx'),
      output: { entryFileNames: 'play.js', assetFileNames: 'play[extname]' },
    },
  },
})

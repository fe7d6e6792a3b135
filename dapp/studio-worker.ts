import type { UserConfig } from 'vite'
import { browserFiles, nodeModules, standIn } from '../scripts/browser.ts'

/**
 * The studio's worker is a build of its own: it needs whole packs and ABIs, and must add nothing to the files of other pages. It is one
 * classic script, because Firefox has module workers only since 2023.
 */
export const studioWorker = {
  format: 'iife',
  plugins: () => [browserFiles, { ...nodeModules, enforce: 'pre' }],
  rolldownOptions: { transform: { inject: { Buffer: [standIn('buffer'), 'Buffer'] } } },
} satisfies UserConfig['worker']

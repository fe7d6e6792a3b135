import type { Role } from '@nexus/runtime/node/role'

export const observatory = {
  command: ['observatory'],
  file: 'observatory.json',
  run: async (file, onServing) => (await import('./main.ts')).runObservatory(file, onServing),
} satisfies Role<{ url: string }>

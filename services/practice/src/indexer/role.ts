import type { Role } from '@nexus/runtime/node/role'

export const indexer = {
  command: ['indexer'],
  file: 'indexer.json',
  create: ['indexer', 'init'],
  run: async (file, onServing) => (await import('./service.ts')).runIndexer(file, onServing),
  backup: { kind: 'without', folder: 'data' },
} satisfies Role<{ url: string; graphqlUrl: string }>

import type { Role } from '@nexus/runtime/node/role'

export const relayer = {
  command: ['relayer'],
  file: 'relayer.json',
  create: ['operator', 'init'],
  run: async (file, onServing) => (await import('./main.ts')).runRelayer(file, onServing),
  async doctor(file) {
    const { readRelayerConfig } = await import('./config.ts')
    return (await import('./operator/doctor/doctor.ts')).examine(readRelayerConfig(file))
  },
  // A restored relayer must know that it may have signed more.
  backup: {
    kind: 'own',
    copy: async (file, to) => (await import('./operator/backup.ts')).backUp(file, to),
    restore: async (from, to) => (await import('./operator/backup.ts')).restore(from, undefined, to),
  },
} satisfies Role<{ url: string; operator: string }>

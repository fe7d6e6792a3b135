import type { Role } from '@nexus/runtime/node/role'

export const observatory = {
  command: ['observatory'],
  file: 'observatory.json',
  create: ['observatory', 'init'],
  run: async (file, onServing) => (await import('./main.ts')).runObservatory(file, onServing),
  async doctor(file) {
    const { readObservatoryConfig } = await import('./config.ts')
    return (await import('./doctor.ts')).examineObservatory(readObservatoryConfig(file))
  },
} satisfies Role<{ url: string }>

import type { Role } from '@nexus/runtime/node/role'

export const keeper = {
  command: ['keeper'],
  file: 'keeper.json',
  create: ['keeper', 'init'],
  run: async (file, onServing) => (await import('./main.ts')).runKeeper(file, onServing),
  async doctor(file) {
    const { readKeeperConfig } = await import('./config.ts')
    return (await import('./doctor.ts')).examineKeeper(readKeeperConfig(file))
  },
} satisfies Role<{ url: string; address: string }>

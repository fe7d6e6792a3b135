import type { Role } from '@nexus/runtime/node/role'

export const gateway = {
  command: ['station', 'run'],
  file: 'bridge.json',
  isFolder: true,
  create: ['station', 'init'],
  run: async (file, onServing) => (await import('./main.ts')).runBridge(file, onServing),
  async doctor(file) {
    const { readBridgeConfig } = await import('./config.ts')
    return (await import('./doctor.ts')).examine(readBridgeConfig(file))
  },
} satisfies Role<{ url: string; mqttUrl?: string }>

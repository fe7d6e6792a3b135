import type { Role } from '@nexus/runtime/node/role'

export const gasPayer = {
  command: ['gas-payer', 'run'],
  file: 'gas-payer.json',
  create: ['gas-payer', 'init'],
  run: async (file, onServing) => (await import('./gas-payer.ts')).runGasPayer(file, onServing),
} satisfies Role<{ url: string; address: string }>

import type { Role } from '@nexus/runtime/node/role'

const backup = { kind: 'never', reason: 'an old copy could pay people twice. Keep its data in PostgreSQL' } as const

export const payments = {
  command: ['fiat', 'bridge'],
  file: 'bridge.json',
  run: async (file, onServing) => (await import('./main.ts')).runBridge(file, onServing),
  backup,
} satisfies Role<{ url: string; address: string }>

export const paymentMember = {
  command: ['fiat', 'member'],
  file: 'member.json',
  run: async (file, onServing) => (await import('./main.ts')).runMember(file, onServing),
  backup,
} satisfies Role<{ url: string; address: string }>

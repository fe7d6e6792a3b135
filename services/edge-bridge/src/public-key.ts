import type { Hex } from '@nexus/kit/canonical'
import { z } from 'zod'

export const publicKeySchema = z
  .string()
  .regex(/^0x[0-9a-fA-F]{128}$/, 'a P-256 public key: 0x and 128 hex digits')
  .transform(text => text.toLowerCase() as Hex)
